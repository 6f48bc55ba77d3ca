package dev.pileus.domain.storage;

import dev.pileus.base.Sizes;
import dev.pileus.database.Reader;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionsService;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotPattern;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.ValueRule;
import java.util.Map;
import java.util.TreeMap;

/// The defaults that a storage pool sets for its volumes (`volume.*` keys), and whether its driver
/// can limit their size.
///
/// @param keys the defaults for new volumes, without the prefix `volume.`
public record PoolDefaults(String pool, String driver, Map<String, String> keys) {
    private static final String PREFIX = "volume.";

    /// The keys that pools of all drivers accept.
    static final Options OPTIONS =
            Options.builder()
                    .keys(ValueRule.size(), "volume.size")
                    .keys(ValueRule.bool(), "volume.security.shifted", "volume.security.unmapped")
                    .keys(Expiry::complaint, "volume.snapshots.expiry", PREFIX + Expiry.MANUAL)
                    .keys(SnapshotPattern::complaint, "volume.snapshots.pattern")
                    .keys(SnapshotSchedule::complaintForVolume, "volume.snapshots.schedule")
                    .build();

    public PoolDefaults {
        keys = Map.copyOf(keys);
    }

    /// Reads a pool's defaults; a pool that does not exist has none.
    public static PoolDefaults of(Reader reader, String pool) {
        var found = DefinitionsService.find(reader, PoolKind.TABLES, Scope.SERVER, pool);
        return of(
                pool,
                found.map(Definition::type).orElse(""),
                found.map(Definition::config).orElse(Map.of()));
    }

    /// Takes the defaults from a pool's keys.
    public static PoolDefaults of(String pool, String driver, Map<String, String> config) {
        var keys = new TreeMap<String, String>();
        config.forEach((key, value) -> {
            if (OPTIONS.knows(key)) {
                keys.put(key.substring(PREFIX.length()), value);
            }
        });
        return new PoolDefaults(pool, driver, keys);
    }

    public boolean hasQuotas() {
        return DriverFeatures.of(driver).contains(PoolFeature.QUOTAS);
    }

    /// Returns the pool's `volume.size`, the default size of new volumes, in bytes; 0 if it is not
    /// set.
    public long size() {
        return Sizes.parse(keys.getOrDefault("size", "")).orElse(0);
    }
}
