package dev.pileus.desktop.map;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.desktop.cluster.InstanceAddresses;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.InstanceMemory;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.forecast.status.InstanceReach;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.forecast.status.WhatIf;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the figures and rows of the cards that list their instances, for one state of the
/// cluster. Computes nothing until a card asks.
final class CardFacts {
    /// The most points of the processor's curve; the latest are drawn.
    private static final int POINTS = 60;

    /// With fewer points the load is a bar, since their curve would be a straight line.
    private static final int FEWEST_POINTS = 5;

    private final ClusterImage image;
    private final DrawnMoves moves;
    private final Optional<OutageMap> outage;
    private final CardTexts texts;
    private final Messages messages;
    private final Map<Asked, Sheet> sheets = new HashMap<>();
    private @Nullable Derived derived;

    /// What a card shows below its heading.
    ///
    /// @param memoryNote the source and the doubt of the memory figure
    /// @param footnote the line after the rows; empty for none
    record Sheet(
            Gauge.Reading processor,
            Gauge.Reading memory,
            String memoryNote,
            List<Row> rows,
            String footnote) {}

    /// An instance's row.
    ///
    /// @param broken whether the instance breaks its rule
    /// @param note the address, or the state or move that replaces it
    /// @param memory during an outage, the last known state and backup instead
    record Row(
            InstanceDot dot,
            Role role,
            boolean ringed,
            String rule,
            boolean broken,
            String note,
            String memory) {}

    /// The part of a row in the proposed moves.
    enum Role {
        STAYS,
        LEAVES,
        ARRIVES
    }

    private record Asked(String member, int most, Set<InstanceKey> marked) {}

    private record Derived(ApartRules rules, Set<InstanceKey> breaking) {}

    CardFacts(ClusterImage image, DrawnMoves moves, CardTexts texts) {
        this(image, moves, texts, Optional.empty());
    }

    private CardFacts(
            ClusterImage image, DrawnMoves moves, CardTexts texts, Optional<OutageMap> outage) {
        this.outage = outage;
        this.image = image;
        this.moves = moves;
        this.texts = texts;
        messages = texts.messages();
    }

    /// Returns the facts of a past map, of which only names and states are recorded.
    static CardFacts of(PastMap map, CardTexts texts) {
        return new CardFacts(ClusterImage.nothing(), DrawnMoves.NONE, texts, map.outage());
    }

    static CardFacts none(CardTexts texts) {
        return new CardFacts(ClusterImage.nothing(), DrawnMoves.NONE, texts);
    }

    DrawnMoves moves() {
        return moves;
    }

    /// Returns the members that host the instances.
    Set<String> locations(Set<InstanceKey> instances) {
        return instances.stream()
                .flatMap(key -> image.instance(key).stream())
                .map(Instance::location)
                .collect(Collectors.toSet());
    }

    /// Returns the instances that are not kept apart from their replicas.
    Set<InstanceKey> breaking() {
        return derived().breaking();
    }

    /// Returns the tooltip of a dot, with the rule that its instance breaks.
    String hint(InstanceDot dot) {
        return breaking().contains(dot.key())
                ? texts.instance(dot) + " · " + messages.text("map.row.broken", rule(dot))
                : texts.instance(dot);
    }

    /// Describes the impact of all members of a lane failing together; empty if that is not known.
    String impact(MapLayout.Lane lane) {
        var members =
                Stream.concat(lane.cards().stream(), lane.resting().stream())
                        .map(CardContent::member)
                        .collect(Collectors.toSet());
        return lane.impact()
                .map(impact -> messages.text(WhatIf.of(image, members, impact).sentences()))
                .orElse("");
    }

    /// Returns a card's figures and rows. A list that is cut keeps the rows that matter most.
    ///
    /// @param most the number of lines, including the one that counts the others
    /// @param marked the selected instances
    /// @param differing the instances that move, or differ from the present
    Sheet sheet(CardContent card, int most, Set<InstanceKey> marked, Set<InstanceKey> differing) {
        return sheets.computeIfAbsent(
                new Asked(card.member(), most, marked),
                _ -> {
                    var all = new ArrayList<>(card.dots());
                    moves.to(card.member()).stream()
                            .flatMap(move -> image.instance(move.instance()).stream())
                            .map(one -> InstanceDot.of(one, !InstanceReach.isUnreached(one, image)))
                            .forEach(all::add);
                    var kept =
                            all.stream()
                                    .sorted(
                                            Comparator.comparingInt(
                                                    dot -> rank(dot, marked, differing)))
                                    .limit(all.size() > most ? most - 1 : most)
                                    .collect(Collectors.toSet());
                    var ringed = moves.isEmpty() ? differing : Set.<InstanceKey>of();
                    var rows =
                            all.stream()
                                    .filter(kept::contains)
                                    .map(dot ->
                                            row(
                                                    card,
                                                    dot,
                                                    marked.contains(dot.key())
                                                            || ringed.contains(dot.key())))
                                    .toList();
                    var figure = card.load().flatMap(_ -> MemberMemory.of(image, card.member()));
                    return new Sheet(
                            processor(card),
                            figure.map(known -> memory(card, known))
                                    .orElse(Gauge.Reading.unknown(messages)),
                            figure.map(known -> messages.text(known.explanation())).orElse(""),
                            rows,
                            footnote(all.size(), rows.size()));
                });
    }

    private int rank(InstanceDot dot, Set<InstanceKey> marked, Set<InstanceKey> differing) {
        if (marked.contains(dot.key())) {
            return 0;
        }
        if (differing.contains(dot.key())) {
            return 1;
        }
        return dot.tone() == InstanceDot.Tone.FAULTY || derived().breaking().contains(dot.key())
                ? 2
                : 3;
    }

    private String footnote(int instances, int rows) {
        if (instances > rows) {
            return messages.text("map.row.more", instances - rows);
        }
        boolean known = image.isRead() && image.isCurrent(UnreadPart.Part.INSTANCES);
        return instances == 0 && known ? messages.text("map.row.none") : "";
    }

    private Row row(CardContent card, InstanceDot dot, boolean ringed) {
        var instance = image.instance(dot.key());
        var role = Role.STAYS;
        var note = instance.map(one -> note(one, dot)).orElse("");
        var move = moves.of(dot.key());
        if (move.isPresent() && move.get().to().equals(card.member())) {
            role = Role.ARRIVES;
            note = messages.text("map.row.from", move.get().from());
        } else if (move.isPresent()) {
            role = Role.LEAVES;
            note = messages.text("map.row.to", move.get().to());
        }
        if (role == Role.LEAVES && move.isPresent() && !move.get().copied().isEmpty()) {
            // The progress takes the room of the rule and of the memory.
            var copying = messages.text("map.row.copying", move.get().to(), move.get().copied());
            return new Row(dot, role, ringed, "", false, copying, "");
        }
        return new Row(
                dot,
                role,
                ringed && role != Role.ARRIVES,
                rule(dot),
                role != Role.ARRIVES && derived().breaking().contains(dot.key()),
                note,
                instance.filter(_ -> dot.isUp())
                        .map(this::memory)
                        .or(() -> outage.flatMap(map -> lastKnown(map, card, dot)))
                        .orElse(""));
    }

    private String rule(InstanceDot dot) {
        var names =
                image.instance(dot.key()).stream()
                        .flatMap(instance -> derived().rules().rules(instance).stream())
                        .map(ApartRules.Rule::name)
                        .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : messages.text("map.row.apart", names);
    }

    private Optional<String> lastKnown(OutageMap map, CardContent card, InstanceDot dot) {
        return map.recorded().instancesOn(card.member()).stream()
                .filter(instance -> instance.key().equals(dot.key()))
                .findFirst()
                .map(map::note)
                .map(messages::text);
    }

    private String note(Instance instance, InstanceDot dot) {
        if (dot.tone() == InstanceDot.Tone.FAULTY && instance.statusCode() == StatusCode.STOPPED) {
            return messages.text("map.row.failed");
        }
        if (dot.tone() != InstanceDot.Tone.RUNNING) {
            return dot.tone() == InstanceDot.Tone.UNKNOWN
                    ? messages.text("status.instance.unknown")
                    : messages.text(States.name(instance, false));
        }
        return Stream.of(InstanceAddresses.ipv4(instance), InstanceAddresses.ipv6(instance))
                .flatMap(List::stream)
                .findFirst()
                .orElse("");
    }

    /// Returns a virtual machine's size, or what a container uses, or else its limit. Empty if none
    /// is known: beside a name, "unknown" would be read as the state.
    private String memory(Instance instance) {
        var limit = InstanceMemory.limit(instance);
        if (instance.isVirtualMachine() && limit.isPresent()) {
            return messages.quantities().bytes(limit.getAsLong());
        }
        var state = instance.state();
        long used =
                state == null ? MeasuredUsage.of(image, instance).memory() : state.memory().usage();
        if (used > 0) {
            return messages.quantities().bytes(used);
        }
        return limit.isPresent()
                ? messages.text("map.row.limit", messages.quantities().bytes(limit.getAsLong()))
                : "";
    }

    private Gauge.Reading processor(CardContent card) {
        var load = card.load().filter(one -> one.processorShare().isPresent());
        if (load.isEmpty()) {
            return Gauge.Reading.unknown(messages);
        }
        int processors = load.get().processors();
        double demand = load.get().load().orElseThrow() / processors;
        var history = image.member(card.member()).map(MemberImage::loadHistory).orElse(List.of());
        var curve =
                history.stream()
                        .skip(Math.max(0, history.size() - POINTS))
                        .map(MemberImage.LoadSample::load)
                        .toList();
        return new Gauge.Reading(
                messages.text("map.processor.of", load.get().load().orElseThrow(), processors),
                demand,
                demand,
                curve.size() < FEWEST_POINTS ? List.of() : curve);
    }

    private Gauge.Reading memory(CardContent card, MemberMemory figure) {
        long total = figure.total();
        long used = figure.used();
        long after = Math.max(0, used + moves.gain(card.member()));
        var text = after == used ? texts.memory(total, used) : texts.memory(total, used, after);
        return new Gauge.Reading(
                figure.doubt() > 0 ? messages.text("map.memory.atMost", text) : text,
                (double) used / total,
                (double) after / total,
                List.of());
    }

    private Derived derived() {
        if (derived == null) {
            var rules = ApartRules.of(image);
            var breaking =
                    rules.breaks().stream()
                            .flatMap(one -> one.instances().stream())
                            .collect(Collectors.toSet());
            derived = new Derived(rules, breaking);
        }
        return derived;
    }
}
