package dev.pileus.model.history;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Describes events whose source names a pool but no volume, as that of Incus 7's direct export.
public final class UnnamedVolumes {
    private UnnamedVolumes() {}

    /// Returns a text such as "in pool fast" to show in place of the name; empty if there is a
    /// name.
    public static Optional<Phrase> location(HistorySubject subject) {
        var parts = subject.name().split("/", -1);
        if (subject.kind() != HistorySubject.Kind.VOLUME
                || parts.length < 2
                || !parts[1].isEmpty()) {
            return Optional.empty();
        }
        var pool =
                subject.project().isEmpty()
                        ? parts[0]
                        : new InstanceKey(subject.project(), parts[0]).title();
        return Optional.of(Phrase.of("history.inPool", pool));
    }
}
