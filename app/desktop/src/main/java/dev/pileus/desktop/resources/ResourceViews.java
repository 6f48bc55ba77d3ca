package dev.pileus.desktop.resources;

import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.ResourceKinds;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/// The registry of the views of resources. Those in other packages are services.
public final class ResourceViews {
    public static final List<ResourceView<?>> ALL =
            Stream.concat(
                            Stream.of(
                                    new StoragePoolResourceView(),
                                    new NetworkResourceView(),
                                    new ImageResourceView(),
                                    new ProfileResourceView(),
                                    new ProjectResourceView()),
                            ServiceLoader.load(ResourceView.class).stream()
                                    .<ResourceView<?>>map(ServiceLoader.Provider::get))
                    .toList();

    private ResourceViews() {}

    /// Returns the view of an entity's kind; empty if none is registered for it.
    public static Optional<ResourceView<?>> of(Subject entity) {
        return ResourceKinds.of(entity)
                .flatMap(kind -> ALL.stream().filter(view -> view.kind().equals(kind)).findFirst());
    }
}
