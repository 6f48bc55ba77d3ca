package dev.pileus.model.transfer.internal;

import dev.pileus.api.Instance;
import dev.pileus.model.store.InstanceKey;
import java.time.Instant;

/// The configuration key by which a refresh recognizes its earlier copy. The value is `1 ORIGINAL
/// PROJECT/NAME STARTED`: the version, the original's identity, the copy's own name, so that a copy
/// of the copy does not count, and the copy's last start when it was written.
final class CopyMarker {
    static final String KEY = "user.pileus.copy-of";

    private CopyMarker() {}

    static String value(Instance original, InstanceKey copy, Instant lastStart) {
        return prefix(original, copy) + Math.max(0, lastStart.toEpochMilli());
    }

    static boolean isCopyOf(Instance original, Instance copy) {
        return copy.config()
                .getOrDefault(KEY, "")
                .startsWith(prefix(original, InstanceKey.of(copy)));
    }

    /// Returns whether a copy has run since it was last written.
    static boolean wasStarted(Instance original, Instance copy) {
        return !value(original, InstanceKey.of(copy), copy.lastUsedAt())
                .equals(copy.config().get(KEY));
    }

    private static String prefix(Instance original, InstanceKey copy) {
        var identity =
                original.config().getOrDefault("volatile.uuid", original.createdAt().toString());
        return "1 " + identity + " " + copy.project() + "/" + copy.name() + " ";
    }
}
