package dev.pileus.model.instances.move;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.instances.move.InstanceMove.Manner;
import dev.pileus.model.instances.move.InstanceMove.Move;
import dev.pileus.model.instances.mover.MoveTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Words the steps of an [InstanceMove] as the table of an evacuation does.
public final class MoveRows {
    private MoveRows() {}

    /// Returns the row of a step, with its target, what it is down for, and its method.
    public static PlanSheet.Row of(Step step, Messages messages) {
        var first = moves(step).getFirst();
        var how =
                first.planned()
                        .map(move -> MoveTexts.how(move, first.instance()))
                        .orElseGet(() ->
                                Phrase.of(
                                        first.manner() == Manner.RESCUED
                                                ? "move.method.rescued.partly"
                                                : "move.method.rescued"));
        return step.row(messages)
                .showing(first.target(), messages.text(downFor(step)), messages.text(how));
    }

    /// Returns what the instances of a step are down for.
    public static Phrase downFor(Step step) {
        var move = longestDown(moves(step));
        return switch (move.manner()) {
            case STOPPED -> Phrase.of("plan.meanwhile.wasStopped");
            case LIVE -> Phrase.of("plan.meanwhile.staysUp");
            case RESCUED -> Phrase.of("plan.meanwhile.stoppedByFailure");
            case RESCUED_AND_STARTED -> Phrase.of("plan.meanwhile.startsThere");
            case RESTARTS -> restart(move);
        };
    }

    private static Phrase restart(Move move) {
        if (move.planned().filter(PlannedMove::copiesWhileStopped).isEmpty()) {
            return Phrase.of("plan.meanwhile.restarts");
        }
        return move.disk() > 0
                ? Phrase.of("move.down.estimate", move.estimate(), new Phrase.Bytes(move.disk()))
                : Phrase.of("move.down.copy");
    }

    /// Returns the move whose downtime stands for those of its step.
    static Move longestDown(List<Move> group) {
        return group.stream()
                .filter(move -> move.manner() == Manner.RESTARTS)
                .findFirst()
                .orElse(group.getFirst());
    }

    private static List<Move> moves(Step step) {
        return ((InstanceMoveTask) step.task()).moves();
    }
}
