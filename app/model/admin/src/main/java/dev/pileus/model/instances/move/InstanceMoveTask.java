package dev.pileus.model.instances.move;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.state.ShutdownLimit.Stopping;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.move.InstanceMove.Manner;
import dev.pileus.model.instances.move.InstanceMove.Move;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.instances.mover.MoveTexts;
import dev.pileus.model.instances.mover.Mover;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Moves one instance, or several that share a local volume.
///
/// @param cautions those of the plan, whose announced losses are no differences
record InstanceMoveTask(List<Move> moves, List<Remark> cautions)
        implements Task, Expecting, Stopping, MoveRisks.Source {

    @Override
    public List<Effect> effects(ClusterImage image) {
        return Stream.concat(
                        moves.stream().flatMap(move -> effects(move, image).stream()),
                        ForcedRetry.effects(shutdowns()).stream())
                .toList();
    }

    private List<ShutdownLimit> shutdowns() {
        return moves.getFirst().planned().map(PlannedMove::shutdowns).orElse(List.of());
    }

    private List<Effect> effects(Move move, ClusterImage image) {
        var key = move.instance();
        var effects = new ArrayList<Effect>();
        var converter = new RiskEffects(Effect.Kind.DOWN, Set.of(), _ -> !move.manner().isRescue());
        var risks =
                move.warned().risks().stream()
                        .filter(risk -> risk.instances().contains(key))
                        .filter(risk -> cautions.contains(risk.remark()))
                        .toList();
        // A risk of several instances is stated by the move of the first.
        risks.stream()
                .filter(risk -> risk.instances().getFirst().equals(key))
                .forEach(risk -> effects.addAll(converter.of(risk)));
        move.planned().flatMap(planned -> RsyncLosses.of(planned, key)).ifPresent(effects::add);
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
                && effects.stream()
                        .noneMatch(effect ->
                                effect.kind() == Effect.Kind.DOWN
                                        && effect.subject().equals(Affected.of(key)))) {
            effects.add(Effect.restarts(Affected.of(key)));
        }
        return effects;
    }

    @Override
    public MoveRisks warned() {
        return moves.getFirst().warned().among(cautions);
    }

    @Override
    public Optional<ShutdownLimit> shutdown() {
        return shutdowns().stream().findFirst();
    }

    @Override
    public List<Postcondition> postconditions() {
        return moves.stream().map(this::postcondition).toList();
    }

    private Postcondition postcondition(Move move) {
        boolean ran = move.manner() == Manner.RESTARTS || move.manner() == Manner.LIVE;
        var power = InstanceGoal.Power.of(ran || move.manner() == Manner.RESCUED_AND_STARTED);
        var goal =
                new InstanceGoal(move.instance(), move.from(), Set.of(move.target()), ran, power);
        var warned = warned();
        var announced =
                StartRisk.announcing(warned.risks())
                        .or(loss ->
                                loss.equals(ExpectedInstance.PROXIES) && warned.tied().isPresent());
        return ExpectedInstance.moved(goal, announced);
    }

    @Override
    public void run(StepContext context) {
        var move = moves.getFirst();
        if (move.planned().isPresent()) {
            ForcedRetry.prepare(context, shutdowns());
            var downtimes = new Mover(context, move.planned().get()).run();
            if (!downtimes.isEmpty()) {
                context.readBack().found(ResultFinding.holds(MoveTexts.downtimes(downtimes)));
            }
            return;
        }
        new InstanceWork(context).move(move.instance(), move.target());
        if (move.manner() == Manner.RESCUED_AND_STARTED) {
            start(move, context.uncancellable());
        }
    }

    private static void start(Move move, StepContext context) {
        try {
            new InstanceWork(context).start(move.instance());
        } catch (ClientException | FailedException failure) {
            var key =
                    OperationWatch.mayHaveTakenEffect(failure)
                            ? "members.move.startUnknown"
                            : "members.move.notStarted";
            var title = move.instance().title();
            throw new FailedException(Phrase.of(key, title, move.target()), ErrorTexts.of(failure));
        }
    }
}
