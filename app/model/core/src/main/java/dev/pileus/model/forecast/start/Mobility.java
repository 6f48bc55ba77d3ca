package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Answers "Can it move?" for any number of instances of one cluster state. Not thread-safe.
public final class Mobility {
    private final InstancePrediction prediction;
    private final EligibleMembers eligible;
    private final boolean membersKnown;
    private final Set<String> failing = new HashSet<>();
    private final Set<String> inService = new HashSet<>();

    /// Up to two members that would take an instance, of which one may be its own.
    private final Map<EligibleMembers.Needs, List<String>> targets = new HashMap<>();

    public Mobility(ClusterImage image) {
        prediction = new InstancePrediction(image);
        eligible = new EligibleMembers(image);
        membersKnown = !image.members().isEmpty();
        for (var member : image.members()) {
            if (member.reachability().hasFailed()) {
                failing.add(member.name());
            } else if (!member.isSilent()
                    && !member.condition().inMaintenance()
                    && !UpgradeWait.isWaiting(member.member())) {
                inService.add(member.name());
            }
        }
    }

    /// Says whether an instance can migrate or, if its member is unreachable, be recovered.
    public Phrase of(Instance instance) {
        boolean stranded = failing.contains(instance.location());
        if (stranded && !prediction.canBeRescued(instance)) {
            return Phrase.of("status.movable.silent", instance.location());
        }
        var hindrance = prediction.hindrance(instance);
        if (!stranded && hindrance.isPresent()) {
            return of(hindrance.get());
        }
        var lost = prediction.lostPool(instance);
        if (lost.isPresent()) {
            return Phrase.of("status.movable.pool", lost.get(), instance.location());
        }
        return membersKnown && !hasTarget(instance)
                ? Phrase.of("status.movable.noTarget")
                : stranded
                        ? Phrase.of("status.movable.rescue", instance.location())
                        : Phrase.of("views.movable.yes");
    }

    private boolean hasTarget(Instance instance) {
        return targets
                .computeIfAbsent(
                        eligible.needs(instance),
                        _ ->
                                eligible.of(instance).stream()
                                        .filter(inService::contains)
                                        .limit(2)
                                        .toList())
                .stream()
                .anyMatch(name -> !name.equals(instance.location()));
    }

    /// Describes what keeps an instance on its member.
    public static Phrase of(Reason reason) {
        return switch (reason) {
            case Reason.DeviceCannotMove(var device, var type, var tie) ->
                    switch (tie) {
                        case HARDWARE -> Phrase.of("plan.why.tie.hardware", device, type);
                        case HOST_PATH -> Phrase.of("plan.why.tie.hostPath", device, type);
                        case VOLUME_IN_USE -> Phrase.of("plan.why.tie.volumeInUse", device, type);
                        case LOCAL_VOLUME -> Phrase.of("plan.why.tie.localVolume", device, type);
                        case UNMANAGED_NETWORK ->
                                Phrase.of("plan.why.tie.unmanagedNetwork", device, type);
                    };
            case Reason.DiskMayMove(var device, var pool) ->
                    Phrase.of("plan.why.diskMayMove", device, pool);
            case Reason.OwnSetting(var value) -> Phrase.of("plan.why.own", value);
            default -> Phrase.of("views.movable.no");
        };
    }
}
