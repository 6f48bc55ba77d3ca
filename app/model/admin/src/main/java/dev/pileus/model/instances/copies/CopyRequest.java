package dev.pileus.model.instances.copies;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;

/// A request that copies or replaces the root disk of one instance. The cached state has neither
/// snapshots nor backups, so a request holds those that were read for it, and its run reads them
/// again.
public sealed interface CopyRequest extends PlanRequest {
    InstanceKey instance();

    @Override
    default Entity subject() {
        return new Entity.Instance(instance().project(), instance().name());
    }

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Returns the footprint of work on the instance's disk, on its member.
    private static Footprint of(CopyRequest request, Right right, boolean stops, PlanFacts facts) {
        var subject = request.subject();
        return Footprint.of(right, subject)
                .stopping(facts.image().instancesOf(subject), one -> stops && one.isUp())
                .onMembersOf(subject, facts.image());
    }

    private static Footprint creating(String project, String name, boolean starts) {
        var created = new Entity.Instance(project, name);
        return Footprint.of(Right.CREATE, created).and(starts ? Right.POWER : Right.NONE, created);
    }

    /// Publishes an instance or its snapshot.
    @JsonTypeName("copy.publish")
    record Publish(InstanceKey instance, ImagePublication publication) implements CopyRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            var home = facts.image().definitions().home(instance.project(), "features.images");
            return Footprint.of(Right.CREATE, new Entity.Image(home, ""))
                    .and(of(this, Right.NONE, publication.snapshot().isEmpty(), facts));
        }

        @Override
        public CopyPlan draft(PlanFacts facts) {
            return publication.plan(instance, facts.image(), facts.remote());
        }
    }

    /// Creates an instance from a snapshot.
    @JsonTypeName("copy.from-snapshot")
    record FromSnapshot(InstanceKey instance, SnapshotCopy copy, boolean starts)
            implements CopyRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return of(this, Right.NONE, false, facts)
                    .and(creating(instance.project(), copy.name(), starts))
                    .on(copy.target());
        }

        @Override
        public CopyPlan draft(PlanFacts facts) {
            return copy.plan(instance, starts, facts.image(), facts.remote());
        }
    }

    /// Rebuilds an instance, which has the named snapshots, from an image.
    @JsonTypeName("copy.rebuild")
    record Rebuild(InstanceKey instance, InstanceSource source, List<String> snapshots)
            implements CopyRequest {
        public Rebuild {
            snapshots = List.copyOf(snapshots);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return of(this, Right.EDIT, true, facts);
        }

        @Override
        public CopyPlan draft(PlanFacts facts) {
            return InstanceRebuild.plan(instance, source, snapshots, facts.image(), facts.remote());
        }
    }

    /// Moves an instance to another pool.
    @JsonTypeName("copy.to-pool")
    record ToPool(InstanceKey instance, PoolMove move) implements CopyRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return of(this, Right.EDIT, true, facts);
        }

        @Override
        public CopyPlan draft(PlanFacts facts) {
            return move.plan(instance, facts.image(), facts.remote());
        }
    }

    /// Moves an instance to another project.
    @JsonTypeName("copy.to-project")
    record ToProject(InstanceKey instance, ProjectMove move) implements CopyRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            boolean runs = facts.image().instance(instance).filter(Instance::isUp).isPresent();
            return of(this, Right.EDIT, true, facts)
                    .and(creating(move.project(), instance.name(), runs));
        }

        @Override
        public CopyPlan draft(PlanFacts facts) {
            return move.plan(instance, facts.image(), facts.remote());
        }
    }
}
