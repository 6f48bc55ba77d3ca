package dev.pileus.model.resources.stored;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.Editable;
import dev.pileus.model.resources.EditableInstance;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Reads the objects that plans of several features change.
public final class StoredObjects {
    private StoredObjects() {}

    /// Returns an object that has no values.
    public static Stored ifPresent(Phrase name, Predicate<Reading> exists) {
        return new Stored(name, now -> exists.test(now) ? Optional.of(Map.of()) : Optional.empty());
    }

    /// Returns a resource without its values. A host's interface is not the network of its name.
    public static <S extends Subject> Stored resource(ResourceKind<S, ?, ?> kind, S subject) {
        return ifPresent(
                Phrase.verbatim(subject.name()),
                now ->
                        !(kind.get(now.server(), subject).value() instanceof Network network)
                                || network.managed());
    }

    public static <S extends Subject, T> Stored editable(Editable<S, T, ?> kind, S subject) {
        return new Stored(
                Phrase.verbatim(subject.name()),
                now ->
                        Optional.of(
                                StoredValues.of(
                                        kind.fields(kind.get(now.server(), subject).value()))));
    }

    /// Returns an instance with its own settings and its `location`.
    public static Stored instance(InstanceKey key) {
        return instance(
                key,
                one ->
                        StoredValues.with(
                                StoredValues.of(new EditableInstance().fields(one)),
                                "location",
                                one.location()));
    }

    public static Stored instance(InstanceKey key, Function<Instance, Map<String, String>> values) {
        return new Stored(
                Phrase.verbatim(key.title()), now -> Optional.of(values.apply(read(now, key))));
    }

    private static Instance read(Reading now, InstanceKey key) {
        return now.shared(server -> server.instances().get(key.project(), key.name()).value(), key);
    }

    /// Returns the use of a volume or file by an instance, also through a profile.
    ///
    /// @param device tests a device's name and keys
    public static Stored attachment(
            InstanceKey key,
            String source,
            Predicate<Map.Entry<String, Map<String, String>>> device) {
        return ifPresent(
                Phrase.of("stored.attachment", source, key.title()),
                now -> read(now, key).expandedDevices().entrySet().stream().anyMatch(device));
    }

    /// Returns a custom volume with its keys and `content_type`.
    ///
    /// @param wanted without a location, it is found on any member
    public static Stored volume(Entity.Volume wanted) {
        var place = wanted.location().isEmpty() ? "" : " · " + wanted.location();
        return new Stored(
                Phrase.verbatim(wanted.pool() + "/" + wanted.name() + place),
                now ->
                        now
                                .shared(
                                        server ->
                                                server.volumes()
                                                        .list(wanted.project(), wanted.pool()),
                                        wanted.project(),
                                        wanted.pool())
                                .stream()
                                .filter(one -> isSame(wanted, one))
                                .findFirst()
                                .map(one ->
                                        StoredValues.with(
                                                one.config(), "content_type", one.contentType())));
    }

    private static boolean isSame(Entity.Volume wanted, StorageVolume listed) {
        return listed.name().equals(wanted.name())
                && (wanted.location().isEmpty()
                        || listed.location().isEmpty()
                        || listed.location().equals(wanted.location()));
    }

    public static Stored image(Entity.Image image) {
        return new Stored(
                Phrase.verbatim(image.name()),
                now ->
                        Optional.of(
                                StoredValues.of(
                                        ResourceKinds.IMAGE.read(now.server(), image).value())));
    }

    /// Returns an image alias with the `fingerprint` of its image.
    public static Stored alias(String project, String alias) {
        return new Stored(
                Phrase.of("stored.alias", alias),
                now ->
                        now.server().images().list(project).stream()
                                .filter(image ->
                                        image.aliases().stream()
                                                .map(Image.Alias::name)
                                                .anyMatch(alias::equals))
                                .findFirst()
                                .map(image -> Map.of("fingerprint", image.fingerprint())));
    }

    public static Stored member(String name) {
        return new Stored(
                Phrase.verbatim(name),
                now ->
                        Optional.of(
                                StoredValues.of(
                                        now.server().members().get(name).value().writable())));
    }

    /// Returns the server's keys as it reports them.
    public static Stored server() {
        return new Stored(
                Phrase.of("stored.server"),
                now -> Optional.of(now.server().server().get().config()));
    }
}
