package dev.pileus.model.request;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.config.YamlDocument;
import dev.pileus.model.members.RoleGuard;
import dev.pileus.model.store.Entity;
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
                            RoleGuard.around(
                                    subject.name(),
                                    new YamlDocument<>(
                                            MemberUpdate.class,
                                            writable(
                                                    () -> server.members().get(subject.name()),
                                                    one -> one.writable()),
                                            (update, etag) ->
                                                    send.accept(
                                                            new ConfigChange.OfMember(
                                                                    subject, update, etag))));
                    case Entity.Instance subject ->
                            new YamlDocument<>(
                                    InstanceUpdate.class,
                                    writable(
                                            () ->
                                                    server.instances()
                                                            .get(subject.project(), subject.name()),
                                            one -> one.writable()),
                                    (update, etag) ->
                                            send.accept(
                                                    new ConfigChange.OfInstance(
                                                            subject, update, etag)));
                    case Entity.StoragePool subject ->
                            new YamlDocument<>(
                                    ConfigUpdate.class,
                                    writable(
                                            () -> server.storagePools().get(subject.name()),
                                            one -> one.writable()),
                                    (update, etag) ->
                                            send.accept(
                                                    new ConfigChange.OfPool(
                                                            subject, update, etag)));
                    case Entity.Network subject ->
                            new YamlDocument<>(
                                    ConfigUpdate.class,
                                    writable(
                                            () ->
                                                    server.networks()
                                                            .get(subject.project(), subject.name()),
                                            one -> one.writable()),
                                    (update, etag) ->
                                            send.accept(
                                                    new ConfigChange.OfNetwork(
                                                            subject, update, etag)));
                    case Entity.Profile subject ->
                            new YamlDocument<>(
                                    ProfileUpdate.class,
                                    writable(
                                            () ->
                                                    server.profiles()
                                                            .get(subject.project(), subject.name()),
                                            one -> one.writable()),
                                    (update, etag) ->
                                            send.accept(
                                                    new ConfigChange.OfProfile(
                                                            subject, update, etag)));
                    case Entity.Project subject ->
                            new YamlDocument<>(
                                    ConfigUpdate.class,
                                    writable(
                                            () -> server.projects().get(subject.name()),
                                            one -> one.writable()),
                                    (update, etag) ->
                                            send.accept(
                                                    new ConfigChange.OfProject(
                                                            subject, update, etag)));
                    case Entity.Image subject ->
                            new YamlDocument<>(
                                    ImageUpdate.class,
                                    writable(
                                            () ->
                                                    server.images()
                                                            .get(
                                                                    subject.project(),
                                                                    subject.fingerprint()),
                                            one -> one.writable()),
                                    (update, etag) ->
                                            send.accept(
                                                    new ConfigChange.OfImage(
                                                            subject, update, etag)));
                    default -> null;
                });
    }

    private static <T, U> Supplier<Versioned<U>> writable(
            Supplier<Versioned<T>> read, Function<T, U> part) {
        return () -> {
            var present = read.get();
            return new Versioned<>(part.apply(present.value()), present.etag());
        };
    }
}
