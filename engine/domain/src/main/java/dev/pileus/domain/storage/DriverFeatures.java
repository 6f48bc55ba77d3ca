package dev.pileus.domain.storage;

import static dev.pileus.domain.storage.PoolFeature.COPY_ON_WRITE;
import static dev.pileus.domain.storage.PoolFeature.INSTANCES;
import static dev.pileus.domain.storage.PoolFeature.MULTI_MOUNT;
import static dev.pileus.domain.storage.PoolFeature.QUOTAS;
import static dev.pileus.domain.storage.PoolFeature.SHARED;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// Declares the features of the storage drivers. The drivers and the checks that see only the
/// database both read them here, so all members decide alike whatever their hosts have installed.
public final class DriverFeatures {
    /// The features of btrfs, LVM and ZFS; also assumed for an unknown driver.
    public static final Set<PoolFeature> LOCAL = Set.of(INSTANCES, COPY_ON_WRITE, QUOTAS);

    public static final Set<PoolFeature> DIR = Set.of(INSTANCES);
    public static final Set<PoolFeature> CEPH = Set.of(INSTANCES, SHARED, COPY_ON_WRITE, QUOTAS);
    public static final Set<PoolFeature> CEPHFS = Set.of(SHARED, MULTI_MOUNT, QUOTAS);

    private static final Map<String, Set<PoolFeature>> BY_NAME =
            Map.of("dir", DIR, "ceph", CEPH, "cephfs", CEPHFS);

    private DriverFeatures() {}

    static Set<PoolFeature> of(String driver) {
        return BY_NAME.getOrDefault(driver, LOCAL);
    }

    /// Returns the names of the shared drivers, sorted.
    static List<String> shared() {
        return BY_NAME.keySet().stream()
                .filter(name -> of(name).contains(SHARED))
                .sorted()
                .toList();
    }
}
