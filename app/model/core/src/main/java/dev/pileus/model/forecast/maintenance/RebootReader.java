package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.state.MemberOperations;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.Quorum.QuorumForecast.Leadership;
import dev.pileus.model.forecast.QuorumReader;
import dev.pileus.model.forecast.ServiceDoubts;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Aspect;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.hosts.services.HostServices;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whether a member's host may be rebooted.
final class RebootReader {
    private final ClusterImage image;
    private final String name;
    private final QuorumForecast quorum;
    private final Set<StartRisk> named = new LinkedHashSet<>();
    private Optional<EvacuationForecast> evacuation = Optional.empty();

    private RebootReader(ClusterImage image, String name, QuorumForecast quorum) {
        this.image = image;
        this.name = name;
        this.quorum = quorum;
    }

    /// Assesses a reboot without assuming that the member hands over its voter role: a reboot needs
    /// no evacuation, and a shutdown hands over only if there are several voters and it has the
    /// time.
    static MemberVerdict read(ClusterImage image, String name) {
        var reader = new RebootReader(image, name, QuorumReader.forecast(image, name, false));
        var member = image.member(name).filter(one -> !one.isSilent());
        var doubts =
                image.member(name).map(HeartbeatStall::covers).orElse(true)
                        ? Doubt.aboutMemberList(image)
                        : List.<Doubt>of();
        var absent =
                doubts.isEmpty()
                        ? Aspect.of(Answer.NO, new Ground.MemberOffline())
                        : unknown(doubts);
        var unread = new ArrayList<>(ServiceDoubts.unread(image));
        // The profiles hold the records of other consoles' work.
        Doubt.about(image, Part.PROFILES).ifPresent(unread::add);
        var instances = member.map(reader::instances).orElse(absent);
        return new MemberVerdict(
                name,
                reader.quorum,
                member.map(reader::database).orElse(absent),
                instances,
                OwnWork.of(image).headline(),
                reader.rivals(),
                HostServices.forReboot(image, List.of(name)),
                member.isPresent() ? unread : List.of(),
                List.copyOf(reader.named),
                reader.evacuation);
    }

    private static Aspect unknown(List<Doubt> doubts) {
        return Aspect.of(
                Answer.UNKNOWN,
                doubts.isEmpty() ? new Ground.QuorumUnknown() : new Ground.Uncertain(doubts));
    }

    private Aspect database(MemberImage member) {
        boolean alone = image.members().size() == 1;
        var down = QuorumReader.without(image, Set.of(name));
        if (!alone && down.state() == Quorum.State.LOST) {
            return Aspect.of(Answer.NO, new Ground.QuorumWouldBeLost());
        }
        // Doubts about single voters do not matter while the quorum is known to hold.
        boolean holds = alone || down.holds();
        var doubts =
                Stream.concat(
                                Doubt.about(member).stream(),
                                (holds ? Doubt.aboutMemberList(image) : Doubt.aboutQuorum(image))
                                        .stream())
                        .distinct()
                        .toList();
        if (!holds || !doubts.isEmpty()) {
            return unknown(doubts);
        }
        return alone
                ? Aspect.of(Answer.NOW, new Ground.OnlyMember())
                : new Aspect(Answer.NOW, sideEffects(down));
    }

    /// Returns the other members in maintenance that still run, if the database or a service is not
    /// known to work without all of them and this one.
    private List<String> rivals() {
        var others =
                image.members().stream()
                        .filter(one -> one.condition().inMaintenance() && !one.isSilent())
                        .map(MemberImage::name)
                        .filter(one -> !one.equals(name))
                        .toList();
        var all = new HashSet<>(others);
        all.add(name);
        return others.isEmpty()
                        || (QuorumReader.without(image, all).holds()
                                && HostServices.objections(image, all).isEmpty())
                ? List.of()
                : others;
    }

    private Aspect instances(MemberImage member) {
        boolean underway = Underway.on(image, member);
        var doubts =
                Stream.of(
                                Doubt.about(member).stream(),
                                Doubt.aboutMemberList(image).stream(),
                                Doubt.aboutInstances(
                                        image, underway ? List.of() : image.instancesOn(name))
                                        .stream(),
                                Doubt.about(image, Part.OPERATIONS).stream())
                        .flatMap(each -> each)
                        .distinct()
                        .toList();
        if (!doubts.isEmpty()) {
            return unknown(doubts);
        }
        if (underway) {
            return Aspect.of(Answer.WAIT, new Ground.Underway());
        }
        var grounds = new ArrayList<Ground>();
        WorkRecords.in(image).stream()
                .filter(work -> work.claim().involves(name))
                .forEach(work -> grounds.add(new Ground.Claimed(work)));
        MoveMark.all(image.instancesOn(name)).stream()
                .filter(mark -> !mark.isAbandoned(image.takenAt()))
                .forEach(mark -> grounds.add(new Ground.Moving(mark)));
        MemberOperations.unfinished(image, name)
                .forEach(one -> grounds.add(new Ground.RunningOperation(one.description())));
        return new Aspect(grounds.isEmpty() ? evacuation(grounds) : Answer.WAIT, grounds);
    }

    private List<Ground> sideEffects(Quorum down) {
        var grounds = new ArrayList<Ground>();
        if (quorum.leadership() == Leadership.STAYS_HERE) {
            grounds.add(new Ground.LeadershipMoves());
        }
        if (down.state() == Quorum.State.NONE_TO_SPARE) {
            grounds.add(new Ground.NoVoterToSpare());
        }
        return grounds;
    }

    private Answer evacuation(List<Ground> grounds) {
        int running = (int) image.instancesOn(name).stream().filter(Instance::isUp).count();
        if (running == 0) {
            return Answer.NOW;
        }
        grounds.add(new Ground.RunningInstances(running));
        var forecast = EvacuationForecast.of(image, name, EvacuationMode.AUTOMATIC);

        if (!forecast.canRun()) {
            grounds.add(new Ground.CannotBeEvacuated(forecast.obstacles()));
            return Answer.NO;
        }
        evacuation = Optional.of(forecast);
        var risks = forecast.failuresWithReturn(image);
        var services =
                ReplicaStops.of(image, forecast, List.of()).stream()
                        .filter(ReplicaStops::stopsAll)
                        .map(one -> one.risk(name))
                        .toList();
        // An outage of a published service is named, and does not change the answer.
        Stream.of(services, risks, forecast.outages()).forEach(named::addAll);
        var staying = which(forecast, UserImpact.LEFT_RUNNING);
        var failing = which(forecast, UserImpact.STOPPED_BY_FAILURE);
        staying.addAll(failing);
        forecast.instances().stream()
                .filter(one -> one.destination() instanceof Destination.ScriptletFails)
                .map(InstanceForecast::key)
                .filter(key -> !staying.contains(key))
                .forEach(staying::add);
        if (!staying.isEmpty()) {
            grounds.add(new Ground.EvacuationFails(staying));
            return Answer.NO;
        }

        if (!services.isEmpty() || risks.stream().anyMatch(StartRisk::isCertain)) {
            return Answer.NO;
        }
        var grouped = new Destination.NotPredictable(Destination.Cause.PLACEMENT_GROUP);
        var unplaced =
                forecast.instances().stream()
                        .filter(one -> one.destination().equals(grouped))
                        .map(InstanceForecast::key)
                        .toList();
        if (!unplaced.isEmpty()) {
            var cause =
                    new StartRisk.Cause(
                            StartRisk.Likelihood.POSSIBLE,
                            StartRisk.Stage.COPY,
                            Hazard.PLACEMENT_GROUP,
                            List.of(""));
            var others = image.memberNames().stream().filter(one -> !one.equals(name)).toList();
            named.add(new StartRisk(cause, unplaced, others));
        }
        // Only its warnings tell that a target has lost a pool or a network.
        var unwarned = Doubt.about(image, Part.WARNINGS);
        unwarned.ifPresent(doubt -> grounds.add(new Ground.Uncertain(List.of(doubt))));
        return risks.isEmpty() && unplaced.isEmpty() && unwarned.isEmpty()
                ? Answer.AFTER_EVACUATION
                : Answer.UNKNOWN;
    }

    private static List<InstanceKey> which(EvacuationForecast forecast, UserImpact meanwhile) {
        var which = new ArrayList<InstanceKey>();
        forecast.instances().stream()
                .filter(one -> one.meanwhile() == meanwhile)
                .map(InstanceForecast::key)
                .forEach(which::add);
        return which;
    }
}
