package dev.pileus.runtime.storage.cephfs;

import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.runtime.storage.ceph.CephClient;
import dev.pileus.runtime.storage.ceph.SharedKeys;
import java.util.Map;
import java.util.regex.Pattern;

/// The keys of a `cephfs` pool, with their defaults.
record CephFsKeys(Map<String, String> config) {
    /// The global key that repeats `source`: `FILESYSTEM` or `FILESYSTEM/DIRECTORY`.
    static final String PATH = "cephfs.path";

    static final String META_POOL = "cephfs.meta_pool";
    static final String DATA_POOL = "cephfs.data_pool";
    private static final String CREATE_MISSING = "cephfs.create_missing";
    private static final String PLACEMENT_GROUPS = "cephfs.osd_pg_num";
    private static final String FSCACHE = "cephfs.fscache";
    private static final ValueRule LOCATION =
            ValueRule.matching(Pattern.compile("(\\w[\\w.-]{0,199}(/\\w[\\w.-]{0,199}){0,16}/?)?"));

    static final Options OPTIONS =
            SharedKeys.options("cephfs", LOCATION)
                    .keys(LOCATION, PATH)
                    .keys(CephClient.NAME, META_POOL, DATA_POOL)
                    .keys(CephClient.PLACEMENT_GROUPS, PLACEMENT_GROUPS)
                    .keys(ValueRule.bool(), CREATE_MISSING, FSCACHE)
                    .build();

    CephFsKeys {
        config = Map.copyOf(Options.present(config));
    }

    String id() {
        return SharedKeys.required(config, SharedKeys.ID);
    }

    String member() {
        return SharedKeys.required(config, PoolDriver.MEMBER);
    }

    String fileSystem() {
        return SharedKeys.required(config, PATH).replaceFirst("/.*", "");
    }

    /// Returns the pool's directory relative to the root of the file system; empty for the root.
    String directory() {
        return SharedKeys.required(config, PATH)
                .replaceFirst("^[^/]*/?", "")
                .replaceFirst("/$", "");
    }

    boolean createsMissing() {
        return SharedKeys.flag(config, CREATE_MISSING, false);
    }

    String placementGroups() {
        return config.getOrDefault(PLACEMENT_GROUPS, "32");
    }

    boolean usesFscache() {
        return SharedKeys.flag(config, FSCACHE, false);
    }
}
