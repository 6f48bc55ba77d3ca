package dev.pileus.model.resources;

import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.StockCommands;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Declares how one kind of resource is listed, read, changed and used. Each kind has one instance,
/// in [ResourceKinds]. Methods that take a server block. Writes wait as long as work on hosts may
/// take; a kind overrides those that need only the ordinary timeout.
///
/// @param <S> identifies one resource; that of a nested resource also names its parent
/// @param <T> the resource as the server reports it
/// @param <U> its writable part
public interface ResourceKind<S extends Subject, T, U extends Record> {
    /// The constants of a kind.
    ///
    /// @param id completes message keys, which plan files store, so it never changes
    /// @param collection the path below `/1.0/`, with `*` for the name of a parent
    /// @param command the stock client's subcommand
    /// @param part is read together with this kind, on the same events
    /// @param feature the key that gives a project its own resources; empty for a cluster-wide kind
    record Descriptor<S, U>(
            Class<S> subject,
            Class<U> writable,
            String id,
            String collection,
            String command,
            UnreadPart.Part part,
            String feature) {
        /// Describes a kind that lives under a network, and whose collection is its ID's plural.
        public static <S, U> Descriptor<S, U> underNetwork(
                Class<S> subject, Class<U> writable, String id) {
            return new Descriptor<>(
                    subject,
                    writable,
                    id,
                    "networks/*/" + id + "s",
                    "network " + id,
                    UnreadPart.Part.NETWORKS,
                    "features.networks");
        }
    }

    Descriptor<S, U> descriptor();

    Class<T> type();

    S subject(T resource);

    U writable(T resource);

    /// Returns the cached resources of all projects.
    List<T> in(ClusterImage image);

    /// Returns why [#in] may be incomplete or outdated; empty if it is current.
    default Optional<Doubt> doubt(ClusterImage image) {
        return Doubt.about(image, descriptor().part());
    }

    default boolean isSupported(ClusterImage image) {
        return true;
    }

    /// Returns the noun of this kind's lifecycle events, such as `network-forward`. It completes
    /// the message keys `activity.noun.*` and `history.noun.*`.
    default String eventNoun() {
        return descriptor().collection().replaceFirst("s$", "").replace("s/*/", "-");
    }

    /// Returns a stock command for one resource, such as that with the verb `delete`.
    default String command(String verb, S subject, StockCommands commands) {
        return commands.of(descriptor().command() + " " + verb, subject.name(), subject.project());
    }

    /// Reads the resources of all projects.
    List<T> list(ServerApi server);

    /// Returns the segments of a resource's path below `/1.0`.
    default List<String> path(S subject) {
        return List.of(descriptor().collection(), subject.name());
    }

    /// Returns whether a path below `/1.0/` is that of a resource of this kind.
    default boolean hasPath(String path) {
        return path.matches((descriptor().collection() + "/*").replace("*", "[^/]+"));
    }

    default Versioned<T> get(ServerApi server, S subject) {
        return server.collections().get(path(subject), subject.project(), type());
    }

    /// Replaces the writable part if the ETag still matches.
    default void update(ServerApi server, S subject, U update, String etag) {
        server.collections().update(path(subject), subject.project(), update, etag);
    }

    default void delete(ServerApi server, S subject) {
        server.collections().delete(path(subject), subject.project());
    }

    /// Returns what deleting a resource does to users. Servers delete only unused ones.
    default List<Effect> effectsOfDeletion(Subject subject, ClusterImage image) {
        return List.of(Effect.deletedDefinition(subject.name()));
    }

    /// Returns the URLs of the objects that prevent a deletion.
    List<String> usedBy(T resource);

    /// Returns the values whose changes the history records; empty if it records only events.
    Optional<Function<T, SharedConfig>> history();

    /// Returns whether servers never delete the resource.
    default boolean isPermanent(Subject subject) {
        return false;
    }

    default boolean isClusterWide() {
        return descriptor().feature().isEmpty();
    }

    /// Returns whether a resource is among those that a project uses.
    default boolean serves(Subject subject, String project, ClusterDefinitions definitions) {
        return isClusterWide()
                || subject.project().equals(definitions.home(project, descriptor().feature()));
    }

    default Optional<T> find(Subject subject, ClusterImage image) {
        return in(image).stream().filter(one -> subject(one).equals(subject)).findFirst();
    }

    /// Reads the writable part.
    default Versioned<U> read(ServerApi server, S subject) {
        var present = get(server, subject);
        return new Versioned<>(writable(present.value()), present.etag());
    }
}
