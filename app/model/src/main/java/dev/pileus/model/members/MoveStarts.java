package dev.pileus.model.members;

import dev.pileus.model.internal.forecast.start.ArrivalMode;
import dev.pileus.model.internal.forecast.start.StartForecast;
import dev.pileus.model.internal.forecast.start.StartRisk;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Remark;
import java.util.List;

/// Finds the instances that a move cannot copy to their target or start there, and what stops
/// working although they arrive.
final class MoveStarts {
    private MoveStarts() {}

    /// Omits the devices of which the target shows nothing, since [TiedMoves] names them.
    static List<Remark> cautions(ClusterImage image, List<InstanceMove.Move> moves) {
        var starts = StartForecast.ofMoves(image);
        for (var move : moves) {
            var mode =
                    switch (move.manner()) {
                        case STOPPED, RESCUED -> ArrivalMode.STOPPED;
                        case RESTARTS, RESCUED_AND_STARTED -> ArrivalMode.STARTED;
                        case LIVE -> ArrivalMode.LIVE;
                    };
            image.instance(move.instance())
                    .ifPresent(one -> starts.add(one, List.of(move.target()), mode));
        }
        return starts.risks().stream()
                .filter(risk -> !risk.concernsUnseenDevice())
                .map(StartRisk::remark)
                .toList();
    }
}
