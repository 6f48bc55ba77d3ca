package dev.pileus.model.definitions;

import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists the custom volumes of a pool, which the cached state lacks; none if the pool is gone.
public record VolumeListing(String pool) implements Need<List<StorageVolume>> {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeListing.class);

    /// Returns the listings of the pools that hold the volumes of a subject.
    public static List<Need<?>> of(Entity subject) {
        return subject.all().stream()
                .filter(Entity.Volume.class::isInstance)
                .map(Entity.Volume.class::cast)
                .<Need<?>>map(volume -> new VolumeListing(volume.pool()))
                .distinct()
                .toList();
    }

    /// Returns the facts that a view has from listing the volumes of a pool.
    public static PlanFacts facts(ClusterImage image, String pool, List<StorageVolume> volumes) {
        return PlanFacts.of(image, "").with(new VolumeListing(pool), volumes);
    }

    /// Returns a custom volume; empty if it does not exist, or its pool was not listed.
    public static Optional<StorageVolume> find(Entity.Volume wanted, PlanFacts facts) {
        return facts.find(new VolumeListing(wanted.pool())).orElse(List.of()).stream()
                .filter(volume -> !volume.type().equals(StorageVolume.BUCKET))
                .filter(volume -> volume.name().equals(wanted.name()))
                .filter(volume -> volume.project().equals(wanted.project()))
                .filter(volume -> volume.location().equals(wanted.location()))
                .findFirst();
    }

    @Override
    public List<StorageVolume> read(Sources sources, ClusterImage image) {
        var api = sources.connection().api();
        boolean exists =
                api.storagePools().list().stream().map(StoragePool::name).anyMatch(pool::equals);
        return exists ? new PoolVolumes(api, image).custom(pool) : List.of();
    }

    /// Lists all custom volumes and buckets by pool; empty if they cannot be listed.
    public record All() implements Need<Optional<Map<String, List<StorageVolume>>>> {
        @Override
        public Optional<Map<String, List<StorageVolume>>> read(
                Sources sources, ClusterImage image) {
            try {
                return Optional.of(new PoolVolumes(sources.connection().api(), image).byPool());
            } catch (ClientException unknown) {
                LOG.warn("The volumes are not known, of which the plan warns", unknown);
                return Optional.empty();
            }
        }
    }
}
