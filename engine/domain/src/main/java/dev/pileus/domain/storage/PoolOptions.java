package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.domain.options.Options;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The keys of pools (contract 13.1).
final class PoolOptions {
    static final String SOURCE = "source";

    /// The same for all drivers, as on stock servers, whose clients ask for these keys per member.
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

    private PoolOptions() {}

    static boolean isMemberSpecific(String key) {
        return MEMBER_SPECIFIC.contains(key);
    }

    static void check(Options options, Map<String, String> config) {
        new TreeMap<>(config)
                .forEach((key, value) -> {
                    var rule =
                            options.rule(key)
                                    .orElseThrow(() ->
                                            new ApiException(
                                                    400, "Invalid option \"%s\"".formatted(key)));
                    rule.complaint(value)
                            .ifPresent(complaint -> {
                                throw new ApiException(
                                        400,
                                        "Invalid value for option \"%s\": %s"
                                                .formatted(key, complaint));
                            });
                });
    }
}
