package dev.pileus.model.cluster.ties;

import dev.pileus.api.Instance;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterImage;
import java.util.function.Predicate;

/// Tells which instances outlive their member.
public final class RootDisks {
    private RootDisks() {}

    /// Returns a test for whether an instance's root disk is on shared storage.
    public static Predicate<Instance> shared(ClusterImage image) {
        var pools =
                image.definitions().pools().stream()
                        .filter(image.capabilities().storage()::isShared)
                        .map(StoragePool::name)
                        .toList();
        return instance -> !pools.isEmpty() && pools.contains(pool(instance));
    }

    /// Returns the pool of an instance's root disk; empty if it has none.
    public static String pool(Instance instance) {
        return instance.expandedDevices().values().stream()
                .filter(disk -> "/".equals(disk.get("path")))
                .map(root -> root.getOrDefault("pool", ""))
                .findFirst()
                .orElse("");
    }
}
