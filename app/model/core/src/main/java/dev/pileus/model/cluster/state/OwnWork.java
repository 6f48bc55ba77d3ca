package dev.pileus.model.cluster.state;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What consoles are doing to a cluster: their recorded jobs, a rolling maintenance, a shutdown,
/// and the members that a database repair has left out. All are read from marks in the cluster, so
/// all consoles and commands agree. Creating the value costs one look-up of a profile.
public final class OwnWork {
    /// The member setting that marks a member as left out; its value names the survivor. It
    /// disappears with the member, so a new member of the same name is not affected.
    public static final String LEFT_OUT = "user.pileus.left_out";

    /// The status that the views show for such a member.
    public static final Phrase LEFT_OUT_STATUS = Phrase.of("ownwork.leftOut.state");

    /// How long a probe that was sent to a rebooting host can take to fail, and the next to
    /// succeed.
    private static final Duration PROBE_LAG = Duration.ofSeconds(30);

    private final ClusterImage image;
    private final Optional<RunProgress> run;
    private final List<WorkRecord> jobs;

    private record SeenByRun() {}

    private OwnWork(ClusterImage image) {
        this.image = image;
        jobs = WorkRecords.in(image);
        run =
                RunProgress.lockIn(image)
                        .filter(_ -> image.observations().get(SeenByRun.class).isEmpty())
                        .map(RunProgress::of);
    }

    public static OwnWork of(ClusterImage image) {
        return new OwnWork(image);
    }

    /// Returns a copy of the image in which [#run] is empty, for the run's own gates: the run must
    /// neither wait for itself nor excuse an outage by its own announcement.
    public static ClusterImage withoutRun(ClusterImage image) {
        return image.withObservation(new SeenByRun());
    }

    /// Returns the rolling maintenance that holds the cluster. Its absence is certain only while
    /// the image's profiles are current.
    public Optional<RunProgress> run() {
        return run;
    }

    /// Returns the shutdown that keeps the cluster down.
    public Optional<ShutdownRecord> shutdown() {
        return WorkRecords.shutdownIn(image).filter(ShutdownRecord::holds);
    }

    /// Returns whether a shutdown has come so far that the member's host is meant to go off.
    public boolean isShutDown(MemberImage member) {
        return shutdown()
                .filter(one ->
                        one.stage() == ShutdownRecord.Stage.OFF
                                || member.condition().inMaintenance())
                .filter(one ->
                        one.hosts().stream().anyMatch(host -> host.name().equals(member.name())))
                .isPresent();
    }

    /// Returns the run if it is this member's turn.
    public Optional<RunProgress> turnOf(String member) {
        return run.filter(one -> one.members().contains(member));
    }

    /// Returns whether a run is neither paused nor past the time limit of its stage.
    public boolean isAdvancing() {
        return run.filter(one -> one.isAdvancing(image.takenAt())).isPresent();
    }

    /// Returns whether an outage of the member is part of a run, and still within its time limit.
    public boolean expectsOutage(String member) {
        return isAdvancing()
                && turnOf(member)
                        .filter(turn -> turn.stage().stopsHost() || hasJustReturned(turn, member))
                        .isPresent();
    }

    /// Returns whether the run has only just seen the member return, which the image may not show
    /// yet.
    private boolean hasJustReturned(RunProgress turn, String member) {
        return turn.stage() == RunProgress.Stage.RESTORE
                && image.takenAt().isBefore(turn.since().plus(PROBE_LAG))
                && image.member(member)
                        .flatMap(known -> known.reachability().since())
                        .filter(turn.since()::isAfter)
                        .isPresent();
    }

    /// Returns whether a repair has left the member out. It must never be started again, and can
    /// only be removed by force.
    public static boolean isLeftOut(MemberImage member) {
        return !member.member().config().getOrDefault(LEFT_OUT, "").isEmpty();
    }

    /// Returns the server's status message; empty for a member that was left out, which a repaired
    /// database calls "Fully operational" until its last heartbeat is old enough.
    public static String statusMessage(MemberImage member) {
        return isLeftOut(member) ? "" : member.member().message();
    }

    public boolean isLeftOut(String member) {
        return image.member(member).filter(one -> isLeftOut(one)).isPresent();
    }

    /// Returns the state of the run, such as "node2 rebooting, 1 of 3".
    public Optional<Phrase> headline() {
        return run.map(one -> one.headline(image.takenAt()));
    }

    /// Returns the member's part in a run, such as "rebooting, 1 of 3".
    public Optional<Phrase> activity(String member) {
        return turnOf(member).map(one -> one.activity(image.takenAt()));
    }

    /// Returns why no plan may change the member or put instances on it. A paused run refuses plans
    /// only while a daemon may go down, so that the cause of the pause can be fixed.
    public Optional<Remark> refusal(String member) {
        if (isLeftOut(member)) {
            return Optional.of(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("ownwork.leftOut.refused", member),
                            Phrase.of("ownwork.leftOut.advice")));
        }
        return run.filter(one -> one.stage().concernsAll() || one.members().contains(member))
                .filter(one ->
                        !one.paused() || one.stage().stopsHost() || one.stage().concernsAll())
                .map(one -> one.refusal(image.takenAt()))
                .or(() ->
                        jobOn(member)
                                .filter(job -> !job.isOfThisProcess())
                                .map(job -> job.refusal(image.takenAt())));
    }

    /// Returns why a job must not begin now. A backup is never refused, since it waits.
    public Optional<Remark> refusal(WorkClaim claim) {
        if (claim.kind() == WorkClaim.Kind.BACKUP) {
            return Optional.empty();
        }
        var now = image.takenAt();
        return run.filter(one -> one.refuses(claim, now))
                .map(one -> one.refusal(now))
                .or(() ->
                        jobs.stream()
                                .filter(job -> job.claim().conflictsWith(claim))
                                .findFirst()
                                .map(job -> job.refusal(now)))
                .or(() ->
                        shutdown()
                                .filter(_ -> claim.needsRunningCluster())
                                .map(ShutdownRecord::refusal));
    }

    /// Returns the job that is changing the state of a member, such as its evacuation.
    public Optional<WorkRecord> jobOn(String member) {
        return jobs.stream().filter(job -> job.claim().members().contains(member)).findFirst();
    }

    /// Returns who works on a member or has evacuated it, since when, and why.
    public Optional<Phrase> attribution(MemberImage member) {
        return turnOf(member.name())
                .map(turn -> Phrase.of("work.by", turn.holder(), turn.since()))
                .or(() ->
                        jobOn(member.name())
                                .or(() -> WorkRecord.ofMaintenance(member.member()))
                                .or(() -> shutdown().map(ShutdownRecord::work))
                                .map(WorkRecord::attribution));
    }

    /// Returns whether a member should get no instances, since other work is about to take it away.
    public boolean reserves(String member) {
        return turnOf(member).isPresent() || jobOn(member).isPresent();
    }
}
