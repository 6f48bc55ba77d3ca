package dev.pileus.model.definitions;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.AbsentMembers;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.BridgeSubnets;
import dev.pileus.model.resources.edits.ResourceDeletion;
import dev.pileus.model.resources.edits.ResourceRequest;
import java.util.List;
import java.util.Map;

/// A change of storage pools, networks, profiles or projects, or the deletion of images.
public sealed interface DefinitionChange extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Returns the request that deletes a selection of any registered kind of resource.
    static PlanRequest deletion(Subject selection) {
        return selection instanceof Entity entity
                ? new Delete(entity.all())
                : new ResourceRequest.Delete(List.copyOf(selection.all()));
    }

    /// Creates a storage pool or network, or finishes a pending one.
    @JsonTypeName("definition.define")
    record Define(DefinitionRequest wanted) implements DefinitionChange {
        /// Reads what the disks of a new pool hold.
        private record Disks(DefinitionRequest wanted) implements Need<DiskReview> {
            @Override
            public DiskReview read(Sources sources, ClusterImage image) {
                return new NewPoolDisks(wanted, sources, image).read();
            }
        }

        @Override
        public Entity subject() {
            return wanted.entity();
        }

        @Override
        public List<Need<?>> needs(ClusterImage image) {
            return wanted.mayFormatDisks() ? List.of(new Disks(wanted)) : List.of();
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject()).on(facts.image().memberNames());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var image = facts.image();
            var disks = facts.find(new Disks(wanted)).orElse(DiskReview.NONE);
            var plan = DefinitionPlan.of(wanted, image, facts.commands(), disks);
            return BridgeSubnets.clashOfNew(wanted.type(), wanted.config(), image)
                    .filter(_ -> !wanted.in(image).isCreated())
                    .map(clash -> RefusedPlan.of(plan, clash))
                    .orElseGet(() -> AbsentMembers.creation(plan, image));
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Creates an empty profile.
    @JsonTypeName("definition.create-profile")
    record CreateProfile(String project, String name, String description)
            implements DefinitionChange {
        @Override
        public Entity subject() {
            return new Entity.Profile(project, name);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject());
        }

        @Override
        public ProfileOrProject draft(PlanFacts facts) {
            return new ProfileOrProject(subject(), description, Map.of(), facts.commands());
        }
    }

    /// Creates a project.
    @JsonTypeName("definition.create-project")
    record CreateProject(String name, String description, Map<String, String> config)
            implements DefinitionChange {
        public CreateProject {
            config = Map.copyOf(config);
        }

        @Override
        public Entity subject() {
            return new Entity.Project(name);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject());
        }

        @Override
        public ProfileOrProject draft(PlanFacts facts) {
            return new ProfileOrProject(subject(), description, config, facts.commands());
        }
    }

    /// Deletes storage pools, networks, images, profiles or projects.
    ///
    /// @param entities at least one
    @JsonTypeName("definition.delete")
    record Delete(List<Entity> entities) implements DefinitionChange {
        public Delete {
            entities = List.copyOf(entities);
        }

        @Override
        public Entity subject() {
            return Entity.of(entities).orElseThrow();
        }

        /// Occupies every member for a pool or network, which a member that goes down would leave
        /// half deleted.
        @Override
        public Footprint touches(PlanFacts facts) {
            boolean everywhere =
                    entities.stream()
                            .anyMatch(entity ->
                                    entity instanceof Entity.StoragePool
                                            || entity instanceof Entity.Network);
            return Footprint.of(Right.DELETE, subject())
                    .on(everywhere ? facts.image().memberNames() : List.of());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var plan =
                    ResourceDeletion.ofEntities(
                            entities, facts.image().definitions(), facts.commands());
            return AbsentMembers.deletion(plan, entities, facts.image());
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }
}
