package dev.pileus.model.request.internal;

import dev.pileus.api.InstanceSource;
import dev.pileus.model.internal.instances.copies.CopyPlan;
import dev.pileus.model.internal.instances.copies.ImagePublication;
import dev.pileus.model.internal.instances.copies.InstanceRebuild;
import dev.pileus.model.internal.instances.copies.PoolMove;
import dev.pileus.model.internal.instances.copies.ProjectMove;
import dev.pileus.model.internal.instances.copies.SnapshotCopy;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import java.util.List;

/// A request that copies or replaces the root disk of one instance. The cached state has neither
/// snapshots nor backups, so a request holds those that were read for it, and its run reads them
/// again.
public sealed interface CopyRequest extends InternalRequest {
    InstanceKey instance();

    @Override
    default Entity subject() {
        return new Entity.Instance(instance().project(), instance().name());
    }

    /// Publishes an instance or its snapshot.
    record Publish(InstanceKey instance, ImagePublication publication) implements CopyRequest {
        @Override
        public CopyPlan draft(ClusterImage image, PlanningContext context) {
            return publication.plan(instance, image, context.remote());
        }
    }

    /// Creates an instance from a snapshot.
    record FromSnapshot(InstanceKey instance, SnapshotCopy copy, boolean starts)
            implements CopyRequest {
        @Override
        public CopyPlan draft(ClusterImage image, PlanningContext context) {
            return copy.plan(instance, starts, image, context.remote());
        }
    }

    /// Rebuilds an instance, which has the named snapshots, from an image.
    record Rebuild(InstanceKey instance, InstanceSource source, List<String> snapshots)
            implements CopyRequest {
        public Rebuild {
            snapshots = List.copyOf(snapshots);
        }

        @Override
        public CopyPlan draft(ClusterImage image, PlanningContext context) {
            return InstanceRebuild.plan(instance, source, snapshots, image, context.remote());
        }
    }

    /// Moves an instance to another pool.
    record ToPool(InstanceKey instance, PoolMove move) implements CopyRequest {
        @Override
        public CopyPlan draft(ClusterImage image, PlanningContext context) {
            return move.plan(instance, image, context.remote());
        }
    }

    /// Moves an instance to another project.
    record ToProject(InstanceKey instance, ProjectMove move) implements CopyRequest {
        @Override
        public CopyPlan draft(ClusterImage image, PlanningContext context) {
            return move.plan(instance, image, context.remote());
        }
    }
}
