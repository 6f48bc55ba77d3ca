package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Clears the temporary volumes in shared pools whose instance or custom volume has no row, by
/// [UnknownData#clearOrphan]. A member that deletes a row normally deletes the volume too, so each
/// is left for ten minutes first. Not thread-safe.
public final class SharedOrphans {
    private static final Logger LOG = LoggerFactory.getLogger(SharedOrphans.class);
    private static final Duration GRACE = Duration.ofMinutes(10);

    private final Database database;
    private final LocalPools pools;
    private final InstantSource time;

    /// The time at which each orphaned temporary volume was first seen.
    private final Map<PoolVolume, Instant> seen = new HashMap<>();

    public SharedOrphans(Database database, LocalPools pools, InstantSource time) {
        this.database = database;
        this.pools = pools;
        this.time = time;
    }

    /// Deletes the temporary volumes in shared pools that have been orphaned for longer than the
    /// grace period. Called periodically, on one member of the cluster.
    ///
    /// @param ready the pools that this member can use
    public void delete(List<String> ready) {
        var shared = database.read(SharedPools::names).stream().filter(ready::contains).toList();
        var orphans = new ArrayList<>(find(shared, VolumeName.Kind.CONTAINER, "instances"));
        orphans.addAll(find(shared, VolumeName.Kind.CUSTOM, "storage_volumes"));
        seen.keySet().retainAll(orphans);
        var now = time.instant();
        for (var orphan : orphans) {
            if (seen.computeIfAbsent(orphan, _ -> now).plus(GRACE).isBefore(now)) {
                delete(orphan);
            }
        }
    }

    /// Returns the temporary volumes whose owner has no row in the table. Reads the rows after
    /// listing the pools, since a row is inserted before its volumes are created.
    private List<PoolVolume> find(List<String> shared, VolumeName.Kind kind, String table) {
        var temporary = pools.inventory(shared, kind).temporary();
        if (!temporary.isEmpty()) {
            database.readLatest(reader ->
                            reader.select("SELECT id FROM " + table).list(row -> row.number("id")))
                    .forEach(temporary::remove);
        }
        return temporary.values().stream().flatMap(List::stream).toList();
    }

    private static void delete(PoolVolume orphan) {
        try {
            if (!orphan.has(PoolFeature.MULTI_MOUNT)) {
                // Needs no confirmation: an orphan never gets another owner.
                orphan.fence(() -> {});
            }
            UnknownData.clearOrphan(orphan);
        } catch (ApiException e) {
            LOG.warn("Cannot delete the leftover volume {}: {}", orphan, e.text());
        }
    }
}
