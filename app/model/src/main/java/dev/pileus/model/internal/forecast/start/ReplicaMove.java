package dev.pileus.model.internal.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.state.ShutdownLimit;
import dev.pileus.model.plan.Plan;
import dev.pileus.model.store.InstanceKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// A move that an evacuation makes itself before the server's operation, since servers ignore the
/// rules that keep replicas apart. The released plan holds it as a [StartRisk].
///
/// @param service the title of the instance's rule
/// @param awaited whether the instance must be ready before the evacuation goes on, since another
///   replica still runs on the member
public record ReplicaMove(InstanceKey instance, String target, String service, boolean awaited) {
    /// The cause of a note whose subject is the seconds that its instances get to shut down.
    static final String SHUTDOWN = "shutdown";

    private static final String MOVED = "replicas.moved";
    private static final String AWAITED = "replicas.awaited";

    /// Returns the moves of a plan, in their order.
    public static List<ReplicaMove> in(Plan plan) {
        return StartRisk.outagesIn(plan).stream()
                .filter(ReplicaMove::isMove)
                .map(note ->
                        new ReplicaMove(
                                note.instances().getFirst(),
                                note.targets().getFirst(),
                                note.cause().subject(),
                                note.cause().textKey().equals(AWAITED)))
                .toList();
    }

    /// Returns whether a risk only announces such a move, or its shutdown limit.
    public static boolean isNote(StartRisk risk) {
        return isMove(risk) || risk.cause().textKey().equals(SHUTDOWN);
    }

    private static boolean isMove(StartRisk risk) {
        return List.of(MOVED, AWAITED).contains(risk.cause().textKey());
    }

    /// Returns the notes that name the shutdown limits of replicas, one for each limit.
    public static List<StartRisk> shutdownNotes(List<Instance> restarting) {
        var bySeconds = new LinkedHashMap<String, List<InstanceKey>>();
        for (var instance : restarting) {
            var limit = ShutdownLimit.beforeForce(instance);
            bySeconds
                    .computeIfAbsent(String.valueOf(limit.seconds()), _ -> new ArrayList<>())
                    .add(limit.instance());
        }
        return bySeconds.entrySet().stream()
                .map(group ->
                        StartRisk.ofReplicas(SHUTDOWN, group.getKey(), group.getValue(), List.of()))
                .toList();
    }

    public StartRisk note() {
        return StartRisk.ofReplicas(
                awaited ? AWAITED : MOVED, service, List.of(instance), List.of(target));
    }
}
