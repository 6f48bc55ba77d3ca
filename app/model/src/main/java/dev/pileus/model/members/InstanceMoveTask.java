package dev.pileus.model.members;

import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.OperationWaiter;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.internal.expected.ExpectedInstance;
import dev.pileus.model.internal.expected.InstanceGoal;
import dev.pileus.model.internal.readback.Expecting;
import dev.pileus.model.internal.readback.Postcondition;
import dev.pileus.model.members.InstanceMove.Manner;
import dev.pileus.model.members.InstanceMove.Move;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Moves one instance. If it is stopped for the move, it is started again even if the move fails.
///
/// @param cautions those of the plan, whose announced losses are no differences
record InstanceMoveTask(Move move, List<Remark> cautions) implements Task, Expecting {
    private static final Duration TIMEOUT = Duration.ofHours(6);
    private static final int SECONDS_TO_STOP = 30;

    @Override
    public List<Postcondition> postconditions() {
        boolean ran = move.manner() == Manner.RESTARTS || move.manner() == Manner.LIVE;
        var power = InstanceGoal.Power.of(ran || move.manner() == Manner.RESCUED_AND_STARTED);
        var goal =
                new InstanceGoal(move.instance(), move.from(), Set.of(move.target()), ran, power);
        var announced =
                MaintenancePlan.announcedIn(cautions)
                        .or(loss -> loss.equals(ExpectedInstance.PROXIES) && namesTiedDevices());
        return List.of(ExpectedInstance.moved(goal, announced));
    }

    private boolean namesTiedDevices() {
        return cautions.stream()
                .anyMatch(one ->
                        one.headline() instanceof Phrase.Keyed keyed
                                && keyed.key().equals("members.move.tied"));
    }

    @Override
    public void run(ServerApi server) {
        if (move.manner() != Manner.RESTARTS) {
            move(server);
            if (move.manner() == Manner.RESCUED_AND_STARTED) {
                startOnTarget(server);
            }
            return;
        }
        stop(server);
        try {
            move(server);
        } catch (ClientException | FailedException failure) {
            throw startedAgain(server, failure);
        }
        startOnTarget(server);
    }

    private void startOnTarget(ServerApi server) {
        try {
            start(server);
        } catch (ClientException | FailedException failure) {
            throw new FailedException(
                    Phrase.of("members.move.notStarted", move.instance().title(), move.target()),
                    FailedException.wordsOf(failure));
        }
    }

    /// Starts the instance even if the user has cancelled, since it would otherwise stay stopped.
    private void start(ServerApi server) {
        ScopedValue.where(STOPPED, () -> false).run(() -> change(server, "start", false));
    }

    /// Starts the instance on its source after a failed move and returns the exception to throw,
    /// which also reports a failed start.
    private RuntimeException startedAgain(ServerApi server, RuntimeException failure) {
        try {
            start(server);
            return failure;
        } catch (ClientException | FailedException stopped) {
            stopped.addSuppressed(failure);
            return new FailedException(
                    Phrase.of(
                            "members.move.leftStopped",
                            move.instance().title(),
                            FailedException.wordsOf(failure)));
        }
    }

    private void move(ServerApi server) {
        var instance = move.instance();
        var accepted =
                server.instances()
                        .move(
                                instance.project(),
                                instance.name(),
                                move.target(),
                                move.manner() == Manner.LIVE);
        OperationWaiter.finish(server, accepted, TIMEOUT);
    }

    /// Stops the instance, by force if a clean shutdown fails or times out, as an evacuation does.
    private void stop(ServerApi server) {
        try {
            change(server, "stop", false);
        } catch (ClientException | FailedException stubborn) {
            if (Task.isStopped()) {
                throw stubborn;
            }
            change(server, "stop", true);
        }
    }

    private void change(ServerApi server, String action, boolean force) {
        var instance = move.instance();
        var change = new InstanceStateChange(action, SECONDS_TO_STOP, force, false);
        var accepted = server.instances().change(instance.project(), instance.name(), change);
        OperationWaiter.finish(server, accepted, TIMEOUT);
    }
}
