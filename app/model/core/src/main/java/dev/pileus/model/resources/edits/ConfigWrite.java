package dev.pileus.model.resources.edits;

import dev.pileus.api.MemberUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.Editable;
import dev.pileus.model.resources.EditableInstance;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Set;

/// Sends a [ConfigChange] to the server.
public record ConfigWrite(ConfigChange change) implements Task, Expecting {

    @Override
    public void run(StepContext context) {
        var server = context.server();
        switch (change) {
            case ConfigChange.OfMember(var subject, var update, var etag) -> {
                requireSameRolesAndCeph(server, subject.name(), update, etag);
                server.members().update(subject.name(), update, etag);
            }
            case ConfigChange.OfInstance(var subject, var update, var etag) ->
                    new EditableInstance().update(context, subject, update, etag);
            case ConfigChange.OfPool(var subject, var update, var etag) ->
                    ResourceKinds.POOL.update(server, subject, update, etag);
            case ConfigChange.OfNetwork(var subject, var update, var etag) ->
                    ResourceKinds.NETWORK.update(server, subject, update, etag);
            case ConfigChange.OfProfile(var subject, var update, var etag) ->
                    ResourceKinds.PROFILE.update(server, subject, update, etag);
            case ConfigChange.OfProject(var subject, var update, var etag) ->
                    ResourceKinds.PROJECT.update(server, subject, update, etag);
            case ConfigChange.OfImage(var subject, var update, var etag) ->
                    ResourceKinds.IMAGE.update(server, subject, update, etag);
        }
    }

    /// Fails if the update changes the member's roles or its Ceph key. Reads the member from the
    /// server, since database roles move by themselves and the cached state may be behind. An
    /// outdated ETag is left for the server to refuse.
    private static void requireSameRolesAndCeph(
            ServerApi server, String member, MemberUpdate update, String etag) {
        var present = server.members().get(member);
        if (!etag.isEmpty() && !etag.equals(present.etag())) {
            return;
        }
        if (!Set.copyOf(present.value().roles()).equals(Set.copyOf(update.roles()))) {
            throw new StepPlan.FailedException(Phrase.of("config.plan.roles"));
        }
        var marker = present.value().config().getOrDefault(ServiceAddress.KEY, "");
        if (!marker.equals(update.config().getOrDefault(ServiceAddress.KEY, ""))) {
            throw new StepPlan.FailedException(
                    Phrase.of("members.edit.ceph", ServiceAddress.KEY, member));
        }
    }

    @Override
    public List<Postcondition> postconditions() {
        return List.of(
                switch (change) {
                    case ConfigChange.OfMember(var subject, var update, _) ->
                            StoredObjects.member(subject.name())
                                    .isReplacedBy(StoredValues.of(update));
                    case ConfigChange.OfInstance(var subject, var update, _) ->
                            replaced(new EditableInstance(), subject, update);
                    case ConfigChange.OfPool(var subject, var update, _) ->
                            replaced(ResourceKinds.POOL, subject, update);
                    case ConfigChange.OfNetwork(var subject, var update, _) ->
                            replaced(ResourceKinds.NETWORK, subject, update);
                    case ConfigChange.OfProfile(var subject, var update, _) ->
                            replaced(ResourceKinds.PROFILE, subject, update);
                    case ConfigChange.OfProject(var subject, var update, _) ->
                            replaced(ResourceKinds.PROJECT, subject, update);
                    case ConfigChange.OfImage(var subject, var update, _) ->
                            StoredObjects.image(subject).isReplacedBy(StoredValues.of(update));
                });
    }

    private static <S extends Subject, U extends Record> Postcondition replaced(
            Editable<S, ?, U> kind, S subject, U update) {
        return StoredObjects.editable(kind, subject)
                .isReplacedBy(StoredValues.of(kind.toFields(update)));
    }
}
