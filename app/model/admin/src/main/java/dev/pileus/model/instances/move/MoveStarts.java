package dev.pileus.model.instances.move;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.List;

/// Finds the instances that a move cannot copy to their target or start there, and what stops
/// working although they arrive.
final class MoveStarts {
    private MoveStarts() {}

    /// Omits the devices of which the target shows nothing, since [TiedMoves] names them, and the
    /// local volumes that a rescue leaves behind, which its step names.
    static List<StartRisk> risks(ClusterImage image, List<InstanceMove.Move> moves) {
        var starts = StartForecast.ofMoves(image);
        moves.stream().flatMap(move -> move.planned().stream()).distinct().forEach(starts::add);
        for (var move : moves) {
            var mode =
                    move.manner() == InstanceMove.Manner.RESCUED
                            ? ArrivalMode.STOPPED
                            : ArrivalMode.STARTED;
            image.instance(move.instance())
                    .filter(_ -> move.manner().isRescue())
                    .ifPresent(one -> starts.add(one, List.of(move.target()), mode));
        }
        var rescued =
                moves.stream()
                        .filter(move -> move.manner().isRescue())
                        .map(InstanceMove.Move::instance)
                        .toList();
        return starts.risks().stream()
                .filter(risk -> risk.hazard() != Hazard.HOST_DEVICE)
                .filter(risk ->
                        risk.hazard() != Hazard.MISSING_VOLUME
                                || !rescued.containsAll(risk.instances()))
                .toList();
    }
}
