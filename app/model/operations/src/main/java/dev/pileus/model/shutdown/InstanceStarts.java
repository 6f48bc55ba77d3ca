package dev.pileus.model.shutdown;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Starts the instances of the record, by their priority across all members. A group starts once
/// the one before it is ready, or has failed.
///
/// @param patience how long it waits until the cluster tells the state of a member's instances
record InstanceStarts(Site site, Duration patience) implements Task {
    private static final String PRIORITY = "boot.autostart.priority";
    private static final String DELAY = "boot.autostart.delay";

    @Override
    public void run(StepContext context) {
        var ledger = site.ledger(context);
        var noted = ledger.read();
        var states = new MemberStates(context);
        var members = Set.copyOf(Lists.minus(states.answeringNames(), noted.members()));
        var titles = Set.copyOf(noted.instances());
        var listed =
                Retry.every(Duration.ofSeconds(1))
                        .within(patience)
                        .poll(
                                () ->
                                        states.instances().stream()
                                                .filter(one -> titles.contains(Lists.title(one)))
                                                .toList(),
                                all ->
                                        context.isStopped()
                                                || all.stream()
                                                        .noneMatch(one ->
                                                                members.contains(one.location())
                                                                        && one.statusCode()
                                                                                == StatusCode
                                                                                        .ERROR));
        forget(context, Lists.minus(noted.instances(), Lists.titles(listed)));
        var wanted = listed.stream().filter(one -> members.contains(one.location())).toList();
        var batch = new Batch(context, wanted.size());
        for (var group : Lists.byPriority(wanted, PRIORITY)) {
            batch.run(
                    group,
                    Lists::title,
                    one ->
                            start(
                                    context.withShare(_ -> {}),
                                    one,
                                    noted.ephemeral().contains(Lists.title(one))));
            // One that runs is back even if it is not ready, so that no later run starts it again.
            var failed = Set.copyOf(batch.failed());
            var back =
                    Lists.titles(
                            group.stream()
                                    .filter(one ->
                                            !failed.contains(Lists.title(one))
                                                    || runs(context, one))
                                    .toList());
            ledger.change(before -> without(before, back));
        }
        batch.require("shutdown.failed.start");
    }

    private static boolean runs(StepContext context, Instance listed) {
        return Reads.attempt(
                        () -> context.server().instances().get(listed.project(), listed.name()))
                .filter(now -> now.value().isUp())
                .isPresent();
    }

    /// Drops the instances that have been deleted or renamed since the shutdown.
    private void forget(StepContext context, List<String> gone) {
        if (!gone.isEmpty()) {
            site.ledger(context).change(before -> without(before, gone));
            context.readBack()
                    .found(
                            ResultFinding.differs(
                                    Phrase.of("shutdown.gone", Lists.named(gone), gone.size()),
                                    Phrase.verbatim("")));
        }
    }

    private static ShutdownRecord without(ShutdownRecord before, List<String> titles) {
        return before.withInstances(
                Lists.minus(before.instances(), titles), Lists.minus(before.ephemeral(), titles));
    }

    private static void start(StepContext context, Instance listed, boolean ephemeral) {
        var key = InstanceKey.of(listed);
        var work = new InstanceWork(context);
        if (!listed.isUp()) {
            startOnce(work, key);
        }
        if (ephemeral) {
            work.setEphemeral(key, true);
        }
        var delay =
                Deadline.in(
                        Duration.ofSeconds(
                                Math.clamp(Lists.number(listed, DELAY), 0, Integer.MAX_VALUE)));
        ReadinessCheck.of(listed, ReadinessCheck.LIMIT)
                .flatMap(check -> check.await(context.server(), key, context::isStopped).failure())
                .ifPresent(why -> {
                    throw new FailedException(Phrase.of("shutdown.unready", why));
                });
        Retry.every(Duration.ofMillis(200)).until(() -> delay.passed() || context.isStopped());
        if (!work.read(key).isUp()) {
            throw new FailedException(Phrase.of("shutdown.ended"));
        }
    }

    /// Accepts a start that a killed console has begun.
    private static void startOnce(InstanceWork work, InstanceKey key) {
        try {
            work.start(key);
        } catch (ClientException | FailedException failure) {
            if (!Retry.every(Duration.ofSeconds(1)).times(3).until(() -> work.read(key).isUp())) {
                throw failure;
            }
        }
    }
}
