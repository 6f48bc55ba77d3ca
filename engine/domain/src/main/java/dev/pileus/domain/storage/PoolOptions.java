package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.options.VolumeSizes;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Validates the configuration keys of storage pools and changes to them (contract 13.1).
final class PoolOptions {
    static final String SOURCE = "source";
    private static final String ID = "volatile.pool.id";

    /// The member-specific pool keys. As in LXD and Incus, whose clients ask for these keys per
    /// member, the set does not depend on the driver.
    private static final Set<String> MEMBER_SPECIFIC =
            Set.of(
                    "size",
                    SOURCE,
                    "source.wipe",
                    "volatile.initial_source",
                    "zfs.pool_name",
                    "lvm.thinpool_name",
                    "lvm.vg_name",
                    "lvm.vg.force_reuse");

    /// Matches the global keys that do not say where or how the pool's data is stored.
    private static final Pattern CHANGEABLE =
            Pattern.compile(
                    "(user|volume|rsync)\\..+|.+\\.mount_options|ceph\\.(user\\.name|rbd\\..+)|cephfs\\.user\\.name"
                            + "|zfs\\.(export|clone_copy)");

    private static final String BANDWIDTH_ADVICE =
            "0 (no limit), and shape the traffic between members on the hosts, for example with tc";

    private PoolOptions() {}

    /// Rejects a change of a created pool's member-specific keys, except that its size may grow.
    static void checkMemberChange(Map<String, String> present, Map<String, String> wanted) {
        changed(present, wanted)
                .forEach(key -> {
                    switch (key) {
                        case SOURCE ->
                                throw new ApiException(
                                        400,
                                        "Pool source cannot be changed when not in pending state");
                        case "size" ->
                                checkGrowth(
                                        present.getOrDefault(key, ""),
                                        wanted.getOrDefault(key, ""));
                        // Accepts changes to `source.wipe` and `volatile.initial_source`: they have
                        // no effect once the pool is created.
                        case "source.wipe", "volatile.initial_source" -> {}
                        default -> throw fixed(key);
                    }
                });
    }

    private static void checkGrowth(String present, String wanted) {
        if (present.isEmpty()) {
            throw new ApiException(400, "Only a pool on a loop file can be resized");
        }
        if (wanted.isEmpty() || VolumeSizes.bytes(wanted) < VolumeSizes.bytes(present)) {
            throw new ApiException(400, "Pool cannot be shrunk");
        }
    }

    /// Adds the pool's stored immutable keys to an update that lacks `volatile.pool.id`. Such a
    /// request, a repeated creation or a preseed, was written without knowing the values that the
    /// server chose.
    static Map<String, String> withChosenKeys(
            Map<String, String> present, Map<String, String> wanted) {
        if (!present.containsKey(ID) || wanted.containsKey(ID)) {
            return wanted;
        }
        var completed = new TreeMap<>(present);
        completed
                .keySet()
                .removeIf(key -> isMemberSpecific(key) || CHANGEABLE.matcher(key).matches());
        completed.putAll(wanted);
        return completed;
    }

    /// Rejects a change of a created pool's global keys that would cut it off from its data.
    static void checkGlobalChange(Map<String, String> present, Map<String, String> wanted) {
        changed(present, wanted)
                .filter(key -> !isMemberSpecific(key) && !CHANGEABLE.matcher(key).matches())
                .filter(key -> key.contains("."))
                .findFirst()
                .ifPresent(key -> {
                    throw fixed(key);
                });
    }

    private static Stream<String> changed(Map<String, String> present, Map<String, String> wanted) {
        return Stream.concat(present.keySet().stream(), wanted.keySet().stream())
                .distinct()
                .sorted()
                .filter(key -> !Objects.equals(present.get(key), wanted.get(key)));
    }

    private static ApiException fixed(String key) {
        return new ApiException(
                400, "Option \"%s\" cannot be changed after the pool was created".formatted(key));
    }

    private static Optional<ValueRule> unsupported(String driver, String key) {
        if (key.startsWith("rsync.")) {
            // Incus accepts these keys for every driver, but documents them only for `dir`.
            var rule = UnsupportedKeys.rule("storage_dir", key);
            return key.equals("rsync.bwlimit")
                    ? rule.map(found -> found.lacking(".+", BANDWIDTH_ADVICE))
                    : rule;
        }
        return key.startsWith("volume.")
                ? UnsupportedKeys.rule("volume", key.substring("volume.".length()))
                : UnsupportedKeys.rule("storage_" + driver, key);
    }

    /// Returns whether a created pool has the named values. Ignores empty ones and `source.wipe`,
    /// and accepts the `source` with which the pool was created.
    static boolean agree(Map<String, String> named, Map<String, String> present) {
        var wanted = new TreeMap<>(Options.present(named));
        wanted.remove("source.wipe");
        wanted.remove(SOURCE, present.getOrDefault("volatile.initial_source", ""));
        return present.entrySet().containsAll(wanted.entrySet());
    }

    static boolean isMemberSpecific(String key) {
        return MEMBER_SPECIFIC.contains(key);
    }

    static void check(String driver, Options options, Map<String, String> config) {
        for (var entry : new TreeMap<>(config).entrySet()) {
            var option = "option \"%s\"".formatted(entry.getKey());
            options.rule(entry.getKey())
                    .or(() -> PoolDefaults.OPTIONS.rule(entry.getKey()))
                    .or(() -> unsupported(driver, entry.getKey()))
                    .orElseThrow(() -> new ApiException(400, "Invalid " + option))
                    .require(entry.getValue(), "Invalid value for " + option + ": ");
        }
    }
}
