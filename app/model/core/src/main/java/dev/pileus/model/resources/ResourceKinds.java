package dev.pileus.model.resources;

import dev.pileus.model.cluster.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The registry of the kinds of resources.
public final class ResourceKinds {
    public static final ProjectKind PROJECT = new ProjectKind();
    public static final ProfileKind PROFILE = new ProfileKind();
    public static final ManagedNetworkKind NETWORK = new ManagedNetworkKind();
    public static final StoragePoolKind POOL = new StoragePoolKind();
    public static final ImageKind IMAGE = new ImageKind();

    /// Loaded as services, since their packages depend on this one.
    public static final List<CollectionKind<?, ?, ?>> COLLECTIONS =
            ServiceLoader.load(CollectionKind.class, CollectionKind.class.getClassLoader()).stream()
                    .<CollectionKind<?, ?, ?>>map(ServiceLoader.Provider::get)
                    .toList();

    public static final List<ResourceKind<?, ?, ?>> ALL =
            Stream.<ResourceKind<?, ?, ?>>concat(
                            Stream.of(PROJECT, PROFILE, NETWORK, POOL, IMAGE), COLLECTIONS.stream())
                    .toList();

    private static final Map<Class<?>, ResourceKind<?, ?, ?>> BY_SUBJECT =
            ALL.stream()
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    kind -> kind.descriptor().subject(), kind -> kind));

    private ResourceKinds() {}

    /// Returns an entity's kind; empty if none is registered for it.
    public static Optional<ResourceKind<?, ?, ?>> of(Subject entity) {
        return Optional.ofNullable(BY_SUBJECT.get(entity.getClass()));
    }

    /// Returns a subject's kind.
    ///
    /// @throws IllegalArgumentException if that is not one of the [#COLLECTIONS]
    public static CollectionKind<?, ?, ?> collectionOf(Subject subject) {
        if (BY_SUBJECT.get(subject.getClass()) instanceof CollectionKind<?, ?, ?> kind) {
            return kind;
        }
        throw new IllegalArgumentException("Not in a registered collection: " + subject);
    }

    /// Returns whether servers never delete a subject, such as the default project.
    public static boolean isPermanent(Subject subject) {
        return of(subject).filter(kind -> kind.isPermanent(subject)).isPresent();
    }
}
