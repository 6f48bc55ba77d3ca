package dev.pileus.model.cluster.operations;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.operations.OperationWork.OperationProgress.Count;
import dev.pileus.model.cluster.state.Origins;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The instances affected by an evacuation or restore, as observed so far. Comparing them with a
/// later cluster state gives the progress, which servers do not report.
sealed interface Baseline {
    /// Returns a copy that also includes the instances that the evacuation or restore has to handle
    /// according to a newer cluster state, since the instance list may lag behind the start of the
    /// operation.
    Baseline seeing(ClusterImage now);

    Count compare(ClusterImage now);

    /// The instances that an evacuation is to move off a member.
    ///
    /// @param concerned all instances observed on the member
    record Evacuation(String member, Set<InstanceKey> concerned) implements Baseline {
        private static final String STOP = "stop";

        Evacuation(String member) {
            this(member, Set.of());
        }

        /// Adds the instances that were evacuated before the console first read the cluster,
        /// recognised by their evacuation origin key.
        Evacuation underway(ClusterImage now) {
            return with(keys(now, one -> comesFrom(one, member)));
        }

        @Override
        public Evacuation seeing(ClusterImage now) {
            return with(keys(now, one -> one.location().equals(member)));
        }

        @Override
        public Count compare(ClusterImage now) {
            return count(
                    concerned, keys(now, one -> one.location().equals(member) && isToBeDone(one)));
        }

        private Evacuation with(Set<InstanceKey> more) {
            return new Evacuation(member, union(concerned, more));
        }

        /// Returns whether an instance on the member still awaits evacuation. With the modes
        /// `stop`, `force-stop` and `stateful-stop` it stays there, and is done once stopped.
        private static boolean isToBeDone(Instance instance) {
            return instance.isRunning() || !instance.setting(Instance.EVACUATE).endsWith(STOP);
        }
    }

    /// The instances that a restore returns to a member or starts there.
    ///
    /// @param concerned all instances observed on other members, or on this one and stopped by the
    ///   evacuation
    record Restore(String member, Set<InstanceKey> concerned) implements Baseline {
        Restore(String member) {
            this(member, Set.of());
        }

        @Override
        public Restore seeing(ClusterImage now) {
            return new Restore(member, union(concerned, keys(now, this::isToBeDone)));
        }

        @Override
        public Count compare(ClusterImage now) {
            return count(concerned, keys(now, this::isToBeDone));
        }

        private boolean isToBeDone(Instance instance) {
            if (!instance.location().equals(member)) {
                return comesFrom(instance, member);
            }
            return !instance.isRunning()
                    && instance.volatileKey(Instance.LAST_POWER).equals("RUNNING");
        }
    }

    private static Count count(Set<InstanceKey> concerned, Set<InstanceKey> left) {
        var undone = concerned.stream().filter(left::contains).count();
        return new Count(concerned.size() - Math.toIntExact(undone), concerned.size());
    }

    private static Set<InstanceKey> union(Set<InstanceKey> some, Set<InstanceKey> more) {
        var all = new HashSet<>(some);
        all.addAll(more);
        return Set.copyOf(all);
    }

    private static boolean comesFrom(Instance instance, String member) {
        return Origins.of(instance).equals(member);
    }

    private static Set<InstanceKey> keys(ClusterImage image, Predicate<Instance> condition) {
        return image.instances().stream()
                .filter(condition)
                .map(InstanceKey::of)
                .collect(Collectors.toSet());
    }
}
