package dev.pileus.model.history.timeline;

import dev.pileus.model.history.timeline.MapChange.Kind;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.stream.Collectors;

/// A summary of a [MapDifference]: the number of member and instance changes of each kind.
///
/// @param counts in the order of the kinds; none is zero
public record ChangeSummary(List<Count> counts) {
    public static final ChangeSummary NONE = new ChangeSummary(List.of());

    public ChangeSummary {
        counts = List.copyOf(counts);
    }

    /// The number of changes of one kind, such as moved instances.
    ///
    /// @param name the member or instance if there is only one; otherwise empty
    public record Count(Kind kind, int count, String name) {
        Phrase words() {
            return Phrase.of("timeline.count." + kind.key(), count, name);
        }
    }

    static ChangeSummary of(List<MapChange> changes) {
        var counts = new EnumMap<Kind, Count>(Kind.class);
        for (var change : changes) {
            counts.merge(
                    change.kind(),
                    new Count(change.kind(), 1, change.name()),
                    (old, _) -> new Count(old.kind(), old.count() + 1, ""));
        }
        return new ChangeSummary(List.copyOf(counts.values()));
    }

    public boolean isEmpty() {
        return counts.isEmpty();
    }

    /// Returns the status colour of the most severe change; neutral if there is none.
    public Tone tone() {
        return counts.stream()
                .map(count -> count.kind().tone())
                .max(Comparator.naturalOrder())
                .orElse(Tone.NEUTRAL);
    }

    /// Returns a list without a full stop, such as "node2 evacuated, 9 instances moved", or "no
    /// difference".
    public Phrase words() {
        if (isEmpty()) {
            return Phrase.of("timeline.same");
        }
        return new Phrase.Told(messages ->
                counts.stream()
                        .map(count -> messages.text(count.words()))
                        .collect(Collectors.joining(messages.text("timeline.comma"))));
    }

    /// Returns the stored form, which is the same in every language: a line for each kind.
    public String encode() {
        return counts.stream()
                .map(one -> one.kind() + " " + one.count() + " " + one.name().replace('\n', ' '))
                .collect(Collectors.joining("\n"));
    }

    /// Reads the result of [#encode]. Skips lines that it does not understand.
    public static ChangeSummary decode(String stored) {
        var counts = new ArrayList<Count>();
        for (var line : stored.split("\n", -1)) {
            var parts = line.split(" ", 3);
            if (parts.length == 3 && parts[1].matches("[1-9]\\d{0,8}")) {
                Arrays.stream(Kind.values())
                        .filter(kind -> kind.name().equals(parts[0]))
                        .forEach(kind ->
                                counts.add(new Count(kind, Integer.parseInt(parts[1]), parts[2])));
            }
        }
        return new ChangeSummary(counts);
    }
}
