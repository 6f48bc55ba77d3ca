package dev.pileus.model.internal.forecast.start;

import dev.pileus.model.plan.Plan;
import dev.pileus.model.store.InstanceKey;
import java.util.List;

/// A move that an evacuation makes itself before the server's operation, since servers ignore the
/// rules that keep replicas apart. The released plan holds it as a [StartRisk].
///
/// @param service the title of the instance's rule
/// @param awaited whether the instance must be ready before the evacuation goes on, since another
///   replica still runs on the member
public record ReplicaMove(InstanceKey instance, String target, String service, boolean awaited) {
    private static final String MOVED = "replicas.moved";
    private static final String AWAITED = "replicas.awaited";

    /// Returns the moves of a plan, in their order.
    public static List<ReplicaMove> in(Plan plan) {
        return StartRisk.outagesIn(plan).stream()
                .filter(ReplicaMove::isNote)
                .map(note ->
                        new ReplicaMove(
                                note.instances().getFirst(),
                                note.targets().getFirst(),
                                note.cause().subject(),
                                note.cause().textKey().equals(AWAITED)))
                .toList();
    }

    /// Returns whether a risk only announces such a move.
    public static boolean isNote(StartRisk risk) {
        return List.of(MOVED, AWAITED).contains(risk.cause().textKey());
    }

    public StartRisk note() {
        return StartRisk.ofReplicas(
                awaited ? AWAITED : MOVED, service, List.of(instance), List.of(target));
    }
}
