package dev.pileus.model.resources;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.resources.SharedKind.Impact;
import java.util.List;

/// A project.
public final class ProjectKind extends EntityKind<Entity.Project, Project, ConfigUpdate>
        implements SharedKind<Entity.Project, Project, ConfigUpdate> {
    ProjectKind() {
        super(
                new Descriptor<>(
                        Entity.Project.class,
                        ConfigUpdate.class,
                        "project",
                        "projects",
                        "project",
                        UnreadPart.Part.PROJECTS,
                        ""),
                Project.class,
                Project::writable,
                ClusterDefinitions::projects,
                ClientSource::projects);
    }

    @Override
    public Entity.Project subject(Project project) {
        return new Entity.Project(project.name());
    }

    @Override
    public void update(ServerApi server, Entity.Project subject, ConfigUpdate update, String etag) {
        server.projects().update(subject.name(), update, etag);
    }

    @Override
    public void delete(ServerApi server, Entity.Project subject) {
        server.projects().delete(subject.name());
    }

    @Override
    public List<String> usedBy(Project project) {
        // The default profile is deleted with the project.
        return project.usedBy().stream()
                .filter(url -> !url.split("\\?", 2)[0].equals("/1.0/profiles/default"))
                .toList();
    }

    @Override
    public boolean isPermanent(Subject subject) {
        return subject.name().equals(Project.DEFAULT);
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
    public List<Instance> users(Entity.Project subject, ClusterImage image) {
        return image.instances().stream()
                .filter(one -> one.project().equals(subject.name()))
                .toList();
    }

    /// Returns none: servers refuse a limit or restriction that an existing instance violates.
    @Override
    public List<Impact> impacts(
            Entity.Project subject, Instance user, List<FieldChange> changes, ClusterImage image) {
        return List.of();
    }

    @Override
    public List<Doubt> doubts(Entity.Project subject, ClusterImage image) {
        return List.of();
    }

    @Override
    public List<Effect> effectsOfDeletion(Subject subject, ClusterImage image) {
        var project = DataIdentity.project(subject.name());
        return List.of(Effect.deletedDefinition(subject.name()).destroying(List.of(project)));
    }
}
