package dev.pileus.model.resources;

import dev.pileus.api.Json;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.Doubt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/// A kind that the API offers as a conventional collection. An implementation is an empty record,
/// registered as a service. One that is nested under a parent overrides [#path], [#list] and
/// [#command].
public interface CollectionKind<S extends Subject, T, U extends Record>
        extends SharedKind<S, T, U> {
    /// Returns the API extension that introduced the collection. A kind asks for those of its later
    /// fields itself, with `Capabilities.hasCollection`.
    String extension();

    @Override
    default boolean isSupported(ClusterImage image) {
        return image.capabilities().hasCollection(extension());
    }

    @Override
    default List<T> in(ClusterImage image) {
        return ResourceLists.of(image, this).resources().stream().map(type()::cast).toList();
    }

    @Override
    default Optional<Doubt> doubt(ClusterImage image) {
        return image.isRead() && !isSupported(image)
                ? Optional.empty()
                : ResourceLists.of(image, this).doubt();
    }

    @Override
    default List<T> list(ServerApi server) {
        var path = List.of(descriptor().collection());
        return isClusterWide()
                ? server.collections().list(path, "", type())
                : server.collections()
                        .listByProject(path, descriptor().feature(), type(), this::subject);
    }

    /// Reads the resources of all projects. A nested kind takes their parents from the image.
    default List<T> list(ServerApi server, ClusterImage image) {
        return list(server);
    }

    /// Reads what [#review] can use beyond the image, as one of its observations; blocks.
    default Optional<Record> inspect(ServerApi server, Subject subject, ClusterImage image) {
        return Optional.empty();
    }

    /// Returns what the edit of any other resource does to those of this kind.
    ///
    /// @param before the writable part of the edited resource
    /// @param disrupted the instances that the edit disrupts; at least one
    default List<Effect> effectsOfDisruption(
            Subject edited,
            Record before,
            Record after,
            Set<InstanceKey> disrupted,
            ClusterImage image) {
        return List.of();
    }

    default void create(ServerApi server, S subject, U content) {
        var path = path(subject);
        ObjectNode entry = Json.mapper().valueToTree(content);
        server.collections()
                .create(
                        path.subList(0, path.size() - 1),
                        subject.project(),
                        entry.put("name", path.getLast()));
    }
}
