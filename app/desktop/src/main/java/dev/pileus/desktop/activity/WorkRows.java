package dev.pileus.desktop.activity;

import dev.pileus.desktop.activity.Activity.OngoingWork;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.operations.OperationWork.OnInstance;
import dev.pileus.model.cluster.operations.OperationWork.Verb;
import dev.pileus.model.cluster.operations.RunningOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/// Gives a move one bar. Servers run an operation for the request, one that sends the instance and
/// one that creates it on the target, and the console may run a plan around them.
final class WorkRows {
    private WorkRows() {}

    /// Returns the rows of the operations that still run. An evacuation or a restore comes before
    /// the moves that are part of it.
    static List<OngoingWork> of(List<RunningOperation> operations) {
        var groups = new LinkedHashMap<Object, List<RunningOperation>>();
        for (var one : operations) {
            if (!one.stage().isOver()) {
                groups.computeIfAbsent(key(one), _ -> new ArrayList<>()).add(one);
            }
        }
        return groups.values().stream()
                .sorted(Comparator.comparing(parts -> !concernsMember(parts.getFirst())))
                .map(WorkRows::row)
                .toList();
    }

    /// Returns the plans, each with the progress of its migration, and then the other operations.
    static List<OngoingWork> merge(List<OngoingWork> plans, List<OngoingWork> operations) {
        var rest = new ArrayList<>(operations);
        var rows = new ArrayList<OngoingWork>();
        for (var plan : plans) {
            var own =
                    rest.stream()
                            .filter(one ->
                                    one.subject().isPresent()
                                            && one.subject().equals(plan.subject()))
                            .findFirst();
            own.ifPresent(rest::remove);
            rows.add(own.map(one -> withProgress(plan, one)).orElse(plan));
        }
        rows.addAll(rest);
        return rows;
    }

    private static boolean concernsMember(RunningOperation operation) {
        return operation.work() instanceof OperationWork.Evacuating
                || operation.work() instanceof OperationWork.Restoring;
    }

    private static Object key(RunningOperation operation) {
        return operation.work() instanceof OnInstance(var verb, var instance)
                        && (verb == Verb.MIGRATING || verb == Verb.CREATING)
                ? instance
                : operation.id();
    }

    private static OngoingWork row(List<RunningOperation> parts) {
        var main =
                Collections.max(
                        parts,
                        Comparator.comparing(WorkRows::migrates)
                                .thenComparing(RunningOperation::cancellable));
        var reporting =
                parts.stream()
                        .filter(one -> !one.progress().step().isEmpty())
                        .findFirst()
                        .orElse(main);
        var row = withProgress(WorkTexts.row(main), WorkTexts.row(reporting));
        return migrates(main) && main.work() instanceof OnInstance(_, var instance)
                ? row.about(new Entity.Instance(instance.project(), instance.name()))
                : row;
    }

    private static boolean migrates(RunningOperation operation) {
        return operation.work() instanceof OnInstance(var verb, _) && verb == Verb.MIGRATING;
    }

    private static OngoingWork withProgress(OngoingWork work, OngoingWork part) {
        return new OngoingWork(
                work.id(),
                work.title(),
                part.detail(),
                part.share().isPresent() ? part.share() : work.share(),
                part.left(),
                work.mayCancel(),
                work.session(),
                work.subject());
    }
}
