package dev.pileus.model.members.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;

/// Plans the moves of instances that arrive on a member while it is being emptied, which is when
/// the scheduler prefers it. The server would move them in its own way, with all that it loses.
record Newcomers(StepContext context, EvacuationForecast forecast) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /// Returns the moves of the instances that the plan does not expect here by now; blocks.
    ///
    /// @throws FailedException if one would suffer more than a restart, which the plan did not name
    List<PlannedMove> moves() throws InterruptedException {
        var staying =
                forecast.instances().stream()
                        .map(InstanceForecast::key)
                        .filter(key -> forecast.move(key).isEmpty())
                        .toList();
        var arrived = others(context.server().instances().list(), staying);
        if (arrived.isEmpty()) {
            return List.of();
        }
        var image =
                FreshImage.read(
                        context.server(),
                        EnumSet.allOf(UnreadPart.Part.class),
                        TIMEOUT,
                        InstantSource.system());
        var fresh = EvacuationForecast.of(image, forecast.member(), forecast.mode(), "", staying);
        var moves = new LinkedHashSet<PlannedMove>();
        for (var key : others(image.instances(), staying)) {
            moves.add(
                    fresh.move(key)
                            .filter(move -> Collections.disjoint(move.instances(), staying))
                            .filter(move -> !move.treats(key, MoveMethod.LinksAndAcls.LOST))
                            .filter(_ ->
                                    fresh.risks().stream()
                                            .noneMatch(risk ->
                                                    risk.isCertain()
                                                            && risk.instances().contains(key)))
                            .orElseThrow(() -> unplanned(List.of(key))));
        }
        return List.copyOf(moves);
    }

    FailedException unplanned(List<InstanceKey> instances) {
        return new FailedException(
                Phrase.of(
                        "move.unplanned",
                        InstanceTexts.names(instances),
                        instances.size(),
                        forecast.member()));
    }

    private List<InstanceKey> others(List<Instance> instances, List<InstanceKey> staying) {
        return instances.stream()
                .filter(instance -> instance.location().equals(forecast.member()))
                .map(InstanceKey::of)
                .filter(key -> !staying.contains(key))
                .toList();
    }
}
