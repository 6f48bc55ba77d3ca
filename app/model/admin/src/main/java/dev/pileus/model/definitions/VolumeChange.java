package dev.pileus.model.definitions;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.VolumeSteps;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A plan for one operation on a custom volume, including its creation.
///
/// @param volume the existing volume, or the one to create
/// @param target depending on the kind: the destination member, the instance as `PROJECT/NAME`, a
///   snapshot's name, or the new size
/// @param path the mount path in the instance, or a copy's destination as `POOL/NAME`
/// @param rollback present if a restore is on a pool that must delete later snapshots for it
public record VolumeChange(
        Kind kind,
        String pool,
        StorageVolume volume,
        String target,
        String path,
        StockCommands commands,
        Optional<Rollback> rollback)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    public enum Kind {
        CREATE,
        ATTACH,
        DETACH,
        RESIZE,
        SNAPSHOT,
        /// Restores the volume from one of its snapshots.
        REVERT,
        /// Deletes a snapshot of the volume.
        FORGET,
        COPY,
        MOVE,
        DELETE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Returns whether the operation is possible for a volume, regardless of its pool. A move
        /// requires an unused volume that is local to one of several members; LXD 5.0 cannot move
        /// volumes.
        public boolean isPossible(StorageVolume volume, ClusterImage image) {
            return switch (this) {
                case MOVE ->
                        volume.usedBy().isEmpty()
                                && !volume.location().isEmpty()
                                && image.members().size() > 1
                                && VolumeMove.isPossibleOn(image.server());
                case DETACH -> !volume.usedBy().isEmpty();
                case RESIZE -> isWritable(volume) && image.capabilities().storage().sizesVolumes();
                case SNAPSHOT, REVERT, FORGET -> isWritable(volume);
                default -> true;
            };
        }

        /// Returns whether the operation is possible for a volume in the given pool. The pool
        /// matters for resizing, which depends on its storage driver.
        public boolean isPossible(String pool, StorageVolume volume, ClusterImage image) {
            return isPossible(volume, image)
                    || (this == RESIZE
                            && isWritable(volume)
                            && image.definitions()
                                    .pool(pool)
                                    .filter(image.capabilities().storage()::sizesVolumes)
                                    .isPresent());
        }

        private static boolean isWritable(StorageVolume volume) {
            return !volume.contentType().equals(StorageVolume.ISO);
        }

        public boolean isOfSnapshot() {
            return this == REVERT || this == FORGET;
        }
    }

    /// Returns this restore with the later snapshots that are in its way.
    public VolumeChange with(Rollback later) {
        return new VolumeChange(kind, pool, volume, target, path, commands, Optional.of(later));
    }

    @Override
    public String key() {
        return "definitions.volume." + kind.word() + ".";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                title(volume),
                kind == Kind.COPY ? path : target,
                pool,
                place(pool, volume.location()));
    }

    /// Returns the pool and member as a label that distinguishes volumes of the same name.
    public static String place(String pool, String member) {
        return member.isEmpty() ? pool : pool + " · " + member;
    }

    /// Returns a custom volume that is yet to be created.
    ///
    /// @param size empty for the pool's default
    public static StorageVolume fresh(String project, String name, String size, String content) {
        return new StorageVolume(
                size.isEmpty() ? Map.of() : Map.of("size", size),
                "",
                name,
                StorageVolume.CUSTOM,
                List.of(),
                "",
                content,
                project,
                Instant.EPOCH);
    }

    /// Returns the display name, qualified by project since other projects may use the same name.
    static String title(StorageVolume volume) {
        return new InstanceKey(volume.project(), volume.name()).title();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var data = List.of(DataIdentity.of(pool, volume));
        var subject = Affected.of(data.getFirst());
        return switch (kind) {
            case DELETE -> List.of(Effect.deleted(subject).destroying(data));
            case REVERT -> withRollback(Effect.reverted(subject).destroying(data));
            case FORGET ->
                    List.of(
                            Effect.deleted(Affected.snapshot(volume.name(), target))
                                    .destroying(data));
            case DETACH -> disruption(instance(target), image);
            case MOVE -> RsyncLosses.ofVolume(image, pool, volume).stream().toList();
            case CREATE, ATTACH, RESIZE, SNAPSHOT, COPY -> List.of();
        };
    }

    private List<Effect> withRollback(Effect restore) {
        var effects = new ArrayList<Effect>();
        rollback.ifPresent(later -> effects.addAll(later.effects(note -> offerCopy(note, later))));
        effects.add(restore);
        return effects;
    }

    private static Effect offerCopy(Effect note, Rollback rollback) {
        var volume = rollback.need().volume();
        var copy =
                new VolumeRequest.Copy(
                        volume, volume.pool(), rollback.copyName(), volume.location());
        return note.because(Phrase.of("instances.later.copy.then"))
                .withRemedy(Phrase.of("instances.later.copy.volume"), copy);
    }

    private static List<Effect> disruption(InstanceKey user, ClusterImage image) {
        var effect = Effect.of(Effect.Kind.DOWN, Affected.of(user), "effect.disrupted");
        return image.instance(user).filter(Instance::isUp).isPresent()
                ? List.of(effect.certainIf(false))
                : List.of();
    }

    @Override
    public List<Remark> cautions() {
        return kind == Kind.DELETE && !volume.usedBy().isEmpty()
                ? List.of(
                        Remark.caution(
                                "definitions.delete.used", title(volume), volume.usedBy().size()))
                : List.of();
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(
                        title(volume),
                        Phrase.of(
                                "definitions.volume." + kind.word() + ".run",
                                volume.name(),
                                target),
                        Phrase.verbatim(kind == Kind.DELETE ? "" : target),
                        new VolumeCommand(this).line(),
                        new Change(kind, pool, volume, target, path)));
    }

    @Override
    public List<Remark> obstacles() {
        return rollback.map(Rollback::obstacles).orElse(List.of());
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return rollback.flatMap(Rollback::acknowledgement);
    }

    @Override
    public List<String> identities() {
        return rollback.map(Rollback::identities).orElse(List.of());
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        return rollback.flatMap(later -> later.recheck(this, context, progress))
                .orElseGet(() -> StepPlan.super.run(context, progress));
    }

    /// Parses an instance reference of the form `PROJECT/NAME`.
    public static InstanceKey instance(String target) {
        int slash = target.indexOf('/');
        return new InstanceKey(target.substring(0, slash), target.substring(slash + 1));
    }

    /// Returns whether an instance's device refers to the volume, or to a folder in it.
    public static boolean isOf(String pool, StorageVolume volume, Map<String, String> device) {
        return pool.equals(device.get("pool"))
                && volume.name().equals(device.getOrDefault("source", "").split("/", 2)[0])
                && device.getOrDefault("source.type", StorageVolume.CUSTOM)
                        .equals(StorageVolume.CUSTOM);
    }

    private record Change(Kind kind, String pool, StorageVolume volume, String target, String path)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var volumes = context.server().volumes();
            switch (kind) {
                case CREATE ->
                        volumes.create(
                                volume.project(),
                                pool,
                                target,
                                new NewVolume(
                                        volume.name(),
                                        StorageVolume.CUSTOM,
                                        volume.contentType(),
                                        "",
                                        volume.config(),
                                        NewVolume.Source.NONE));
                case ATTACH -> attach(context);
                case DETACH -> detach(context);
                case RESIZE -> volumes.resize(pool, volume, target);
                case REVERT -> volumes.restore(pool, volume, target);
                case FORGET ->
                        context.finish(volumes.deleteSnapshot(pool, volume, target), TIMEOUT);
                case SNAPSHOT -> context.finish(volumes.snapshot(pool, volume, target), TIMEOUT);
                case COPY -> {
                    int slash = path.indexOf('/');
                    var copy =
                            fresh(
                                            volume.project(),
                                            path.substring(slash + 1),
                                            "",
                                            volume.contentType())
                                    .on(target);
                    VolumeSteps.copy(
                            context, pool, volume, path.substring(0, slash), copy, TIMEOUT);
                }
                case MOVE -> VolumeSteps.move(context, pool, volume, target, TIMEOUT);
                case DELETE -> volumes.delete(pool, volume);
            }
        }

        /// Returns an unused device name. `taken` must include the profiles' devices, which an
        /// instance device of the same name would override.
        private static String free(String wanted, Set<String> taken) {
            var name = wanted;
            for (int number = 1; taken.contains(name); number++) {
                name = wanted + "-" + number;
            }
            return name;
        }

        private void detach(StepContext context) {
            var server = context.server();
            var key = instance(target);
            var present = server.instances().get(key.project(), key.name());
            var devices = new LinkedHashMap<>(present.value().devices());
            devices.values().removeIf(device -> isOf(pool, volume, device));
            context.finish(
                    server.instances()
                            .update(
                                    key.project(),
                                    key.name(),
                                    present.value().writable().withDevices(devices),
                                    present.etag()),
                    TIMEOUT);
        }

        private void attach(StepContext context) {
            var server = context.server();
            var key = instance(target);
            var present = server.instances().get(key.project(), key.name());
            var devices = new LinkedHashMap<>(present.value().devices());
            var device =
                    new HashMap<>(Map.of("type", "disk", "pool", pool, "source", volume.name()));
            // Sets a path only for a filesystem volume: block volumes are attached to virtual
            // machines as whole disks.
            if (volume.hasFiles()) {
                device.put("path", path);
            }
            devices.put(free(volume.name(), present.value().expandedDevices().keySet()), device);
            InstanceUpdate update = present.value().writable().withDevices(devices);
            context.finish(
                    server.instances().update(key.project(), key.name(), update, present.etag()),
                    TIMEOUT);
        }

        @Override
        public List<Postcondition> postconditions() {
            var here = stored(pool, volume.name(), volume.location());
            var there = stored(pool, volume.name(), target);
            return switch (kind) {
                case CREATE ->
                        List.of(
                                there.isCreatedWith(
                                        StoredValues.with(
                                                volume.config(),
                                                "content_type",
                                                volume.contentType())));
                case ATTACH -> List.of(attachment().exists());
                case DETACH -> List.of(attachment().isGone());
                case RESIZE -> List.of(here.has(Map.of("size", target)));
                case SNAPSHOT -> List.of(snapshot().exists());
                case REVERT -> List.of(here.exists());
                case FORGET -> List.of(snapshot().isGone());
                case COPY -> {
                    var place = path.split("/", 2);
                    yield List.of(stored(place[0], place[1], target).exists());
                }
                case MOVE -> List.of(there.exists(), here.isGone());
                case DELETE -> List.of(here.isGone());
            };
        }

        private Stored stored(String inPool, String name, String member) {
            return StoredObjects.volume(new Entity.Volume(inPool, volume.project(), name, member));
        }

        private Stored attachment() {
            return StoredObjects.attachment(
                    instance(target),
                    volume.name(),
                    device -> isOf(pool, volume, device.getValue()));
        }

        private Stored snapshot() {
            return StoredObjects.ifPresent(
                    Phrase.verbatim(title(volume) + "/" + target),
                    now -> now.server().volumes().snapshots(pool, volume).contains(target));
        }
    }
}
