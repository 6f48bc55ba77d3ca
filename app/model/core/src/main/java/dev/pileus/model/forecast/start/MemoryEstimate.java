package dev.pileus.model.forecast.start;

import static dev.pileus.model.cluster.state.InstanceMemory.limit;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.cluster.state.MemoryReading.Source;
import dev.pileus.model.forecast.placement.InstancePrediction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Estimates the memory that members have free, and that instances need on another member, in
/// bytes. Not thread-safe.
public final class MemoryEstimate {
    /// The text key of the reason that memory is short unless a cache shrinks.
    public static final String SHORT_OR_CACHED = "health.room.cache";

    private final ClusterImage image;
    private final Map<String, List<Instance>> residents;
    private final Map<String, Shares> shares = new HashMap<>();
    private final Map<String, Optional<MemberMemory>> figures = new HashMap<>();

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
        return of(member).stream().mapToLong(MemberMemory::free).findFirst();
    }

    /// Returns whether any member reports its load, with or without its memory.
    boolean isReported() {
        return image.members().stream().anyMatch(member -> member.load().isPresent());
    }

    /// Returns whether [#needed] is a mere share of the member's memory in use, since the instance
    /// runs with neither a limit nor a measurement. The instance may use nothing, or all of it.
    public boolean isGuessed(Instance instance) {
        return instance.isUp()
                && MeasuredUsage.of(image, instance).memory() == 0
                && limit(instance).isEmpty();
    }

    /// Returns whether [#needed] may include some of the cache that its member counts as used.
    public boolean mayIncludeCache(Instance instance) {
        boolean pageCache =
                of(instance.location())
                        .filter(figure -> figure.source() == Source.STATE)
                        .isPresent();
        return !instance.isVirtualMachine()
                && (pageCache || MeasuredUsage.of(image, instance).memory() == 0);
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
                    measured, of(instance.location()).map(MemberMemory::used).orElse(measured));
        }
        if (limit.isPresent() && of(instance.location()).isEmpty()) {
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
        long used = of(member).map(MemberMemory::used).orElse(0L);
        long unlimited = sharing.stream().filter(one -> limit(one).isEmpty()).count();
        long limits = sharing.stream().mapToLong(one -> limit(one).orElse(0)).sum();
        return new Shares(
                limits > used ? (double) used / limits : 1,
                Math.max(
                        (used - limits) / Math.max(1, unlimited),
                        used / Math.max(1, sharing.size())));
    }

    /// Returns a member's memory; empty if it does not report it.
    public Optional<MemberMemory> of(String member) {
        return figures.computeIfAbsent(
                member,
                _ -> MemberMemory.of(image, member, residents.getOrDefault(member, List.of())));
    }
}
