package dev.pileus.model.resources;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.live.ClientSource;
import java.util.List;
import java.util.function.Function;

/// A kind whose list is a component of [ClusterDefinitions]. That record is closed, so any further
/// kind is a [CollectionKind].
public abstract class EntityKind<S extends Entity, T, U extends Record>
        implements ResourceKind<S, T, U> {
    private final Descriptor<S, U> descriptor;
    private final Class<T> type;
    private final Function<T, U> writable;
    private final Function<ClusterDefinitions, List<T>> cached;
    private final Function<ClientSource, List<T>> listed;

    EntityKind(
            Descriptor<S, U> descriptor,
            Class<T> type,
            Function<T, U> writable,
            Function<ClusterDefinitions, List<T>> cached,
            Function<ClientSource, List<T>> listed) {
        this.descriptor = descriptor;
        this.type = type;
        this.writable = writable;
        this.cached = cached;
        this.listed = listed;
    }

    @Override
    public Descriptor<S, U> descriptor() {
        return descriptor;
    }

    @Override
    public Class<T> type() {
        return type;
    }

    @Override
    public U writable(T resource) {
        return writable.apply(resource);
    }

    public List<T> in(ClusterDefinitions definitions) {
        return cached.apply(definitions);
    }

    @Override
    public List<T> in(ClusterImage image) {
        return in(image.definitions());
    }

    @Override
    public List<T> list(ServerApi server) {
        return listed.apply(new ClientSource(server));
    }
}
