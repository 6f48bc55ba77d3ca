package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberRole;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.StartForecast;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Projects the cluster after an evacuation or a restore, so that the next member of the same plan
/// is forecast with the instances, the room and the votes that it will find.
public final class MaintenanceProjection {
    private final ClusterImage image;
    private final StartForecast starts;
    private final Map<InstanceKey, Instance> changed = new HashMap<>();

    /// The moves of the earlier members, whose volumes the pools do not list yet.
    private record EarlierMoves(List<PlannedMove> moves) {}

    private MaintenanceProjection(ClusterImage image) {
        this.image = image;
        starts = new StartForecast(image);
    }

    /// Returns the image once a forecast has come true. An instance with several possible targets
    /// is on the first, and one with an unpredictable target stays where it is.
    public static ClusterImage after(ClusterImage image, MaintenanceForecast forecast) {
        var projection = new MaintenanceProjection(image);
        switch (forecast) {
            case EvacuationForecast evacuation -> projection.evacuate(evacuation);
            case RestoreForecast restore -> projection.restore(restore);
        }
        var draft = new ClusterImageDraft(image);
        draft.instances(
                image.instances().stream()
                        .map(found -> projection.changed.getOrDefault(InstanceKey.of(found), found))
                        .toList());
        draft.members(
                image.members().stream()
                        .map(member -> projection.member(member, forecast))
                        .toList());
        draft.observe(
                new EarlierMoves(
                        Stream.concat(earlierMoves(image), forecast.moves().stream()).toList()));
        return draft.image();
    }

    /// Returns the members to which earlier moves take a namesake of one of the volumes.
    static List<String> receivers(ClusterImage image, Collection<AttachedVolume> volumes) {
        return earlierMoves(image)
                .filter(move -> !Collections.disjoint(move.attached(), volumes))
                .map(PlannedMove::to)
                .toList();
    }

    private static Stream<PlannedMove> earlierMoves(ClusterImage image) {
        return image.observations().get(EarlierMoves.class).stream()
                .flatMap(earlier -> earlier.moves().stream());
    }

    private void evacuate(EvacuationForecast forecast) {
        forecast.moves().forEach(starts::add);
        for (var planned : forecast.instances()) {
            var targets = planned.destination().targets().stream().limit(1).toList();
            if (forecast.move(planned.key()).isEmpty()) {
                var instance = image.instance(planned.key()).orElseThrow();
                starts.add(instance, targets, ArrivalMode.of(planned.meanwhile()));
            }
            var member = targets.isEmpty() ? forecast.member() : targets.getFirst();
            place(planned.key(), member, planned.meanwhile());
        }
    }

    private void restore(RestoreForecast forecast) {
        var member = forecast.member();
        forecast.starting().forEach(key -> place(key, member, UserImpact.STARTS_THERE));
        forecast.returning().forEach(back -> place(back.key(), member, back.meanwhile()));
    }

    private void place(InstanceKey key, String member, UserImpact impact) {
        var instance = image.instance(key).orElseThrow();
        int status =
                switch (impact) {
                    case STAYS_UP, RESTARTS, LEFT_RUNNING, NOT_PREDICTABLE, WAS_STOPPED ->
                            instance.statusCode();
                    case STARTS_THERE -> StatusCode.RUNNING;
                    case STOPPED_UNTIL_RESTORE, STOPPED_BY_FAILURE, DELETED -> StatusCode.STOPPED;
                };
        changed.put(
                key,
                new Instance(
                        instance.name(),
                        instance.project(),
                        instance.type(),
                        instance.status(),
                        status,
                        member,
                        instance.architecture(),
                        instance.description(),
                        instance.ephemeral(),
                        instance.stateful(),
                        instance.profiles(),
                        instance.config(),
                        instance.devices(),
                        instance.expandedConfig(),
                        instance.expandedDevices(),
                        instance.createdAt(),
                        instance.lastUsedAt(),
                        instance.state(),
                        instance.snapshots()));
    }

    private MemberImage member(MemberImage before, MaintenanceForecast forecast) {
        var member = before.member();
        var reached = forecast instanceof EvacuationForecast ? "Evacuated" : "Online";
        return new MemberImage(
                new ClusterMember(
                        member.serverName(),
                        member.url(),
                        member.database(),
                        before.name().equals(forecast.member()) ? reached : member.status(),
                        member.message(),
                        member.architecture(),
                        forecast instanceof EvacuationForecast evacuation
                                ? roles(member, evacuation)
                                : member.roles(),
                        member.failureDomain(),
                        member.description(),
                        member.config(),
                        member.groups()),
                before.load().map(load -> starts.afterArrivals(before.name(), load)),
                before.loadHistory(),
                before.silentSince(),
                before.reachability(),
                before.otherLeader());
    }

    /// Returns a member's roles afterwards. A server that takes the vote of an evacuated member
    /// gives it to a successor; without one, the leadership passes to another voter.
    private List<String> roles(ClusterMember member, EvacuationForecast forecast) {
        var votes =
                image.member(forecast.member()).stream()
                        .flatMap(leaving -> leaving.member().roles().stream())
                        .filter(MemberRole::votes)
                        .toList();
        var heir = forecast.quorum().promoted().or(() -> otherVoter(forecast.member()));
        var roles = new LinkedHashSet<>(member.roles());
        if (ServerRules.of(image.server()).guardsVoters() && heir.isPresent()) {
            if (member.serverName().equals(forecast.member())) {
                votes.forEach(roles::remove);
            } else if (member.serverName().equals(heir.get()) && !votes.isEmpty()) {
                roles.remove(MemberRole.STANDBY);
                roles.addAll(votes);
            }
        }
        return List.copyOf(roles);
    }

    private Optional<String> otherVoter(String member) {
        return image.voters().stream()
                .filter(MemberImage::answers)
                .map(MemberImage::name)
                .filter(name -> !name.equals(member))
                .findFirst();
    }
}
