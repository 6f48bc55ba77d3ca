package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.RoleForecast;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.VoterGuard;
import dev.pileus.model.forecast.placement.InstancePrediction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes a [RemovalForecast].
record RemovalForecaster(ClusterImage image, String member) {

    RemovalForecast forecast(Optional<Map<String, List<StorageVolume>>> volumes, String remote) {
        var known = image.member(member);
        boolean answers = known.filter(MemberImage::isSilent).isEmpty();
        boolean inMaintenance =
                known.filter(found -> found.condition().inMaintenance()).isPresent();
        var instances = image.instancesOn(member).stream().map(InstanceKey::of).toList();
        var evacuation =
                answers && !inMaintenance && !instances.isEmpty()
                        ? Optional.of(
                                EvacuationForecast.of(
                                        image, member, EvacuationMode.AUTOMATIC, remote))
                        : Optional.<EvacuationForecast>empty();
        var roles = new RoleForecast(image, member, ServerRules.of(image.server()));
        var obstacles = new ArrayList<>(obstacles(roles));
        if (obstacles.isEmpty()) {
            evacuation.ifPresent(forecast -> obstacles.addAll(forecast.obstacles()));
        }
        var data =
                MemberData.of(
                        image, member, volumes.map(pools -> withoutCarried(pools, evacuation)));
        var dependencies =
                answers && obstacles.isEmpty()
                        ? new RemovalConditions(image, member, volumes.orElse(Map.of())).unmet(data)
                        : List.<RemovalObstacle>of();
        return new RemovalForecast(
                member,
                answers,
                evacuation,
                evacuation.map(RemovalForecaster::staying).orElse(answers ? instances : List.of()),
                answers ? List.of() : instances,
                new InstancePrediction(image).rescuable(member),
                data,
                image.server().environment().serverName().equals(member),
                votes(roles),
                obstacles,
                dependencies);
    }

    /// Omits the volumes that the evacuation takes along with their instances.
    private Map<String, List<StorageVolume>> withoutCarried(
            Map<String, List<StorageVolume>> pools, Optional<EvacuationForecast> evacuation) {
        var carried = new HashSet<AttachedVolume>();
        evacuation.ifPresent(
                forecast -> forecast.moves().forEach(move -> carried.addAll(move.attached())));
        var others = new LinkedHashMap<>(pools);
        others.replaceAll((pool, volumes) ->
                volumes.stream()
                        .filter(volume ->
                                !volume.location().equals(member)
                                        || !carried.contains(
                                                new AttachedVolume(
                                                        pool, volume.project(), volume.name())))
                        .toList());
        return others;
    }

    private RemovalForecast.Votes votes(RoleForecast roles) {
        var now = Quorum.of(image);
        var guard = new VoterGuard(image, member);
        boolean refills =
                image.members().size() > RoleForecast.LEAST_FOR_VOTERS || now.voters() == 1;
        var successor =
                image.member(member)
                        .filter(found -> found.member().isVoter() && now.holds() && refills)
                        .flatMap(_ -> guard.successorWithoutHandover(false));
        return new RemovalForecast.Votes(
                now,
                roles.afterwards(),
                successor.map(MemberImage::name),
                successor.flatMap(guard::crowdedBy));
    }

    private static List<InstanceKey> staying(EvacuationForecast evacuation) {
        return evacuation.instances().stream()
                .filter(instance ->
                        instance.destination() instanceof Destination.StaysHere
                                || instance.destination() instanceof Destination.NoMemberFits
                                || instance.destination() instanceof Destination.ScriptletFails
                                || instance.destination() instanceof Destination.NotReached)
                .map(InstanceForecast::key)
                .toList();
    }

    private List<Obstacle> obstacles(RoleForecast roles) {
        var general = Obstacles.ofCluster(image);
        if (!general.isEmpty()) {
            return general;
        }
        var known = image.member(member);
        if (known.isEmpty()) {
            return List.of(new Obstacle.UnknownMember(member));
        }
        if (image.members().size() == 1) {
            return List.of(new Obstacle.LastMember(member));
        }
        // Blocks the removal while member, instance or pool data is incomplete, since it cannot be
        // undone.
        var doubts =
                Stream.of(
                                Doubt.aboutMemberList(image).stream(),
                                Doubt.about(known.get()).stream(),
                                Doubt.about(image, Part.INSTANCES).stream(),
                                Doubt.about(image, Part.POOLS).stream())
                        .flatMap(each -> each)
                        .distinct()
                        .toList();
        if (!doubts.isEmpty()) {
            return List.of(new Obstacle.Unknown(doubts));
        }
        // A member that is really down loses the leadership long before it counts as offline.
        if (known.get().member().isLeader() && known.get().condition() == MemberStatus.OFFLINE) {
            return List.of(
                    new Obstacle.Unknown(List.of(new Doubt.StalledHeartbeats(member, List.of()))));
        }
        return switch (roles.meanwhile().state()) {
            case LOST -> List.of(new Obstacle.VoterNeeded(Quorum.of(image)));
            case UNKNOWN -> List.of(new Obstacle.Unknown(Doubt.aboutQuorum(image)));
            case SAFE, NONE_TO_SPARE, STANDALONE -> List.of();
        };
    }
}
