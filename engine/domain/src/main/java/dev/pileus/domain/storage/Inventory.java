package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of one kind that this member's pools held at one moment. Asking a pool once is much
/// cheaper than asking for each volume. Immutable.
public final class Inventory {
    private static final Logger LOG = LoggerFactory.getLogger(Inventory.class);

    private final VolumeName.Kind kind;
    private final Map<String, Listing> pools;

    private record Listing(VolumeDriver driver, Map<String, List<String>> volumes) {}

    private Inventory(VolumeName.Kind kind, Map<String, Listing> pools) {
        this.kind = kind;
        this.pools = pools;
    }

    static Inventory of(LocalPools local, List<String> names, VolumeName.Kind kind) {
        var pools = new TreeMap<String, Listing>();
        for (var name : names) {
            try {
                var driver = local.volumes(name);
                pools.put(name, new Listing(driver, driver.list(kind)));
            } catch (ApiException e) {
                LOG.warn("Cannot list the volumes of storage pool {}: {}", name, e.text());
            }
        }
        return new Inventory(kind, pools);
    }

    /// Returns whether the pool could be listed.
    public boolean covers(String pool) {
        return pools.containsKey(pool);
    }

    /// Returns the snapshots of a volume; empty if it was not found.
    public List<String> snapshots(String pool, String volume) {
        var listing = pools.get(pool);
        return listing == null ? List.of() : listing.volumes().getOrDefault(volume, List.of());
    }

    /// Returns the volumes that have a temporary name, by the row ID of their owner.
    public Map<Long, List<PoolVolume>> temporary() {
        var found = new TreeMap<Long, List<PoolVolume>>();
        pools.forEach((pool, listing) -> {
            for (var volume : listing.volumes().keySet()) {
                var name = new VolumeName(kind, volume);
                name.owner()
                        .ifPresent(row ->
                                found.computeIfAbsent(row, _ -> new ArrayList<>())
                                        .add(new PoolVolume(pool, listing.driver(), name)));
            }
        });
        return found;
    }

    /// Returns a `PoolVolume` with this name for each listed pool, whether or not the volume exists
    /// there.
    public List<PoolVolume> everywhere(String volume) {
        return pools.entrySet().stream()
                .map(pool ->
                        new PoolVolume(
                                pool.getKey(),
                                pool.getValue().driver(),
                                new VolumeName(kind, volume)))
                .toList();
    }

    /// Completes the deletions in the listed pools that were interrupted or had to wait.
    public void tidy() {
        pools.values().forEach(listing -> listing.driver().tidy());
    }
}
