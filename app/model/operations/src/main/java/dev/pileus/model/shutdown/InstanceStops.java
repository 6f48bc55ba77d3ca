package dev.pileus.model.shutdown;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Set;

/// Shuts all instances down, by their priority across all members. A group that does not stop ends
/// the step, since it may still need the groups after it.
///
/// @param force as in [ShutdownRequest]
record InstanceStops(Site site, boolean force) implements Task {
    static final String PRIORITY = "boot.stop.priority";

    /// How often instances that have been started meanwhile are stopped.
    private static final int MOST_ROUNDS = 5;

    /// Adds the instances that run to a record. A paused one is not started again.
    static ShutdownRecord noting(ShutdownRecord before, List<Instance> instances) {
        var running = instances.stream().filter(Instance::isRunning).toList();
        var ephemeral = instances.stream().filter(one -> one.isUp() && one.ephemeral()).toList();
        return before.withInstances(
                Lists.plus(before.instances(), Lists.titles(running)),
                Lists.plus(before.ephemeral(), Lists.titles(ephemeral)));
    }

    /// Lists the instances that are not at rest.
    static List<Instance> busy(StepContext context) {
        return new MemberStates(context)
                .instances().stream()
                        .filter(one ->
                                one.statusCode() != StatusCode.STOPPED
                                        && one.statusCode() != StatusCode.ERROR)
                        .toList();
    }

    /// Returns those in an error state on the given members, such as a machine that has panicked.
    static List<Instance> broken(List<Instance> instances, List<String> answering) {
        var members = Set.copyOf(answering);
        return instances.stream()
                .filter(one ->
                        one.statusCode() == StatusCode.ERROR && members.contains(one.location()))
                .toList();
    }

    @Override
    public void run(StepContext context) {
        int round = 0;
        for (var busy = busy(context); !busy.isEmpty(); busy = busy(context)) {
            if (++round > MOST_ROUNDS) {
                throw new FailedException(
                        Phrase.of("shutdown.restarted", Lists.named(Lists.titles(busy))));
            }
            stopAll(context, busy);
        }
        context.readBack().found(ResultFinding.holds()); // by the last listing
    }

    private void stopAll(StepContext context, List<Instance> busy) {
        site.ledger(context).change(before -> noting(before, busy));
        var batch = new Batch(context, busy.size());
        for (var group : Lists.byPriority(busy, PRIORITY)) {
            batch.run(group, Lists::title, instance -> stop(context.withShare(_ -> {}), instance));
            batch.require("shutdown.failed.stop");
        }
    }

    private void stop(StepContext context, Instance listed) {
        var key = InstanceKey.of(listed);
        var limit = limit(listed);
        if (listed.ephemeral()) {
            new InstanceWork(context).setEphemeral(key, false);
        }
        try {
            InstanceStop.resumeIfPaused(context, listed);
            InstanceStop.shutDown(
                    context,
                    limit.isImmediate() ? limit : new ShutdownLimit(key, limit.seconds(), false));
        } catch (InstanceStop.SlowShutdownException slow) {
            if (!force && !limit.forces()) {
                throw new FailedException(Phrase.of("shutdown.slow", limit.seconds()));
            }
            // The plan has announced this, so it is no difference that would hide the verdict.
            InstanceStop.force(context, key);
            context.readBack().note(Phrase.of("pause.forced", key.title(), limit.seconds()));
        } catch (ClientException | FailedException failure) {
            // A killed console, or the guest itself, may have begun the shutdown.
            if (!InstanceStop.awaitLate(context, limit)) {
                throw failure;
            }
        }
    }

    static ShutdownLimit limit(Instance instance) {
        if (instance.setting("boot.host_shutdown_action").equals("force-stop")) {
            return new ShutdownLimit(InstanceKey.of(instance), 0, true);
        }
        return ShutdownLimit.forMove(instance);
    }
}
