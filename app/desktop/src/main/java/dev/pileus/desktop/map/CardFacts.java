package dev.pileus.desktop.map;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.desktop.cluster.InstanceAddresses;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.forecast.status.InstanceReach;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.forecast.status.WhatIf;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.health.PlacedFindings.Placed;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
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
    /// @param note the address, or the outage, state or move that replaces it
    /// @param tone the note's colour
    record Row(InstanceDot dot, Role role, boolean ringed, Tag tag, String note, Tone tone) {}

    /// The chip in an instance's row: a risk that Health has found, or else its rule.
    ///
    /// @param warns whether it is a risk, or the rule is broken
    /// @param spoken the same for the tooltip
    record Tag(String text, boolean warns, String spoken) {
        static final Tag NONE = new Tag("", false, "");
    }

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

    /// Returns the tooltip of a dot, with its instance's finding or the rule that it breaks.
    String hint(InstanceDot dot) {
        return PlacedFindings.in(image)
                .outageOf(dot.key())
                .map(placed -> messages.text(placed.brief()))
                .or(() -> Optional.of(tag(dot)).filter(Tag::warns).map(Tag::spoken))
                .map(fault -> texts.instance(dot) + " · " + fault)
                .orElseGet(() -> texts.instance(dot));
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
        var findings = PlacedFindings.in(image);
        if (dot.tone() == InstanceDot.Tone.FAULTY || findings.outageOf(dot.key()).isPresent()) {
            return 2;
        }
        if (findings.riskOf(dot.key()).isPresent() || breaking().contains(dot.key())) {
            return 3;
        }
        return dot.isUp() ? 4 : 5;
    }

    private String footnote(int instances, int rows) {
        if (instances > rows) {
            return messages.text("map.row.more", instances - rows);
        }
        boolean known = image.isRead() && image.isCurrent(UnreadPart.Part.INSTANCES);
        return instances == 0 && known ? messages.text("map.row.none") : "";
    }

    private Row row(CardContent card, InstanceDot dot, boolean ringed) {
        var move = moves.of(dot.key()).orElse(null);
        if (move == null) {
            var down = PlacedFindings.in(image).outageOf(dot.key());
            var note =
                    down.map(placed -> messages.text(placed.brief()))
                            .orElseGet(() -> note(card, dot));
            var plain = dot.tone() == InstanceDot.Tone.FAULTY ? Tone.DANGER : Tone.NEUTRAL;
            return new Row(
                    dot,
                    Role.STAYS,
                    ringed,
                    down.isPresent() ? Tag.NONE : tag(dot),
                    note,
                    down.map(Placed::tone).orElse(plain));
        }
        if (move.to().equals(card.member())) {
            var from = messages.text("map.row.from", move.from());
            return new Row(
                    dot,
                    Role.ARRIVES,
                    false,
                    new Tag(rule(dot), false, rule(dot)),
                    from,
                    Tone.ACCENT);
        }
        if (move.copied().isEmpty()) {
            var to = messages.text("map.row.to", move.to());
            return new Row(dot, Role.LEAVES, ringed, tag(dot), to, Tone.ACCENT);
        }
        // The progress takes the room of the chip.
        var copying = messages.text("map.row.copying", move.to(), move.copied());
        return new Row(dot, Role.LEAVES, ringed, Tag.NONE, copying, Tone.ACCENT);
    }

    private Tag tag(InstanceDot dot) {
        var rule = rule(dot);
        if (breaking().contains(dot.key())) {
            return new Tag(rule, true, messages.text("map.row.broken", rule));
        }
        return PlacedFindings.in(image)
                .riskOf(dot.key())
                .map(placed -> messages.text(placed.brief()))
                .map(risk -> new Tag(risk, true, risk))
                .orElse(new Tag(rule, false, rule));
    }

    private String note(CardContent card, InstanceDot dot) {
        return image.instance(dot.key())
                .map(instance -> note(instance, dot))
                .or(() -> outage.flatMap(map -> lastKnown(map, card, dot)))
                .orElse("");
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
