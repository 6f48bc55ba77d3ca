package dev.pileus.model.balance.moves;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.HeldMemory;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.forecast.start.MemoryEstimate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tells which instances Balance may move, between which members, and with how much memory. Not
/// thread-safe.
public final class MoveTerms {
    private final ClusterImage image;
    private final InstancePrediction prediction;
    private final EligibleMembers eligible;
    private final MemoryEstimate memory;
    private final OwnWork work;

    /// The part of the estimates that a member's memory in use can account for, at most 1.
    private final Map<String, Double> scales = new HashMap<>();

    /// What instances are known to hold, together no more than their member has in use.
    private final Map<InstanceKey, Long> holdings = new HashMap<>();

    public MoveTerms(ClusterImage image) {
        this.image = image;
        var residents = image.instancesByMember();
        prediction = new InstancePrediction(image);
        eligible = new EligibleMembers(image);
        memory = new MemoryEstimate(image, residents);
        work = OwnWork.of(image);
        residents.forEach((member, all) -> {
            double needed = all.stream().mapToLong(this::needed).sum();

            long used = memory.of(member).map(MemberMemory::used).orElse(0L);
            scales.put(member, needed > used ? used / needed : 1);
            addHoldings(HeldMemory.on(image, member, all), used);
        });
    }

    /// Returns whether instances may leave and reach a member.
    public boolean isUsable(String member) {
        return image.member(member)
                        .filter(one -> one.answers() && !one.condition().inMaintenance())
                        .filter(one -> !UpgradeWait.isWaiting(one.member()))
                        .isPresent()
                && memory.free(member).isPresent()
                && work.refusal(member).isEmpty();
    }

    /// Returns whether an instance has to stay. One on a member that the scheduler would not choose
    /// for it was put there on purpose.
    public boolean isPinned(Instance instance) {
        boolean gathers =
                PlacementGroups.Name.of(instance)
                        .filter(name ->
                                PlacementGroups.rule(image, name)
                                        .filter(PlacementGroups.Rule::spreads)
                                        .isEmpty())
                        .isPresent();
        return gathers
                || !(instance.isRunning() || instance.statusCode() == StatusCode.STOPPED)
                || instance.ephemeral()
                || !Origins.of(instance).isEmpty()
                || !isUsable(instance.location())
                || !isEvacuated(instance)
                || prediction.hasLocalDevices(instance)
                || !targets(instance).contains(instance.location());
    }

    /// Returns whether an evacuation moves an instance rather than stopping it.
    public boolean isEvacuated(Instance instance) {
        return prediction.hindrance(instance).isEmpty();
    }

    /// Returns the eligible members; the same object for instances with the same needs.
    public Set<String> targets(Instance instance) {
        return eligible.of(instance);
    }

    public boolean restarts(Instance instance) {
        return instance.isUp()
                && (!instance.isVirtualMachine()
                        || !Flags.isOn(instance.setting("migration.stateful"))
                        || image.capabilities().instances().needsRestartToMigrateLive(instance));
    }

    /// Returns a member's memory; empty if it is unknown.
    public Optional<MemberMemory> memory(String member) {
        return memory.of(member);
    }

    /// Returns whether it is unknown what an instance holds. A container's limit does not tell.
    public boolean isGuessed(Instance instance) {
        return HeldMemory.of(image, instance).isEmpty();
    }

    /// Returns the bytes that a move is known to free; 0 for an instance that was not measured.
    public long held(Instance instance) {
        return holdings.getOrDefault(InstanceKey.of(instance), 0L);
    }

    private void addHoldings(Map<InstanceKey, Long> ofMember, long used) {
        double sum = ofMember.values().stream().mapToLong(Long::longValue).sum();
        double scale = sum > used ? used / sum : 1;
        ofMember.forEach((instance, bytes) -> holdings.put(instance, (long) (bytes * scale)));
    }

    /// Returns the bytes that a target must have free.
    public long needed(Instance instance) {
        long held = HeldMemory.of(image, instance).orElse(0);
        return instance.isUp() ? Math.max(memory.needed(instance), held) : 0;
    }

    /// Returns the room that a move is planned with: what the instance needs, but together with the
    /// other instances no more than its member has in use.
    public long bytes(Instance instance) {
        return (long) (needed(instance) * scales.getOrDefault(instance.location(), 1.0));
    }
}
