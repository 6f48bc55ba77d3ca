package dev.pileus.model.shutdown;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.StoragePool;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The steps of a startup. Each goes on after a failure, so that as much as possible comes back.
/// What does not stays in the record, for another startup.
///
/// @param instances how many the record holds
record StartupPlan(List<Step> steps, int instances, List<Remark> verdicts, List<Remark> obstacles)
        implements Checklist {
    private static final Retry POLL = Retry.every(Duration.ofSeconds(1));

    /// The least time for storage and heartbeats, which lag behind a member's first answer.
    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(30);

    /// Incus refuses to restore a member that answers until the leader has its heartbeat.
    private static final Retry UNTIL_HEARTBEAT = POLL.within(Duration.ofMinutes(2));

    private static final Duration LONGEST_STOP = Duration.ofMinutes(10);

    static StartupPlan of(Duration wait, PlanFacts facts) {
        var image = facts.image();
        var found = WorkRecords.shutdownIn(image);
        var obstacles = unreadable(image);
        if (found.isEmpty()) {
            return new StartupPlan(
                    List.of(),
                    0,
                    List.of(),
                    obstacles.isEmpty() ? List.of(Remark.danger("shutdown.none")) : obstacles);
        }
        var shutdown = found.get();
        var site = facts.get(Site.NEED);
        var patience = Collections.max(List.of(wait, LEAST_PATIENCE));
        var members = shutdown.members();
        var titles = shutdown.instances();
        var steps = new ArrayList<Step>();
        steps.add(Checklist.step("wait", members, new Gathering(site, wait), wait));
        if (!shutdown.noout().isEmpty()) {
            steps.add(
                    Checklist.step(
                            "clear",
                            List.of("Ceph"),
                            new CephSteps.Clearing(site, patience),
                            patience));
        }
        steps.add(Checklist.step("wake", members, new Waking(site, patience), patience));
        steps.add(
                Checklist.step(
                        "start",
                        titles,
                        new InstanceStarts(site, patience),
                        shutdown.instances().size()));
        steps.add(Checklist.step("end", List.of(), new Ending(site), 0));
        var verdicts = new ArrayList<>(List.of(new Remark(Tone.NEUTRAL, shutdown.headline())));
        var silent =
                image.members().stream()
                        .filter(MemberImage::isSilent)
                        .map(MemberImage::name)
                        .toList();
        if (!silent.isEmpty()) {
            verdicts.add(Remark.caution("shutdown.notYet", Lists.named(silent), silent.size()));
        }
        return new StartupPlan(steps, shutdown.instances().size(), verdicts, obstacles);
    }

    /// Returns why an image allows neither a shutdown nor a startup.
    static List<Remark> unreadable(ClusterImage image) {
        if (image.members().isEmpty()) {
            return List.of(Remark.danger("command.plan.standalone"));
        }
        return Doubt.about(image, UnreadPart.Part.PROFILES).stream()
                .map(DoubtTexts::obstacle)
                .toList();
    }

    @Override
    public String key() {
        return "shutdown.up.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(instances);
    }

    @Override
    public boolean goesOnAfterFailure(Step failed) {
        return !(failed.task() instanceof Gathering);
    }

    /// Hosts may come up between the plan and its run, and it starts only what the record holds.
    @Override
    public boolean resumes() {
        return true;
    }

    @Override
    public Optional<WorkClaim> claim() {
        return Optional.of(WorkClaim.ofAll(WorkClaim.Kind.STARTUP));
    }

    /// Takes the record over, and waits for the members that it names.
    private record Gathering(Site site, Duration patience) implements Task {
        @Override
        public void run(StepContext context) {
            var ledger = site.ledger(context);
            var _ = ledger.read();
            ledger.open(before -> before.at(ShutdownRecord.Stage.STARTING));
            new Schedulers(context.server(), ledger).resume();
            var listed =
                    context.server().members().list().stream()
                            .map(ClusterMember::serverName)
                            .toList();
            var wanted =
                    ledger.change(before ->
                                    before.withMembers(
                                            before.members().stream()
                                                    .filter(listed::contains)
                                                    .toList()))
                            .members();
            POLL.within(patience)
                    .until(() -> {
                        var missing =
                                Lists.minus(wanted, new MemberStates(context).answeringNames());
                        context.share()
                                .accept(1 - (double) missing.size() / Math.max(1, wanted.size()));
                        return missing.isEmpty();
                    });
            // An instance that a killed shutdown is still stopping would count as running.
            if (!POLL.within(LONGEST_STOP)
                    .until(() -> context.isStopped() || !isStopping(context))) {
                throw new FailedException(Phrase.of("shutdown.stillStopping"));
            }
            context.readBack().found(ResultFinding.holds());
        }

        private static boolean isStopping(StepContext context) {
            return context.server().operations().list().stream()
                    .anyMatch(OperationKind.STOPPING::isRunning);
        }
    }

    /// Waits for the pools of each member that answers, and ends its maintenance.
    private record Waking(Site site, Duration patience) implements Task {
        @Override
        public void run(StepContext context) {
            var ledger = site.ledger(context);
            var states = new MemberStates(context);
            var members =
                    states.answeringNames().stream()
                            .filter(ledger.read().members()::contains)
                            .toList();
            var pools = context.server().storagePools().list();
            var instances = states.instances();
            var end = Deadline.in(patience);
            var batch = MemberStates.batch(context, members.size());
            batch.run(
                    members,
                    member -> member,
                    member -> {
                        POLL.until(() ->
                                hasStorage(context, member, pools)
                                        || end.passed()
                                        || context.isStopped());
                        UNTIL_HEARTBEAT.run(
                                () -> states.restore(member, instances),
                                ClientException.class,
                                failure -> !context.isStopped() && isOfServer(failure));
                    });
            var back = Lists.minus(members, batch.failed());
            ledger.change(before -> before.withMembers(Lists.minus(before.members(), back)));
            context.readBack().found(states.check(back, false));
            batch.require("shutdown.failed.wake");
        }

        private static boolean isOfServer(ClientException failure) {
            return failure.isRefusal(HttpURLConnection.HTTP_UNAVAILABLE)
                    || failure.isRefusal(HttpURLConnection.HTTP_INTERNAL_ERROR);
        }

        private static boolean hasStorage(
                StepContext context, String member, List<StoragePool> pools) {
            var calls = context.server().storagePools();
            return pools.stream()
                    .allMatch(pool ->
                            Reads.attempt(() -> calls.getAt(member, pool.name()))
                                    .filter(there -> !there.status().equals("Unavailable"))
                                    .isPresent());
        }
    }

    /// Deletes the record, or names what it still holds.
    private record Ending(Site site) implements Task {
        @Override
        public void run(StepContext context) {
            var ledger = site.ledger(context);
            var left = ledger.read();
            if (left.members().isEmpty() && left.instances().isEmpty() && left.noout().isEmpty()) {
                // These were paused, and stay stopped.
                new MemberStates(context)
                        .instances().stream()
                                .filter(one -> left.ephemeral().contains(Lists.title(one)))
                                .forEach(one ->
                                        new InstanceWork(context)
                                                .setEphemeral(InstanceKey.of(one), true));
                ledger.delete();
                context.readBack().found(ResultFinding.holds());
            } else {
                throw new FailedException(left.remainder(), Phrase.of("shutdown.left.advice"));
            }
        }
    }
}
