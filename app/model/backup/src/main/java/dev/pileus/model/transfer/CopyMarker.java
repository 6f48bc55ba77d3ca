package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import java.time.Instant;

/// The configuration key by which a refresh recognizes its earlier copy. The value is `1 ORIGINAL
/// PROJECT/NAME STARTED CREATED`: the version, the original's identity, the copy's own name, so
/// that a copy of the copy does not count, and the copy's last start and creation. A move to
/// another pool recreates an instance, and so forgets that it has run.
final class CopyMarker {
    static final String KEY = "user.pileus.copy-of";

    private CopyMarker() {}

    static String value(Instance original, Instance copy, Instant lastStart) {
        return prefix(original, copy)
                + Math.max(0, lastStart.toEpochMilli())
                + " "
                + copy.createdAt().toEpochMilli();
    }

    static boolean isCopyOf(Instance original, Instance copy) {
        return copy.config().getOrDefault(KEY, "").startsWith(prefix(original, copy));
    }

    /// Returns whether a snapshot was taken of the copy itself, and not sent to it: a snapshot
    /// holds the keys that its instance had.
    static boolean wasTakenOfCopy(InstanceSnapshot snapshot, Instance original, Instance copy) {
        return snapshot.config().getOrDefault(KEY, "").startsWith(prefix(original, copy));
    }

    /// Returns whether a copy may have run since it was last written.
    static boolean wasStarted(Instance original, Instance copy) {
        return !value(original, copy, copy.lastUsedAt()).equals(copy.config().get(KEY));
    }

    private static String prefix(Instance original, Instance copy) {
        var identity =
                original.config().getOrDefault("volatile.uuid", original.createdAt().toString());
        return "1 " + identity + " " + copy.project() + "/" + copy.name() + " ";
    }
}
