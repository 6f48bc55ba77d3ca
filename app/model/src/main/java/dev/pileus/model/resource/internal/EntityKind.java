package dev.pileus.model.resource.internal;

import dev.pileus.model.store.ClusterDefinitions;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import java.util.List;

/// A kind whose list is a component of [ClusterDefinitions]. That record is closed, so any further
/// kind is a [CollectionKind].
public interface EntityKind<S extends Entity, T, U extends Record> extends ResourceKind<S, T, U> {
    List<T> in(ClusterDefinitions definitions);

    @Override
    default List<T> in(ClusterImage image) {
        return in(image.definitions());
    }
}
