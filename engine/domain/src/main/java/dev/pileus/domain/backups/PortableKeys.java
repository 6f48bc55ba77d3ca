package dev.pileus.domain.backups;

import dev.pileus.domain.options.Options;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Selects the configuration keys that keep their meaning on another server.
public final class PortableKeys {
    /// Matches the volatile keys that identify an instance or its origin. The other volatile keys
    /// describe the host that it ran on, and Incus refuses those that it does not know.
    private static final Pattern IDENTITY =
            Pattern.compile(
                    "volatile\\.(apply_template|base_image|cloud-init\\.instance-id|uuid|.+\\.(hwaddr|name))");

    /// Matches the keys of a volume that describe how its pool stored or first created it.
    private static final Pattern OF_POOL =
            Pattern.compile("(block|btrfs|ceph|initial|linstor|lvm|truenas|volatile|zfs)\\..+");

    private PortableKeys() {}

    public static Map<String, String> ofInstance(Map<String, String> config) {
        var kept = new TreeMap<>(config);
        kept.keySet()
                .removeIf(key -> key.startsWith("volatile.") && !IDENTITY.matcher(key).matches());
        return kept;
    }

    public static Map<String, String> ofVolume(Map<String, String> config) {
        return Options.without(config, OF_POOL.asMatchPredicate());
    }
}
