package dev.pileus.domain.storage;

/// What the pools of a storage driver can do beyond holding custom volumes.
public enum PoolFeature {
    /// The pool holds the root disks of instances.
    INSTANCES,
    /// All members see the same volumes.
    SHARED,
    /// Several members may have a volume of this shared pool mounted at once.
    MULTI_MOUNT,
    /// Snapshots are atomic, and they and clones take no time or space at first.
    COPY_ON_WRITE,
    /// A volume can be limited to a size.
    QUOTAS
}
