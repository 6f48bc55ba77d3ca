package dev.pileus.model.instances.move;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.state.ShutdownLimit.Stopping;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.move.InstanceMove.Manner;
import dev.pileus.model.instances.move.InstanceMove.Move;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Moves one instance, through a [Relocation].
///
/// @param cautions those of the plan, whose announced losses are no differences
record InstanceMoveTask(Move move, List<Remark> cautions)
        implements Task, Expecting, Stopping, MoveRisks.Source {

    @Override
    public List<Effect> effects(ClusterImage image) {
        var key = move.instance();
        var effects = new ArrayList<Effect>();
        var converter = new RiskEffects(Effect.Kind.DOWN, Set.of());
        var risks =
                move.warned().risks().stream()
                        .filter(risk -> risk.instances().contains(key))
                        .filter(risk -> cautions.contains(risk.remark()))
                        .toList();
        // A risk of several instances is stated by the move of the first.
        risks.stream()
                .filter(risk -> risk.instances().getFirst().equals(key))
                .forEach(risk -> effects.addAll(converter.of(risk)));
        RsyncLosses.betweenMembers(image, key).ifPresent(effects::add);
        if (move.manner().isRescue()) {
            effects.add(
                    Effect.of(Effect.Kind.DATA_LOST, Affected.of(key), "plan.effect.corrupted")
                            .certainIf(false)
                            .destroying(key, image)
                            .because(Phrase.of("plan.effect.why.rescue", move.from())));
            if (move.manner() == Manner.RESCUED) {
                effects.add(Effect.stopped(Affected.of(key)).because(move.pause()));
            }
        } else if (move.manner() == Manner.RESTARTS
                && risks.stream().noneMatch(StartRisk::isCertain)) {
            effects.add(Effect.restarts(Affected.of(key)));
        }
        return effects;
    }

    @Override
    public MoveRisks warned() {
        return move.warned().among(cautions);
    }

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
        var warned = warned();
        var announced =
                StartRisk.announcing(warned.risks())
                        .or(loss ->
                                loss.equals(ExpectedInstance.PROXIES) && warned.tied().isPresent());
        return List.of(ExpectedInstance.moved(goal, announced));
    }

    @Override
    public void run(StepContext context) {
        var relocation = new Relocation(move.instance(), move.target());
        if (move.manner() == Manner.RESTARTS) {
            relocation.moveWithRestart(context);
            return;
        }
        relocation.move(context, move.manner() == Manner.LIVE);
        if (move.manner() == Manner.RESCUED_AND_STARTED) {
            relocation.startOnTarget(context);
        }
    }
}
