package dev.pileus.model.join.run;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.resources.EditableInstance;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Writes an item's saved record over the one that a recovery has made. A recovered volume has only
/// default keys, and recovered snapshots never expire.
record ItemSettings(DataItem item, String member) {

    void restore(StepContext context) {
        restoreInstance(context);
        restoreVolume(context.server());
        for (var snapshot : item.snapshots()) {
            restore(context, snapshot);
        }
    }

    /// Returns what holds once the settings are restored.
    Postcondition expected() {
        var instance = item.instance();
        var volume = isEditable() ? item.volume() : null;
        return switch (item.type()) {
            case INSTANCE ->
                    StoredObjects.instance(item.key())
                            .has(
                                    StoredValues.with(
                                            lasting(
                                                    instance == null
                                                            ? Map.of()
                                                            : StoredValues.of(
                                                                    new EditableInstance()
                                                                            .fields(instance))),
                                            "location",
                                            member));
            case VOLUME ->
                    StoredObjects.volume(
                                    new Entity.Volume(
                                            item.pool(), item.project(), item.name(), member))
                            .has(lasting(volume == null ? Map.of() : volume.config()));
            case BUCKET ->
                    StoredObjects.ifPresent(
                                    Phrase.verbatim(item.title()),
                                    now ->
                                            now
                                                    .server()
                                                    .volumes()
                                                    .buckets(item.project(), item.pool())
                                                    .stream()
                                                    .map(StorageVolume::name)
                                                    .anyMatch(item.name()::equals))
                            .exists();
        };
    }

    private void restoreInstance(StepContext context) {
        if (item.type() != DataItem.Type.INSTANCE) {
            return;
        }
        var calls = context.server().instances();
        var recovered = calls.get(item.project(), item.name()).value();
        var update = updateOf(recovered);
        if (update.equals(recovered.writable())) {
            return;
        }
        try {
            context.finish(
                    calls.update(item.project(), item.name(), update, ""),
                    JoinRun.OPERATION_TIMEOUT);
        } catch (FailedException refused) {
            // A device of the old host may be missing. The read-back shows what differs.
            context.readBack()
                    .note(Phrase.of("joining.result.notUpdated", item.title(), refused.words()));
        }
    }

    /// Keeps the recovered `volatile` keys, except for the MAC addresses, an isolated ID map and
    /// the power state.
    InstanceUpdate updateOf(Instance recovered) {
        var saved = Objects.requireNonNullElse(item.instance(), recovered);
        var config = new HashMap<>(recovered.config());
        config.keySet().removeIf(key -> !isVolatile(key));
        for (var entry : saved.config().entrySet()) {
            if (!isVolatile(entry.getKey()) || entry.getKey().matches("volatile\\..+\\.hwaddr")) {
                config.put(entry.getKey(), entry.getValue());
            }
        }
        // An import deals out the isolated ID ranges anew, but the snapshots of attached volumes
        // keep the owners of the old range.
        if (!item.keys().getOrDefault("volatile.idmap.base", "0").equals("0")) {
            config.putAll(item.keys());
        }
        // A stop does not rewrite the record on the disk, so the next boot would start the
        // instance.
        if (!recovered.isUp()) {
            config.replace(Instance.LAST_POWER, "STOPPED");
        }
        return saved.writable().withConfig(config);
    }

    /// Includes `volatile.idmap.last`, without which a server would shift the files' owners twice.
    /// LXD lets no volume change its UUID.
    private void restoreVolume(ServerApi server) {
        var saved = item.volume();
        if (saved == null || !isEditable()) {
            return;
        }
        var calls = server.collections().at(member);
        var recovered = calls.get(path(), item.project(), StorageVolume.class).value();
        var config = new HashMap<>(saved.config());
        config.compute("volatile.uuid", (key, _) -> recovered.config().get(key));
        var update = new ConfigUpdate(saved.description(), config);
        if (update.equals(recovered.writable())) {
            return;
        }
        try {
            calls.update(path(), item.project(), update, "");
        } catch (ClientException refused) {
            // Some keys of a driver are set only at the creation. The read-back names them.
            config.keySet()
                    .removeIf(key -> !key.matches("(volatile|security|snapshots|user)\\..*"));
            recovered.config().forEach(config::putIfAbsent);
            calls.update(path(), item.project(), new ConfigUpdate(saved.description(), config), "");
        }
    }

    /// Creates an empty volume in the place of a lost one, and says so.
    void createEmpty(StepContext context) {
        var server = context.server();
        var content =
                Optional.ofNullable(item.volume())
                        .filter(volume -> !volume.hasFiles())
                        .map(_ -> StorageVolume.BLOCK)
                        .orElse(StorageVolume.FILESYSTEM);
        if (Reads.ifFound(
                        () ->
                                server.collections()
                                        .at(member)
                                        .get(path(), item.project(), JsonNode.class))
                .isEmpty()) {
            server.volumes()
                    .create(
                            item.project(),
                            item.pool(),
                            member,
                            new NewVolume(
                                    item.name(),
                                    StorageVolume.CUSTOM,
                                    content,
                                    "Empty: the original was lost",
                                    Map.of(),
                                    NewVolume.Source.NONE));
        }
        context.readBack().note(Phrase.of("joining.result.emptyVolume", item.title()));
    }

    /// Servers refuse any change of an ISO volume.
    private boolean isEditable() {
        return Optional.ofNullable(item.volume())
                .filter(volume -> !volume.contentType().equals(StorageVolume.ISO))
                .isPresent();
    }

    private void restore(StepContext context, DataItem.Snapshot saved) {
        boolean ofInstance = item.type() == DataItem.Type.INSTANCE;
        var calls = context.server().collections().at(ofInstance ? "" : member);
        var path = Stream.concat(path().stream(), Stream.of("snapshots", saved.name())).toList();
        var expiry = saved.expiresAt();
        if (Reads.ifFound(() -> calls.get(path, item.project(), JsonNode.class)).isEmpty()) {
            context.readBack()
                    .found(
                            ResultFinding.differs(
                                    Phrase.of(
                                            "joining.result.noSnapshot",
                                            item.title(),
                                            saved.name()),
                                    Phrase.of("joining.result.noSnapshot.advice")));
        } else if (ofInstance && expiry != null) {
            calls.update(path, item.project(), new InstanceSnapshot.SnapshotUpdate(expiry), "");
        } else if (!ofInstance && (expiry != null || !saved.description().isEmpty())) {
            calls.update(
                    path,
                    item.project(),
                    new VolumeSnapshot.VolumeSnapshotUpdate(saved.description(), expiry),
                    "");
        }
    }

    private List<String> path() {
        return item.type() == DataItem.Type.INSTANCE
                ? List.of("instances", item.name())
                : List.of(
                        "storage-pools", item.pool(), "volumes", StorageVolume.CUSTOM, item.name());
    }

    private static Map<String, String> lasting(Map<String, String> values) {
        var lasting = new HashMap<>(values);
        lasting.keySet().removeIf(ItemSettings::isVolatile);
        return lasting;
    }

    private static boolean isVolatile(String key) {
        return key.startsWith("volatile.");
    }
}
