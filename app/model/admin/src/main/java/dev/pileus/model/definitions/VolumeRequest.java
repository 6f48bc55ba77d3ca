package dev.pileus.model.definitions;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.VolumeChange.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A change of custom volumes.
public sealed interface VolumeRequest extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return VolumeListing.of(subject());
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Returns the right that an operation needs on its volume. Attaching and detaching need
    /// [Right#EDIT] on the instance instead.
    static Right right(Kind operation) {
        return switch (operation) {
            case CREATE, COPY -> Right.CREATE;
            case ATTACH, DETACH -> Right.NONE;
            case RESIZE, REVERT, MOVE -> Right.EDIT;
            case SNAPSHOT, FORGET -> Right.SNAPSHOTS;
            case DELETE -> Right.DELETE;
        };
    }

    /// Creates an empty volume.
    ///
    /// @param size empty for the default of the pool
    @JsonTypeName("volume.create")
    record Create(Entity.Volume subject, String size, String contentType) implements VolumeRequest {
        @Override
        public List<Need<?>> needs(ClusterImage image) {
            return List.of();
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject).on(subject.location());
        }

        @Override
        public VolumeChange draft(PlanFacts facts) {
            var volume = VolumeChange.fresh(subject.project(), subject.name(), size, contentType);
            return new VolumeChange(
                    Kind.CREATE,
                    subject.pool(),
                    volume,
                    subject.location(),
                    "",
                    facts.commands(),
                    Optional.empty());
        }
    }

    /// Attaches a volume to an instance.
    ///
    /// @param path the mount path; ignored for a block volume
    @JsonTypeName("volume.attach")
    record Attach(Entity.Volume subject, InstanceKey instance, String path)
            implements VolumeRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(
                    Right.EDIT, new Entity.Instance(instance.project(), instance.name()));
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(
                    Kind.ATTACH, subject, instance.project() + "/" + instance.name(), path, facts);
        }
    }

    /// Detaches a volume from an instance.
    @JsonTypeName("volume.detach")
    record Detach(Entity.Volume subject, InstanceKey instance) implements VolumeRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(
                    Right.EDIT, new Entity.Instance(instance.project(), instance.name()));
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(
                    Kind.DETACH, subject, instance.project() + "/" + instance.name(), "", facts);
        }
    }

    /// Sets the size of a volume, such as `10GiB`.
    @JsonTypeName("volume.resize")
    record Resize(Entity.Volume subject, String size) implements VolumeRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject).on(subject.location());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(Kind.RESIZE, subject, size, "", facts);
        }
    }

    /// Takes a snapshot.
    @JsonTypeName("volume.snapshot")
    record Snapshot(Entity.Volume subject, String snapshot) implements VolumeRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.SNAPSHOTS, subject).on(subject.location());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(Kind.SNAPSHOT, subject, snapshot, "", facts);
        }
    }

    /// Restores a snapshot.
    @JsonTypeName("volume.revert")
    record Revert(Entity.Volume subject, String snapshot) implements VolumeRequest {
        @Override
        public List<Need<?>> needs(ClusterImage image) {
            var needs = new ArrayList<>(VolumeListing.of(subject));
            LaterSnapshots.of(subject, snapshot, image).ifPresent(needs::add);
            needs.add(SnapshotTime.of(subject, snapshot));
            return needs;
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject).on(subject.location());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var plan = change(Kind.REVERT, subject, snapshot, "", facts);
            var need = LaterSnapshots.of(subject, snapshot, facts.image());
            return need.isPresent() && plan instanceof VolumeChange restore
                    ? restore.with(Rollback.of(need.get(), facts))
                    : plan;
        }
    }

    /// Deletes a snapshot.
    @JsonTypeName("volume.delete-snapshot")
    record DeleteSnapshot(Entity.Volume subject, String snapshot) implements VolumeRequest {
        @Override
        public List<Need<?>> needs(ClusterImage image) {
            return List.of(new VolumeListing(subject.pool()), SnapshotTime.of(subject, snapshot));
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.SNAPSHOTS, subject);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(Kind.FORGET, subject, snapshot, "", facts);
        }
    }

    /// Copies a volume with its snapshots.
    ///
    /// @param member empty on a shared pool or a standalone server
    @JsonTypeName("volume.copy")
    record Copy(Entity.Volume subject, String pool, String name, String member)
            implements VolumeRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject).on(subject.location(), member);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(Kind.COPY, subject, member, pool + "/" + name, facts);
        }
    }

    /// Moves a volume to another member.
    @JsonTypeName("volume.move")
    record Move(Entity.Volume subject, String member) implements VolumeRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject).on(subject.location(), member);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(Kind.MOVE, subject, member, "", facts);
        }
    }

    /// Deletes a volume with its snapshots.
    @JsonTypeName("volume.delete")
    record Delete(Entity.Volume subject) implements VolumeRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.DELETE, subject);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return change(Kind.DELETE, subject, "", "", facts);
        }
    }

    /// Applies one action to several volumes: snapshot, move or delete. A move skips the volumes
    /// that are already on the target member.
    ///
    /// @param volumes at least one
    /// @param target the snapshot name for a snapshot, the member name for a move, empty for a
    ///   deletion
    @JsonTypeName("volume.batch")
    record Batch(Kind kind, List<Entity.Volume> volumes, String target) implements VolumeRequest {
        public Batch {
            if (kind != Kind.SNAPSHOT && kind != Kind.MOVE && kind != Kind.DELETE) {
                throw new IllegalArgumentException(kind + " applies to one volume only");
            }
            volumes = List.copyOf(volumes);
        }

        @Override
        public Entity subject() {
            return Entity.of(List.copyOf(volumes)).orElseThrow();
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            var access = Footprint.of(right(kind), subject());
            return kind == Kind.DELETE
                    ? access
                    : access.onMembersOf(subject(), facts.image())
                            .on(kind == Kind.MOVE ? target : "");
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var changes = new ArrayList<VolumeChange>();
            for (var volume : volumes) {
                var plan = change(kind, volume, target, "", facts);
                if (!(plan instanceof VolumeChange change)) {
                    return plan;
                }
                if (kind != Kind.MOVE || !volume.location().equals(target)) {
                    changes.add(change);
                }
            }
            return new VolumeBatch(kind, changes);
        }
    }

    private static PlannedChange change(
            Kind kind, Entity.Volume subject, String target, String path, PlanFacts facts) {
        return VolumeListing.find(subject, facts)
                .<PlannedChange>map(volume ->
                        new VolumeChange(
                                kind,
                                subject.pool(),
                                volume,
                                target,
                                path,
                                facts.commands(),
                                Optional.empty()))
                .orElseGet(() -> new MissingSubject(subject.name()));
    }
}
