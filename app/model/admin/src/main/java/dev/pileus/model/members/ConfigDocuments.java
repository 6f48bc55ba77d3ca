package dev.pileus.model.members;

import static dev.pileus.model.resources.ResourceKinds.IMAGE;
import static dev.pileus.model.resources.ResourceKinds.NETWORK;
import static dev.pileus.model.resources.ResourceKinds.POOL;
import static dev.pileus.model.resources.ResourceKinds.PROFILE;
import static dev.pileus.model.resources.ResourceKinds.PROJECT;

import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.MemberUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.EditableInstance;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.resources.edits.YamlDocument;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The YAML documents of members, instances, storage pools, networks, profiles, projects and
/// images.
public final class ConfigDocuments {
    private ConfigDocuments() {}

    /// Returns the editable YAML configuration of an entity; empty if its kind has none.
    ///
    /// @param server used only to read the configuration
    /// @param send runs the request that saves an edit; blocks, and throws if it fails
    public static Optional<YamlDocument<?>> of(
            Entity entity, ServerApi server, Consumer<ConfigChange> send) {
        return Optional.ofNullable(
                switch (entity) {
                    case Entity.Member subject ->
                            RoleGuard.around(subject.name(), member(subject, server, send));
                    case Entity.Instance subject -> instance(subject, server, send);
                    case Entity.StoragePool subject ->
                            document(POOL, subject, server, ConfigChange.OfPool::new, send);
                    case Entity.Network subject ->
                            document(NETWORK, subject, server, ConfigChange.OfNetwork::new, send);
                    case Entity.Profile subject ->
                            document(PROFILE, subject, server, ConfigChange.OfProfile::new, send);
                    case Entity.Project subject ->
                            document(PROJECT, subject, server, ConfigChange.OfProject::new, send);
                    case Entity.Image subject ->
                            document(IMAGE, subject, server, ConfigChange.OfImage::new, send);
                    default -> null;
                });
    }

    /// Returns the same as [#of] for a subject of any kind.
    public static Optional<YamlDocument<?>> ofSubject(
            Subject subject, ServerApi server, Consumer<PlanRequest> send) {
        return subject instanceof Entity entity
                ? of(entity, server, send::accept)
                : ResourceKinds.of(subject)
                        .map(kind ->
                                document(kind, subject, server, ResourceRequest.Edit::new, send));
    }

    private static YamlDocument<MemberUpdate> member(
            Entity.Member subject, ServerApi server, Consumer<ConfigChange> send) {
        return new YamlDocument<>(
                MemberUpdate.class,
                writable(() -> server.members().get(subject.name()), one -> one.writable()),
                (update, etag) -> send.accept(new ConfigChange.OfMember(subject, update, etag)));
    }

    private static YamlDocument<InstanceUpdate> instance(
            Entity.Instance subject, ServerApi server, Consumer<ConfigChange> send) {
        var instances = new EditableInstance();
        return new YamlDocument<>(
                InstanceUpdate.class,
                writable(() -> instances.get(server, subject), instances::writable),
                (update, etag) -> send.accept(new ConfigChange.OfInstance(subject, update, etag)));
    }

    private interface RequestFactory<S, U, R> {
        R create(S subject, U update, String etag);
    }

    private static <S extends Subject, U extends Record, R> YamlDocument<U> document(
            ResourceKind<S, ?, U> kind,
            Subject any,
            ServerApi server,
            RequestFactory<? super S, ? super U, R> request,
            Consumer<R> send) {
        var subject = kind.descriptor().subject().cast(any);
        return new YamlDocument<>(
                kind.descriptor().writable(),
                () -> kind.read(server, subject),
                (update, etag) -> send.accept(request.create(subject, update, etag)));
    }

    private static <T, U> Supplier<Versioned<U>> writable(
            Supplier<Versioned<T>> read, Function<T, U> part) {
        return () -> {
            var present = read.get();
            return new Versioned<>(part.apply(present.value()), present.etag());
        };
    }
}
