package dev.pileus.model.instances.forms;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StoragePool;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.Editable;
import dev.pileus.model.resources.EditableInstance;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.edits.SharedWrite;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/// A resource that has a form, with the means to read and write it.
///
/// @param scope names its keys in the server's metadata
/// @param document the writable part
public record FormTarget<S extends Entity, T, U extends Record>(
        Editable<S, T, U> kind, S subject, Scope scope, Class<U> document) {
    /// The families of keys. Profiles have those of instances.
    public enum Scope {
        INSTANCE,
        PROJECT,
        NETWORK,
        STORAGE;

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns the target for a subject; empty if its kind has no form.
    public static Optional<FormTarget<?, ?, ?>> of(Subject subject) {
        return Optional.ofNullable(
                switch (subject) {
                    case Entity.Instance one ->
                            new FormTarget<>(
                                    new EditableInstance(),
                                    one,
                                    Scope.INSTANCE,
                                    InstanceUpdate.class);
                    case Entity.Profile one ->
                            new FormTarget<>(
                                    ResourceKinds.PROFILE,
                                    one,
                                    Scope.INSTANCE,
                                    ProfileUpdate.class);
                    case Entity.Project one ->
                            new FormTarget<>(
                                    ResourceKinds.PROJECT, one, Scope.PROJECT, ConfigUpdate.class);
                    case Entity.Network one ->
                            new FormTarget<>(
                                    ResourceKinds.NETWORK, one, Scope.NETWORK, ConfigUpdate.class);
                    case Entity.StoragePool one ->
                            new FormTarget<>(
                                    ResourceKinds.POOL, one, Scope.STORAGE, ConfigUpdate.class);
                    default -> null;
                });
    }

    /// Returns the cached fields; empty if the resource is not listed, or only by its name, as an
    /// instance of an unreachable member may be.
    public Optional<SharedConfig> listed(ClusterImage image) {
        return kind.find(subject, image)
                .filter(one ->
                        !(one instanceof Instance instance
                                && instance.statusCode() == StatusCode.ERROR
                                && instance.expandedDevices().isEmpty()))
                .map(kind::fields);
    }

    /// Reads the cluster-wide fields; blocks.
    public SharedConfig read(ServerApi server) {
        return kind.fields(kind.get(server, subject).value());
    }

    public SharedWrite<S, T, U> write(List<FieldChange> changes) {
        return new SharedWrite<>(kind, subject, changes, Optional.empty());
    }

    /// Returns the instances that get the keys as their own: the instance, or a profile's users.
    public List<Instance> configured(ClusterImage image) {
        return scope == Scope.INSTANCE ? kind.users(subject, image) : List.of();
    }

    /// Returns the type of an instance or network, or a pool's driver; otherwise empty.
    String type(ClusterImage image) {
        return kind.find(subject, image)
                .map(found ->
                        switch (found) {
                            case Instance instance -> instance.type();
                            case Network network -> network.type();
                            case StoragePool pool -> pool.driver();
                            default -> "";
                        })
                .orElse("");
    }

    String yaml(SharedConfig fields) {
        var entries =
                new LinkedHashMap<String, Object>(
                        YamlReader.read(YamlWriter.write(kind.fromFields(fields))).entries());
        var plain = fields.asProfileUpdate();
        var devices = new TreeMap<String, Object>();
        plain.devices().forEach((name, keys) -> devices.put(name, new TreeMap<>(keys)));
        entries.replace("config", new TreeMap<>(plain.config()));
        entries.replace("devices", devices);
        entries.remove("restore");
        return YamlWriter.write(entries);
    }

    SharedConfig fields(YamlNode yaml) {
        return kind.toFields(yaml.as(document));
    }
}
