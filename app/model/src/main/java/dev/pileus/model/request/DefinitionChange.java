package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.DefinitionDeletion;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.ProfileOrProject;
import dev.pileus.model.resources.ResourceKinds;
import java.util.List;
import java.util.Map;

/// A change of storage pools, networks, profiles or projects, or the deletion of images.
public sealed interface DefinitionChange extends ChangeRequest {
    /// Creates a storage pool or network, or finishes a pending one.
    @JsonTypeName("definition.define")
    record Define(DefinitionRequest wanted) implements DefinitionChange {
        @Override
        public Entity subject() {
            return wanted.entity();
        }

        @Override
        public DefinitionPlan draft(ClusterImage image, PlanningContext context) {
            return DefinitionPlan.of(wanted, image, context.commands(image), context.disks());
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }

        @Override
        public boolean needsAdministrator() {
            return ResourceKinds.isClusterWide(subject());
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
        public ProfileOrProject draft(ClusterImage image, PlanningContext context) {
            return new ProfileOrProject(subject(), description, Map.of(), context.commands(image));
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
        public ProfileOrProject draft(ClusterImage image, PlanningContext context) {
            return new ProfileOrProject(subject(), description, config, context.commands(image));
        }

        @Override
        public boolean needsAdministrator() {
            return true;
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

        @Override
        public DefinitionDeletion draft(ClusterImage image, PlanningContext context) {
            return DefinitionDeletion.of(entities, image.definitions(), context.commands(image));
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }

        @Override
        public boolean needsAdministrator() {
            return entities.stream().anyMatch(ResourceKinds::isClusterWide);
        }
    }
}
