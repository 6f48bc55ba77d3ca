package dev.pileus.model.edits.internal;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.edits.internal.SharedResource.Impact;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A pool, and what its edit does to instances.
public record SharedPool(Entity.StoragePool subject) implements SharedResource {
    private static final Pattern HARMLESS =
            Pattern.compile(
                    "(user|volume|rsync)\\..*|size|.*\\.clone_copy|ceph\\.rbd\\.du|zfs\\.export");

    @Override
    public List<UnreadPart.Part> parts() {
        return List.of(UnreadPart.Part.POOLS);
    }

    @Override
    public Optional<SharedConfig> in(ClusterImage image) {
        return image.definitions()
                .pool(subject.name())
                .map(found -> SharedConfig.of(found.writable()));
    }

    @Override
    public Versioned<SharedConfig> read(ServerApi server) {
        var present = server.storagePools().get(subject.name());
        return new Versioned<>(SharedConfig.of(present.value().writable()), present.etag());
    }

    @Override
    public void write(ServerApi server, SharedConfig config, String etag) {
        server.storagePools().update(subject.name(), config.asConfigUpdate(), etag);
    }

    @Override
    public List<Instance> users(ClusterImage image) {
        return image.instances().stream()
                .filter(one ->
                        one.expandedDevices().values().stream()
                                .anyMatch(device -> subject.name().equals(device.get("pool"))))
                .toList();
    }

    @Override
    public List<Impact> impacts(Instance user, List<FieldChange> changes, ClusterImage image) {
        return Impact.ofKeys(changes, HARMLESS, Phrase.of("config.impact.pool", subject.name()));
    }
}
