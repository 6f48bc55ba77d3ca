package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import java.util.List;

/// Reads the origin of instances: the member that they were evacuated from.
public final class Origins {
    /// Replaces the server's key where its restore must not move the instance: that would leave a
    /// local volume behind or change files, or the project forbids the server's key.
    public static final String OWN_KEY = "user.pileus.origin";

    private Origins() {}

    /// Returns the instance's origin; empty if it was not evacuated.
    public static String of(Instance instance) {
        return instance.config()
                .getOrDefault(OWN_KEY, instance.volatileKey(Instance.EVACUATE_ORIGIN));
    }

    /// Returns whether the server's own restore brings an evacuated instance back.
    public static boolean isKnownToServer(Instance instance) {
        return !instance.volatileKey(Instance.EVACUATE_ORIGIN).isEmpty();
    }

    /// Returns whether an instance was evacuated from a member and is not back on that member.
    public static boolean isAway(Instance instance) {
        return !of(instance).isEmpty() && !of(instance).equals(instance.location());
    }

    /// Returns the instances that were evacuated from a member and are still elsewhere.
    public static List<Instance> away(List<Instance> instances, String member) {
        return instances.stream()
                .filter(instance -> of(instance).equals(member) && isAway(instance))
                .toList();
    }
}
