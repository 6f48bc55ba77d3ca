package dev.pileus.model.resources;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.StoragePool;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.regex.Pattern;

/// A pool, and what its edit does to instances.
public final class StoragePoolKind extends EntityKind<Entity.StoragePool, StoragePool, ConfigUpdate>
        implements SharedKind<Entity.StoragePool, StoragePool, ConfigUpdate> {
    private static final Pattern HARMLESS =
            Pattern.compile(
                    "(user|volume|rsync)\\..*|size|.*\\.clone_copy|ceph\\.rbd\\.du|zfs\\.export");

    StoragePoolKind() {
        super(
                new Descriptor<>(
                        Entity.StoragePool.class,
                        ConfigUpdate.class,
                        "storagepool",
                        "storage-pools",
                        "storage",
                        UnreadPart.Part.POOLS,
                        ""),
                StoragePool.class,
                StoragePool::writable,
                ClusterDefinitions::pools,
                ClientSource::pools);
    }

    @Override
    public Entity.StoragePool subject(StoragePool pool) {
        return new Entity.StoragePool(pool.name());
    }

    @Override
    public List<String> usedBy(StoragePool pool) {
        // Cached images are deleted with the pool.
        return pool.usedBy().stream().filter(url -> !url.startsWith("/1.0/images/")).toList();
    }

    @Override
    public SharedConfig toFields(ConfigUpdate update) {
        return SharedConfig.of(update);
    }

    @Override
    public ConfigUpdate fromFields(SharedConfig fields) {
        return fields.asConfigUpdate();
    }

    @Override
    public List<Instance> users(Entity.StoragePool subject, ClusterImage image) {
        return image.instances().stream()
                .filter(one ->
                        one.expandedDevices().values().stream()
                                .anyMatch(device -> subject.name().equals(device.get("pool"))))
                .toList();
    }

    @Override
    public List<Impact> impacts(
            Entity.StoragePool subject,
            Instance user,
            List<FieldChange> changes,
            ClusterImage image) {
        return Impact.ofKeys(changes, HARMLESS, Phrase.of("config.impact.pool", subject.name()));
    }

    @Override
    public List<Effect> effectsOfDeletion(Subject subject, ClusterImage image) {
        var pool = DataIdentity.pool(subject.name());
        return List.of(
                Effect.remains(Affected.Type.POOL.named(subject.name())).destroying(List.of(pool)));
    }
}
