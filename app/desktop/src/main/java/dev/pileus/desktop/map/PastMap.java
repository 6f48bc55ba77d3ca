package dev.pileus.desktop.map;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.history.timeline.MapChange;
import dev.pileus.model.history.timeline.MapDifference;
import dev.pileus.model.history.timeline.MapState;
import dev.pileus.model.history.timeline.RecordedInstance;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The cluster map at a past time, ready to be drawn. Its member cards show neither quorum warnings
/// nor load. Immutable; create it in the background, since that takes time linear in the number of
/// instances.
public final class PastMap {
    private final Phrase caption;
    private final List<CardContent> cards;
    private final Marks marks;
    private final Optional<Phrase> absence;
    private final Optional<OutageMap> outage;

    private PastMap(
            Phrase caption,
            List<CardContent> cards,
            Marks marks,
            Optional<Phrase> absence,
            Optional<OutageMap> outage) {
        this.caption = caption;
        this.outage = outage;
        this.cards = cards;
        this.marks = marks;
        this.absence = absence;
    }

    /// Returns the map of a cluster state from the recorded history.
    ///
    /// @param marked the changes since then that are marked on the cards
    public static PastMap of(Instant at, MapState state, MapDifference marked, PastCards maker) {
        var cards = maker.of(state);
        return cards.isEmpty()
                ? blank(at, Phrase.of("timeline.alone"))
                : new PastMap(
                        Phrase.of("timeline.badge", at),
                        cards,
                        Marks.of(state, marked),
                        Optional.empty(),
                        Optional.empty());
    }

    /// Returns the map of a cluster that cannot be read. Takes no time for each instance.
    static PastMap of(OutageMap outage, Messages messages) {
        var cards =
                outage.cards().stream()
                        .map(card ->
                                CardContent.of(
                                        card,
                                        outage.recorded().instancesOn(card.member().name()),
                                        messages))
                        .toList();
        var absence = Optional.of(Phrase.of("outage.noMembers")).filter(_ -> cards.isEmpty());
        return new PastMap(outage.caption(), cards, Marks.NONE, absence, Optional.of(outage));
    }

    /// Returns a map without members.
    ///
    /// @param reason shown in their place
    public static PastMap blank(Instant at, Phrase reason) {
        return new PastMap(
                Phrase.of("timeline.badge", at),
                List.of(),
                Marks.NONE,
                Optional.of(reason),
                Optional.empty());
    }

    Phrase caption() {
        return caption;
    }

    /// Returns what the map was made from, if it stands in for a cluster that cannot be read.
    Optional<OutageMap> outage() {
        return outage;
    }

    List<CardContent> cards() {
        return cards;
    }

    Marks marks() {
        return marks;
    }

    Optional<Phrase> absence() {
        return absence;
    }

    /// The members and instances that differ from the present.
    ///
    /// @param tags for each such member, a word or two on how it differs
    record Marks(Map<String, Phrase> tags, Set<InstanceKey> instances) {
        static final Marks NONE = new Marks(Map.of(), Set.of());

        static Marks of(MapState past, MapDifference difference) {
            var tags = new HashMap<String, Phrase>();
            var instances = new HashSet<InstanceKey>();
            var gone = new HashMap<String, Integer>();
            var come = new HashMap<String, Integer>();
            for (var change : difference.changes()) {
                change.instance().ifPresent(instances::add);
                switch (change.kind()) {
                    case MOVED -> {
                        gone.merge(change.before(), 1, Integer::sum);
                        come.merge(change.after(), 1, Integer::sum);
                    }
                    case DELETED -> gone.merge(change.before(), 1, Integer::sum);
                    case CREATED -> come.merge(change.after(), 1, Integer::sum);
                    default -> {
                        var member =
                                change.instance()
                                        .map(past.instances()::get)
                                        .map(RecordedInstance::location)
                                        .orElse(change.name());
                        boolean counted = gone.containsKey(member) || come.containsKey(member);
                        if (!counted) {
                            tags.putIfAbsent(member, tag(change));
                        }
                    }
                }
            }
            for (var member : past.members()) {
                int fewer = gone.getOrDefault(member.name(), 0);
                int more = come.getOrDefault(member.name(), 0);
                if (fewer + more > 0) {
                    tags.putIfAbsent(member.name(), counts(fewer, more));
                }
            }
            return new Marks(tags, instances);
        }

        /// Returns the tag of a member that loses and gains instances.
        static Phrase counts(int fewer, int more) {
            var counts = (fewer > 0 ? "−" + fewer : "") + (more > 0 ? " +" + more : "");
            return Phrase.verbatim(counts.strip());
        }

        private static Phrase tag(MapChange change) {
            return Phrase.of(
                    switch (change.kind()) {
                        case OFFLINE -> "timeline.tag.offline";
                        case LEFT -> "timeline.tag.left";
                        case EVACUATED -> "timeline.tag.evacuated";
                        case BACK -> "timeline.tag.back";
                        default -> "timeline.tag.changed";
                    });
        }
    }
}
