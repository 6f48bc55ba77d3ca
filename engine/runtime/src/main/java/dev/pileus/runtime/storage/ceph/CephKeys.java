package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The keys of a `ceph` pool, with their defaults.
record CephKeys(Map<String, String> config) {
    static final String OSD_POOL = "ceph.osd.pool_name";
    private static final String DATA_POOL = "ceph.osd.data_pool_name";
    private static final String PLACEMENT_GROUPS = "ceph.osd.pg_num";
    private static final String FORCE_REUSE = "ceph.osd.force_reuse";
    private static final String CLONE_COPY = "ceph.rbd.clone_copy";
    private static final String DU = "ceph.rbd.du";
    private static final String FEATURES = "ceph.rbd.features";
    private static final String PRISTINE = "volatile.pool.pristine";
    private static final String FILESYSTEM = "volume.block.filesystem";
    private static final String MOUNT_OPTIONS = "volume.block.mount_options";
    private static final String FEATURE =
            "(layering|striping|exclusive-lock|object-map|fast-diff|deep-flatten|journaling)";

    static final Options OPTIONS =
            SharedKeys.options("ceph", CephClient.NAME)
                    .keys(CephClient.NAME, OSD_POOL, DATA_POOL)
                    .keys(CephClient.PLACEMENT_GROUPS, PLACEMENT_GROUPS)
                    .keys(ValueRule.bool(), FORCE_REUSE, CLONE_COPY, DU, PRISTINE)
                    .keys(
                            ValueRule.matching(
                                    Pattern.compile("(" + FEATURE + "(, ?" + FEATURE + ")*)?")),
                            FEATURES)
                    .keys(ValueRule.oneOf("ext4", "xfs"), FILESYSTEM)
                    .keys(ValueRule.matching(Pattern.compile("(\\w[\\w=,.:-]*)?")), MOUNT_OPTIONS)
                    .build();

    CephKeys {
        config = Map.copyOf(Options.present(config));
    }

    /// Adds the defaults that a new pool stores.
    static Map<String, String> complete(String pool, Map<String, String> config) {
        var keys = new TreeMap<>(SharedKeys.complete("ceph", OSD_POOL, config));
        keys.putIfAbsent(OSD_POOL, pool);
        keys.putIfAbsent(PLACEMENT_GROUPS, "32");
        keys.putIfAbsent(PRISTINE, "true");
        if (CephClient.NAME.complaint(new CephKeys(keys).osdPool()).isPresent()) {
            throw new ApiException(
                    400,
                    "\"%s\" cannot be the name of an OSD pool: set %s".formatted(pool, OSD_POOL));
        }
        return keys;
    }

    String id() {
        return SharedKeys.required(config, SharedKeys.ID);
    }

    String osdPool() {
        return SharedKeys.required(config, OSD_POOL);
    }

    /// Returns the separate OSD pool for the data of RBD images; empty if the data is in the same
    /// pool as their headers.
    String dataPool() {
        return config.getOrDefault(DATA_POOL, "");
    }

    String placementGroups() {
        return config.getOrDefault(PLACEMENT_GROUPS, "32");
    }

    boolean forcesReuse() {
        return SharedKeys.flag(config, FORCE_REUSE, false);
    }

    boolean isPristine() {
        return SharedKeys.flag(config, PRISTINE, true);
    }

    boolean clones() {
        return SharedKeys.flag(config, CLONE_COPY, true);
    }

    boolean measures() {
        return SharedKeys.flag(config, DU, true);
    }

    String filesystem() {
        return config.getOrDefault(FILESYSTEM, "ext4");
    }

    String mountOptions() {
        return config.getOrDefault(MOUNT_OPTIONS, "discard");
    }

    /// Returns the default size of a volume in bytes: `volume.size`, else 10 GiB.
    long volumeSize() {
        var size = Sizes.parse(config.getOrDefault("volume.size", "")).orElse(0);
        return size > 0 ? size : 10L << 30;
    }

    /// Returns the options of `rbd` for new images. Layering is always on, since snapshots are read
    /// through clones.
    List<String> imageOptions() {
        var options = new ArrayList<String>();
        Stream.concat(
                        Stream.of("layering"),
                        Pattern.compile(", ?")
                                .splitAsStream(config.getOrDefault(FEATURES, "layering")))
                .distinct()
                .forEach(feature -> options.add("--image-feature=" + feature));
        if (!dataPool().isEmpty()) {
            options.add("--data-pool=" + dataPool());
        }
        return options;
    }
}
