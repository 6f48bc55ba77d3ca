package dev.pileus.model.plan;

import dev.pileus.api.Instance;
import dev.pileus.model.plan.Quorum.QuorumForecast;
import dev.pileus.model.plan.Quorum.QuorumForecast.Leadership;
import dev.pileus.model.plan.SafeToReboot.Answer;
import dev.pileus.model.plan.SafeToReboot.Ground;
import dev.pileus.model.plan.internal.HostService;
import dev.pileus.model.plan.internal.RollingLock;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.UnreadPart.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whether a member's host may be rebooted.
record RebootReader(ClusterImage image, String name, QuorumForecast quorum) {

    /// Assesses a reboot without assuming that the member hands over its voter role: a reboot needs
    /// no evacuation, and a shutdown hands over only if there are several voters and it has the
    /// time.
    static SafeToReboot read(ClusterImage image, String name) {
        var reader = new RebootReader(image, name, QuorumReader.forecast(image, name, false));
        var unread = image.member(name).isEmpty() ? Doubt.aboutMemberList(image) : List.<Doubt>of();
        if (!unread.isEmpty()) {
            return reader.answer(Answer.UNKNOWN, List.of(new Ground.Uncertain(unread)));
        }
        return image.member(name)
                .filter(member -> !member.isSilent())
                .map(reader::read)
                .orElseGet(() -> reader.answer(Answer.NO, List.of(new Ground.MemberOffline())));
    }

    private SafeToReboot read(MemberImage member) {
        boolean alone = image.members().size() == 1;
        var down = QuorumReader.without(image, Set.of(name));
        if (!alone && down.state() == Quorum.State.LOST) {
            return answer(Answer.NO, List.of(new Ground.QuorumWouldBeLost()));
        }
        var doubts = doubts(member, alone || down.holds());
        if (!doubts.isEmpty() || !(alone || down.holds())) {
            return answer(
                    Answer.UNKNOWN,
                    List.of(
                            doubts.isEmpty()
                                    ? new Ground.QuorumUnknown()
                                    : new Ground.Uncertain(doubts)));
        }
        var grounds =
                new ArrayList<>(
                        alone ? List.<Ground>of(new Ground.OnlyMember()) : sideEffects(down));
        if (Underway.on(image, member)) {
            grounds.add(new Ground.Underway());
            return answer(Answer.WAIT, grounds);
        }
        var work = Underway.operations(image, name);
        if (!work.isEmpty()) {
            work.forEach(one -> grounds.add(new Ground.RunningOperation(one.description())));
            return answer(Answer.WAIT, grounds);
        }
        var answer = instances(grounds);
        if (answer == Answer.NO) {
            return answer(answer, grounds);
        }
        if (RollingLock.in(image).isPresent()) {
            grounds.addFirst(RollingLock.GROUND);
            return answer(Answer.WAIT, grounds);
        }
        var unasked = new ArrayList<>(HostService.doubts(image));
        Doubt.aboutCeph(image, List.of(name)).ifPresent(unasked::addFirst);
        // The profiles hold the lock of a rolling maintenance.
        Doubt.about(image, Part.PROFILES)
                .filter(Doubt.Unread.class::isInstance)
                .ifPresent(unasked::add);
        if (unasked.isEmpty()) {
            return answer(answer, grounds);
        }
        grounds.addFirst(new Ground.Uncertain(unasked));
        return answer(Answer.UNKNOWN, grounds);
    }

    /// Returns the missing or contradictory data that prevents assessing a member's reboot.
    ///
    /// @param quorumHolds whether the quorum is known to hold, so that doubts about single voters
    ///   do not matter
    private List<Doubt> doubts(MemberImage member, boolean quorumHolds) {
        var instances = Underway.on(image, member) ? List.<Instance>of() : image.instancesOn(name);
        return Stream.of(
                        Doubt.about(member).stream(),
                        (quorumHolds ? Doubt.aboutMemberList(image) : Doubt.aboutQuorum(image))
                                .stream(),
                        Doubt.aboutInstances(image, instances).stream(),
                        Doubt.about(image, Part.OPERATIONS).stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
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

    private Answer instances(List<Ground> grounds) {
        int running = (int) image.instancesOn(name).stream().filter(Instance::isUp).count();
        if (running == 0) {
            return Answer.NOW;
        }
        grounds.add(new Ground.RunningInstances(running));
        var plan = EvacuationPlan.of(image, name, EvacuationMode.AUTOMATIC);
        if (!plan.canRun()) {
            grounds.add(new Ground.CannotBeEvacuated(plan.obstacles()));
            return Answer.NO;
        }
        var staying = which(plan, UserImpact.LEFT_RUNNING);
        var failing = which(plan, UserImpact.STOPPED_BY_FAILURE);
        staying.addAll(failing);
        plan.instances().stream()
                .filter(one -> one.destination() instanceof Destination.ScriptletFails)
                .map(InstanceForecast::key)
                .filter(key -> !staying.contains(key))
                .forEach(staying::add);
        if (!staying.isEmpty()) {
            grounds.add(new Ground.EvacuationFails(staying));
            return Answer.NO;
        }
        var deleted = which(plan, UserImpact.DELETED);
        if (!deleted.isEmpty()) {
            grounds.add(new Ground.Deleted(deleted));
        }
        var stopped = which(plan, UserImpact.STOPPED_UNTIL_RESTORE);
        if (!stopped.isEmpty()) {
            grounds.add(new Ground.StoppedMeanwhile(stopped));
        }
        return Answer.AFTER_EVACUATION;
    }

    private static List<InstanceKey> which(EvacuationPlan plan, UserImpact meanwhile) {
        var which = new ArrayList<InstanceKey>();
        plan.instances().stream()
                .filter(one -> one.meanwhile() == meanwhile)
                .map(InstanceForecast::key)
                .forEach(which::add);
        return which;
    }

    private SafeToReboot answer(Answer answer, List<Ground> grounds) {
        return new SafeToReboot(answer, grounds, quorum);
    }
}
