package dev.pileus.model.plan;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/// What goes when members fail at the same moment: one, or a whole failure domain.
///
/// @param votes how many of those that vote are among them
/// @param before the database's condition now
/// @param after the same before anybody takes their place
/// @param instances those that stop
/// @param stopped how many lie there that do not run
/// @param shared how many of all these lie on storage that other members reach, too
/// @param images those that lie nowhere else, as far as the server tells
/// @param imagesKnown whether it tells
/// @param healing seconds after which the cluster starts elsewhere what lies on shared storage; 0:
///   it does not
public record FailureImpact(
        int votes,
        Quorum before,
        Quorum after,
        List<InstanceKey> instances,
        int stopped,
        int shared,
        List<Image> images,
        boolean imagesKnown,
        int healing) {
    private static final String HEALING = "cluster.healing_threshold";

    public FailureImpact {
        instances = List.copyOf(instances);
        images = List.copyOf(images);
    }

    /// Foresees it.
    public static FailureImpact of(ClusterImage image, Collection<String> failing) {
        var members = new HashSet<>(failing);
        int votes =
                (int)
                        image.members().stream()
                                .filter(member -> members.contains(member.name()))
                                .filter(member -> member.member().isVoter())
                                .filter(member -> member.condition() != MemberStatus.OFFLINE)
                                .count();
        var before = Quorum.of(image);
        var there =
                image.instances().stream()
                        .filter(instance -> members.contains(instance.location()))
                        .toList();
        var up = there.stream().filter(Instance::isUp).map(InstanceKey::of).toList();
        return new FailureImpact(
                votes,
                before,
                Quorum.counted(before.online() - votes, before.voters()),
                up,
                there.size() - up.size(),
                countShared(there, image),
                image.definitions().images().stream()
                        .filter(one -> isOnlyOn(members, image.definitions().holders(one)))
                        .toList(),
                image.definitions().tellsHolders(),
                healing(image));
    }

    private static int countShared(List<Instance> instances, ClusterImage image) {
        var shared =
                image.definitions().pools().stream()
                        .filter(pool -> pool.isShared())
                        .map(pool -> pool.name())
                        .toList();
        if (shared.isEmpty()) {
            return 0;
        }
        return (int)
                instances.stream()
                        .flatMap(instance -> instance.expandedDevices().values().stream())
                        .filter(device -> "/".equals(device.get("path")))
                        .filter(root -> shared.contains(root.getOrDefault("pool", "")))
                        .count();
    }

    /// How many instances lie there.
    public int all() {
        return instances.size() + stopped;
    }

    private static boolean isOnlyOn(Collection<String> members, Collection<String> holders) {
        return !holders.isEmpty() && members.containsAll(holders);
    }

    private static int healing(ClusterImage image) {
        try {
            return Integer.parseInt(image.server().config().getOrDefault(HEALING, "0"));
        } catch (NumberFormatException notSet) {
            return 0;
        }
    }

    /// Whether nothing could be changed any more.
    public boolean stopsDatabase() {
        return before.holds() && !after.holds();
    }
}
