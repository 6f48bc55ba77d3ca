package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.database.Reader;
import java.util.Set;

/// Determines a pool's [DriverFeatures], such as being shared, from the database alone.
public final class SharedPools {
    /// An SQL condition that holds if the row `p` of `storage_pools` is a shared pool.
    public static final String CONDITION =
            "p.driver IN ('" + String.join("', '", DriverFeatures.shared()) + "')";

    private SharedPools() {}

    /// Returns the names of the pools with [PoolFeature#SHARED].
    public static Set<String> names(Reader reader) {
        return Set.copyOf(
                reader.select("SELECT p.name FROM storage_pools p WHERE " + CONDITION)
                        .list(row -> row.text("name")));
    }

    public static boolean isShared(Reader reader, String pool) {
        return names(reader).contains(pool);
    }

    /// Returns whether a pool is shared, and only one member at a time can mount each of its
    /// volumes.
    public static boolean isExclusive(Reader reader, String pool) {
        var features = features(reader, pool);
        return features.contains(PoolFeature.SHARED) && !features.contains(PoolFeature.MULTI_MOUNT);
    }

    /// Checks that a pool can hold root disks, if it exists.
    ///
    /// @throws ApiException 400 if it cannot
    public static void requireRootDisks(Reader reader, String pool) {
        if (!features(reader, pool).contains(PoolFeature.INSTANCES)) {
            throw new ApiException(
                    400,
                    "Storage pool \"%s\" holds only custom volumes, no root disks".formatted(pool));
        }
    }

    private static Set<PoolFeature> features(Reader reader, String pool) {
        var drivers =
                reader.select("SELECT driver FROM storage_pools WHERE name = ?", pool)
                        .list(row -> row.text("driver"));
        return DriverFeatures.of(drivers.isEmpty() ? "" : drivers.getFirst());
    }
}
