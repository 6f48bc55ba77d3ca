package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.VolumeBatch;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeChange.Kind;
import java.util.ArrayList;
import java.util.List;

/// A change of custom volumes. The planning context must have the volumes that exist already.
public sealed interface VolumeRequest extends ChangeRequest {
    /// Creates an empty volume.
    ///
    /// @param size empty for the default of the pool
    @JsonTypeName("volume.create")
    record Create(Entity.Volume subject, String size, String contentType) implements VolumeRequest {
        @Override
        public VolumeChange draft(ClusterImage image, PlanningContext context) {
            var volume = VolumeChange.fresh(subject.project(), subject.name(), size, contentType);
            return new VolumeChange(
                    Kind.CREATE,
                    subject.pool(),
                    volume,
                    subject.location(),
                    "",
                    context.commands(image));
        }
    }

    /// Attaches a volume to an instance.
    ///
    /// @param path the mount path; ignored for a block volume
    @JsonTypeName("volume.attach")
    record Attach(Entity.Volume subject, InstanceKey instance, String path)
            implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(
                    Kind.ATTACH,
                    subject,
                    instance.project() + "/" + instance.name(),
                    path,
                    image,
                    context);
        }
    }

    /// Detaches a volume from an instance.
    @JsonTypeName("volume.detach")
    record Detach(Entity.Volume subject, InstanceKey instance) implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(
                    Kind.DETACH,
                    subject,
                    instance.project() + "/" + instance.name(),
                    "",
                    image,
                    context);
        }
    }

    /// Sets the size of a volume, such as `10GiB`.
    @JsonTypeName("volume.resize")
    record Resize(Entity.Volume subject, String size) implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(Kind.RESIZE, subject, size, "", image, context);
        }
    }

    /// Takes a snapshot.
    @JsonTypeName("volume.snapshot")
    record Snapshot(Entity.Volume subject, String snapshot) implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(Kind.SNAPSHOT, subject, snapshot, "", image, context);
        }
    }

    /// Restores a snapshot.
    @JsonTypeName("volume.revert")
    record Revert(Entity.Volume subject, String snapshot) implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(Kind.REVERT, subject, snapshot, "", image, context);
        }
    }

    /// Deletes a snapshot.
    @JsonTypeName("volume.delete-snapshot")
    record DeleteSnapshot(Entity.Volume subject, String snapshot) implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(Kind.FORGET, subject, snapshot, "", image, context);
        }
    }

    /// Copies a volume with its snapshots.
    ///
    /// @param member empty on a shared pool or a standalone server
    @JsonTypeName("volume.copy")
    record Copy(Entity.Volume subject, String pool, String name, String member)
            implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(Kind.COPY, subject, member, pool + "/" + name, image, context);
        }
    }

    /// Moves a volume to another member.
    @JsonTypeName("volume.move")
    record Move(Entity.Volume subject, String member) implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(Kind.MOVE, subject, member, "", image, context);
        }
    }

    /// Deletes a volume with its snapshots.
    @JsonTypeName("volume.delete")
    record Delete(Entity.Volume subject) implements VolumeRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return change(Kind.DELETE, subject, "", "", image, context);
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
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            var changes = new ArrayList<VolumeChange>();
            for (var volume : volumes) {
                var plan = change(kind, volume, target, "", image, context);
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
            Kind kind,
            Entity.Volume subject,
            String target,
            String path,
            ClusterImage image,
            PlanningContext context) {
        return context.volume(subject)
                .<PlannedChange>map(volume ->
                        new VolumeChange(
                                kind,
                                subject.pool(),
                                volume,
                                target,
                                path,
                                context.commands(image)))
                .orElseGet(() -> new MissingSubject(subject.name()));
    }
}
