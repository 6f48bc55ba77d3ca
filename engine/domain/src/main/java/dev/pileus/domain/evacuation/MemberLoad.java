package dev.pileus.domain.evacuation;

import dev.pileus.api.HostResources;

/// The load of a member's host, as rebalancing compares it.
///
/// @param memoryUsed in bytes
/// @param busyCpus the load average of the last minute
public record MemberLoad(long memoryUsed, long memoryTotal, double busyCpus, int cpus) {
    /// The smallest difference between two members' load scores, in percentage points, that
    /// justifies restarting an instance. Without it, 3 % against 2 % would exceed the default
    /// threshold.
    private static final double LEAST_GAP = 10;

    /// The minimum, in percentage points, by which moving an instance must lower the load score of
    /// its source member.
    private static final double LEAST_RELIEF = 1;

    public static MemberLoad of(HostResources host) {
        return new MemberLoad(
                host.memory().used(),
                host.memory().total(),
                host.load().average1Min(),
                host.cpu().total());
    }

    /// Returns whether the host reported its hardware, without which there is no score.
    boolean known() {
        return memoryTotal > 0 && cpus > 0;
    }

    /// Returns the mean of the used memory and the load per processor, in percent.
    double score() {
        return 50 * ((double) memoryUsed / memoryTotal + busyCpus / cpus);
    }

    /// Returns whether the other member's score is lower by at least `threshold` percent.
    boolean exceeds(MemberLoad other, int threshold) {
        var gap = score() - other.score();
        return gap >= LEAST_GAP && gap * 100 >= score() * threshold;
    }

    /// Returns whether moving an instance to the target evens out the load: the scores differ by
    /// the threshold, the move noticeably lowers this member's score, the instance's memory fits on
    /// the target, and the target does not become the busier of the two.
    boolean gainsByMoving(Usage instance, MemberLoad target, int threshold) {
        var relieved = minus(instance);
        var burdened = target.plus(instance);
        return exceeds(target, threshold)
                && score() - relieved.score() >= LEAST_RELIEF
                && burdened.memoryUsed <= burdened.memoryTotal
                && burdened.score() <= relieved.score();
    }

    MemberLoad plus(Usage instance) {
        return new MemberLoad(
                memoryUsed + instance.memory(), memoryTotal, busyCpus + instance.cpus(), cpus);
    }

    MemberLoad minus(Usage instance) {
        return new MemberLoad(
                Math.max(0, memoryUsed - instance.memory()),
                memoryTotal,
                Math.max(0, busyCpus - instance.cpus()),
                cpus);
    }

    /// The memory and CPU use of one instance.
    ///
    /// @param memory in bytes
    /// @param cpus the number of processors that it keeps busy
    record Usage(long memory, double cpus) {}
}
