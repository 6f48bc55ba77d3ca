package dev.pileus.model.definitions;

import dev.pileus.api.Flags;
import dev.pileus.api.StoragePool;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Tells from a member's own keys of a pool where the pool lies on its host.
public final class PoolSources {
    private static final Pattern DISK = Pattern.compile("(?<=^|[=,])/dev/(?!shm/)[^,]+");
    private static final Pattern PATH = Pattern.compile("(?<=^|[=,])/[^,]+");
    private static final Pattern UUID_TEXT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private PoolSources() {}

    public static String source(Map<String, String> keys) {
        return keys.getOrDefault("source", "");
    }

    public static boolean wipes(Map<String, String> keys) {
        return Flags.isOn(keys.getOrDefault("source.wipe", ""));
    }

    /// Returns the disks that the source names; several for a ZFS mirror. Any path counts as one if
    /// it is to be wiped, since it may be a link to a disk.
    public static List<String> disks(StoragePool pool, Map<String, String> keys) {
        var source = source(keys);
        return MemberValue.takesDisks(pool.driver())
                ? (wipes(keys) ? PATH : DISK)
                        .matcher(source.contains("/") ? source : place(pool, source))
                        .results()
                        .map(MatchResult::group)
                        .toList()
                : List.of();
    }

    /// Returns the path of a source, relative to the state directory for the default. It is empty
    /// for a zpool or volume group.
    public static String place(StoragePool pool, String source) {
        if (source.isEmpty()) {
            return pool.driver().equals("dir")
                    ? folder(pool.name())
                    : "disks/" + pool.name() + ".img";
        }
        if (UUID_TEXT.matcher(source).matches()) {
            return "/dev/disk/by-uuid/" + source;
        }
        return source.startsWith("/") ? source : "";
    }

    /// Returns where a pool is mounted, relative to the state directory.
    public static String folder(String pool) {
        return "storage-pools/" + pool;
    }
}
