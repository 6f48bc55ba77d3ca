package dev.pileus.model.members;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.internal.expected.ExpectedInstance;
import dev.pileus.model.internal.expected.InstanceGoal;
import dev.pileus.model.internal.maintenance.Relocation;
import dev.pileus.model.internal.readback.Expecting;
import dev.pileus.model.internal.readback.Postcondition;
import dev.pileus.model.internal.state.ShutdownLimit;
import dev.pileus.model.internal.state.ShutdownLimit.Stopping;
import dev.pileus.model.members.InstanceMove.Manner;
import dev.pileus.model.members.InstanceMove.Move;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Moves one instance, through a [Relocation].
///
/// @param cautions those of the plan, whose announced losses are no differences
record InstanceMoveTask(Move move, List<Remark> cautions) implements Task, Expecting, Stopping {
    @Override
    public Optional<ShutdownLimit> shutdown() {
        return Optional.of(move.shutdown()).filter(_ -> move.manner() == Manner.RESTARTS);
    }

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
        var relocation = new Relocation(move.instance(), move.target());
        if (move.manner() == Manner.RESTARTS) {
            relocation.moveWithRestart(server);
            return;
        }
        relocation.move(server, move.manner() == Manner.LIVE);
        if (move.manner() == Manner.RESCUED_AND_STARTED) {
            relocation.startOnTarget(server);
        }
    }
}
