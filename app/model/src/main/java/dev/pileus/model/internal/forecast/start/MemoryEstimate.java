package dev.pileus.model.internal.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.base.internal.Sizes;
import dev.pileus.model.internal.state.MeasuredUsage;
import dev.pileus.model.plan.InstancePrediction;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.MemberImage.MemberLoad;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Estimates the memory that members have free, and that instances need on another member, in
/// bytes. Not thread-safe.
public final class MemoryEstimate {
    private static final long MACHINE_DEFAULT = 1L << 30;

    /// Caps a limit, so that sums of limits cannot overflow.
    private static final long LARGEST = 1L << 48;

    private final ClusterImage image;
    private final Map<String, List<Instance>> residents;
    private final Map<String, Shares> shares = new HashMap<>();

    /// How the memory in use on a member is divided among its containers.
    ///
    /// @param scale the part of its limit that a container uses
    /// @param unlimited the bytes of a container without a limit
    private record Shares(double scale, long unlimited) {}

    /// Creates an estimate.
    ///
    /// @param residents the image's instances by member
    public MemoryEstimate(ClusterImage image, Map<String, List<Instance>> residents) {
        this.image = image;
        this.residents = residents;
    }

    /// Returns the free memory of a member; empty if it does not report it.
    public OptionalLong free(String member) {
        return load(member).stream()
                .mapToLong(one -> Math.max(0, one.memoryTotal() - one.memoryUsed()))
                .findFirst();
    }

    /// Returns whether any member reports its memory.
    boolean isReported() {
        return image.members().stream().anyMatch(one -> load(one.name()).isPresent());
    }

    /// Returns whether [#needed] is a mere share of the member's memory in use, since the instance
    /// runs with neither a limit nor a measurement. The instance may use nothing, or all of it.
    public boolean isGuessed(Instance instance) {
        return instance.isUp()
                && MeasuredUsage.of(image, instance).memory() == 0
                && limit(instance).isEmpty();
    }

    /// Returns the full limit for a virtual machine. A running container needs what it was measured
    /// to use, or else a share of the memory in use on its member. Nothing tells what a stopped one
    /// will use, so it counts as 0.
    public long needed(Instance instance) {
        var limit = limit(instance);
        if (instance.isVirtualMachine() && limit.isPresent()) {
            return limit.getAsLong();
        }
        if (!instance.isUp()) {
            return 0;
        }
        long measured = MeasuredUsage.of(image, instance).memory();
        if (measured > 0) {
            // The figure of an instance includes its page cache, that of a member does not.
            return Math.min(
                    measured,
                    load(instance.location()).map(MemberLoad::memoryUsed).orElse(measured));
        }
        if (limit.isPresent() && load(instance.location()).isEmpty()) {
            return limit.getAsLong();
        }
        var share = shares.computeIfAbsent(instance.location(), this::shares);
        return limit.isPresent() ? (long) (limit.getAsLong() * share.scale()) : share.unlimited();
    }

    /// Divides all memory in use among the running instances that can move. Those without a limit
    /// split what the limits leave; since a limit may be far from reached, each gets at least the
    /// average.
    private Shares shares(String member) {
        var prediction = new InstancePrediction(image);
        var running =
                residents.getOrDefault(member, List.of()).stream().filter(Instance::isUp).toList();
        var moving = running.stream().filter(one -> prediction.hindrance(one).isEmpty()).toList();
        var sharing = moving.isEmpty() ? running : moving;
        long used = load(member).map(MemberLoad::memoryUsed).orElse(0L);
        long unlimited = sharing.stream().filter(one -> limit(one).isEmpty()).count();
        long limits = sharing.stream().mapToLong(one -> limit(one).orElse(0)).sum();
        return new Shares(
                limits > used ? (double) used / limits : 1,
                Math.max(
                        (used - limits) / Math.max(1, unlimited),
                        used / Math.max(1, sharing.size())));
    }

    private Optional<MemberLoad> load(String member) {
        return image.member(member)
                .flatMap(MemberImage::load)
                .filter(load -> load.memoryTotal() > 0);
    }

    /// Returns `limits.memory` in bytes, or 1 GiB for a virtual machine without it; empty for a
    /// container without it, or if it is a percentage.
    public static OptionalLong limit(Instance instance) {
        var text = instance.setting("limits.memory");
        if (text.isEmpty()) {
            return instance.isVirtualMachine()
                    ? OptionalLong.of(MACHINE_DEFAULT)
                    : OptionalLong.empty();
        }
        return Sizes.parse(text).stream().map(bytes -> Math.min(bytes, LARGEST)).findFirst();
    }
}
