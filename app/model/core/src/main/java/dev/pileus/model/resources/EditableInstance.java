package dev.pileus.model.resources;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.resources.SharedKind.Impact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Lets the edit of an instance be planned and undone like that of a [SharedKind].
public record EditableInstance() implements Editable<Entity.Instance, Instance, InstanceUpdate> {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public Optional<Instance> find(Subject subject, ClusterImage image) {
        return image.instance(new InstanceKey(subject.project(), subject.name()));
    }

    @Override
    public Versioned<Instance> get(ServerApi server, Entity.Instance subject) {
        return server.instances().get(subject.project(), subject.name());
    }

    @Override
    public void update(
            ServerApi server, Entity.Instance subject, InstanceUpdate update, String etag) {
        update(StepContext.detached(server), subject, update, etag);
    }

    @Override
    public void update(
            StepContext context, Entity.Instance subject, InstanceUpdate update, String etag) {
        context.finish(
                context.server()
                        .instances()
                        .update(subject.project(), subject.name(), update, etag),
                TIMEOUT);
    }

    @Override
    public InstanceUpdate writable(Instance instance) {
        return instance.writable();
    }

    @Override
    public SharedConfig toFields(InstanceUpdate update) {
        return SharedConfig.of(update.description(), update.config(), update.devices())
                .withList("profiles", update.profiles())
                .withList("architecture", List.of(update.architecture()))
                .withList("ephemeral", List.of(String.valueOf(update.ephemeral())))
                .withList("stateful", List.of(String.valueOf(update.stateful())));
    }

    @Override
    public InstanceUpdate fromFields(SharedConfig fields) {
        var plain = fields.asProfileUpdate();
        return new InstanceUpdate(
                String.join("", fields.list("architecture")),
                plain.config(),
                plain.devices(),
                fields.list("ephemeral").contains("true"),
                fields.list("profiles"),
                fields.list("stateful").contains("true"),
                plain.description(),
                "");
    }

    @Override
    public List<Instance> users(Entity.Instance subject, ClusterImage image) {
        return find(subject, image).stream().toList();
    }

    @Override
    public List<Impact> impacts(
            Entity.Instance subject, Instance user, List<FieldChange> changes, ClusterImage image) {
        var after = fields(user).with(changes);
        var before = after.with(changes.stream().map(FieldChange::reversed).toList());
        var profiles = ResourceKinds.PROFILE;
        return profiles
                .expanded(user.project(), before, image)
                .changesTo(profiles.expanded(user.project(), after, image))
                .stream()
                .map(ProfileKind::impact)
                .toList();
    }

    @Override
    public List<Doubt> doubts(Entity.Instance subject, ClusterImage image) {
        return List.of();
    }
}
