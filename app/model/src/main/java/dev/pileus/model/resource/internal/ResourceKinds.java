package dev.pileus.model.resource.internal;

import dev.pileus.model.store.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The registry of the kinds of resources.
public final class ResourceKinds {
    public static final ProjectKind PROJECT = new ProjectKind();
    public static final ProfileKind PROFILE = new ProfileKind();
    public static final ManagedNetworkKind NETWORK = new ManagedNetworkKind();
    public static final StoragePoolKind POOL = new StoragePoolKind();
    public static final ImageKind IMAGE = new ImageKind();

    public static final List<ResourceKind<?, ?, ?>> ALL =
            List.of(PROJECT, PROFILE, NETWORK, POOL, IMAGE);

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
}
