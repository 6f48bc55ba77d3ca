package dev.pileus.model.members.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.move.MoveMark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The progress of a running evacuation or restore for each instance, derived from one snapshot of
/// the cluster's state.
///
/// @param stages in the plan's order
public record MaintenanceProgress(SequencedMap<InstanceKey, Stage> stages) {
    /// The metadata key of the operation's progress text. Restores use the same key.
    private static final String TEXT = "evacuation_progress";

    /// Matches e.g. `Migrating "i3" in project "default" to "m1"`; newer servers append the
    /// transfer progress.
    private static final Pattern FORM =
            Pattern.compile("(Stopping|Migrating|Starting) \"([^\"]+)\" in project \"([^\"]+)\".*");

    /// Matches the target of a migration. A restore names the source instead.
    private static final Pattern TARGET = Pattern.compile("\" to \"([^\"]+)\"");

    /// Matches the amount in a text such as `web: 1.20GB (98.00MB/s)`.
    private static final Pattern BYTES = Pattern.compile(": ([\\d.]+)([kMGT]?B) \\(");

    public MaintenanceProgress {
        stages = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(stages));
    }

    /// The processing stage of one instance.
    public enum Stage {
        WAITING,
        STOPPING,
        MOVING,
        STARTING,
        DONE
    }

    /// Returns the number of instances that the server has finished processing.
    int done() {
        return (int) stages.values().stream().filter(Stage.DONE::equals).count();
    }

    /// An instance on its way from one member to another.
    ///
    /// @param copied how much of it has been copied, such as `62 %` or `1.2GB`; may be empty
    public record Transit(InstanceKey instance, String from, String to, String copied) {
        public Transit(InstanceKey instance, String from, String to) {
            this(instance, from, to, "");
        }
    }

    /// Returns the moves that any console is running, and the migrations that the server's
    /// evacuations and restores report, until they arrive.
    public static List<Transit> transits(ClusterImage image) {
        var running =
                image.operations().stream().filter(operation -> !operation.isFinished()).toList();
        var transits = new ArrayList<Transit>();
        running.forEach(operation -> transit(operation, image).ifPresent(transits::add));
        for (var instance : image.instances()) {
            MoveMark.of(instance)
                    .filter(mark -> mark.instance().equals(InstanceKey.of(instance)))
                    .filter(mark ->
                            instance.location().equals(mark.from())
                                    && !mark.isAbandoned(image.takenAt()))
                    .ifPresent(mark ->
                            transits.add(
                                    new Transit(
                                            mark.instance(),
                                            mark.from(),
                                            mark.to(),
                                            copied(mark, running))));
        }
        return transits;
    }

    /// Servers tell a share only for some copies, and otherwise the bytes so far.
    private static String copied(MoveMark mark, List<Operation> running) {
        for (var operation : running) {
            if (mark.isSubjectOf(operation)) {
                var bytes = BYTES.matcher(operation.progress());
                if (operation.share().orElse(0) > 0) {
                    return Math.round(100 * operation.share().orElseThrow()) + " %";
                }
                if (bytes.find()) {
                    return bytes.group(1) + " " + bytes.group(2);
                }
            }
        }
        return "";
    }

    private static Optional<Transit> transit(Operation operation, ClusterImage image) {
        var named = TARGET.matcher(operation.text(TEXT));
        var target = named.find() ? named.group(1) : operation.location();
        return present(operation)
                .filter(step -> step.stage() == Stage.MOVING)
                .flatMap(step -> image.instance(step.instance()))
                .filter(instance -> !instance.location().equals(target))
                .map(instance ->
                        new Transit(InstanceKey.of(instance), instance.location(), target));
    }

    /// Derives each instance's stage from the progress text of the member's operation and from the
    /// instance's state. Servers start on instances in order but may handle several at once, so an
    /// earlier instance counts as done only when it has moved, started or stopped as planned.
    public static MaintenanceProgress of(MaintenanceForecast forecast, ClusterImage image) {
        var present = present(forecast.member(), image);
        var goals = InstanceGoal.of(forecast);
        boolean known = present.filter(now -> goals.stream().anyMatch(now::isAbout)).isPresent();
        Map<InstanceKey, Instance> instances =
                image.instances().stream()
                        .collect(
                                Collectors.toMap(
                                        InstanceKey::of, Function.identity(), (one, _) -> one));
        var stages = new LinkedHashMap<InstanceKey, Stage>();
        boolean before = known;
        for (var goal : goals) {
            var now = present.filter(it -> it.isAbout(goal));
            before &= now.isEmpty();
            boolean met =
                    goal.changesSomething()
                            && Optional.ofNullable(instances.get(goal.key()))
                                    .filter(goal::isMetBy)
                                    .isPresent();
            var begun =
                    Optional.ofNullable(instances.get(goal.key()))
                            .map(one -> begun(goal, one))
                            .orElse(Stage.MOVING);
            boolean marked =
                    Optional.ofNullable(instances.get(goal.key()))
                            .flatMap(MoveMark::of)
                            .isPresent();
            var otherwise = met ? Stage.DONE : before || marked ? begun : Stage.WAITING;
            stages.put(goal.key(), now.map(Present::stage).orElse(otherwise));
        }
        return new MaintenanceProgress(stages);
    }

    /// Returns the stage of an instance that the server has begun to process.
    private static Stage begun(InstanceGoal goal, Instance instance) {
        if (!goal.isRightPlace(goal.from()) && instance.location().equals(goal.from())) {
            return Stage.MOVING;
        }
        return switch (goal.power()) {
            case UP -> instance.isUp() ? Stage.DONE : Stage.STARTING;
            case DOWN -> instance.isUp() ? Stage.STOPPING : Stage.DONE;
            case ANY -> Stage.DONE;
        };
    }

    private record Present(InstanceKey instance, Stage stage) {
        boolean isAbout(InstanceGoal goal) {
            return goal.key().equals(instance);
        }
    }

    private static Optional<Present> present(String member, ClusterImage image) {
        return image.operations().stream()
                .filter(operation -> operation.location().equals(member))
                .filter(operation -> !operation.isFinished())
                .map(MaintenanceProgress::present)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Present> present(Operation operation) {
        var matcher = FORM.matcher(operation.text(TEXT));
        return matcher.matches()
                ? Optional.of(
                        new Present(
                                new InstanceKey(matcher.group(3), matcher.group(2)),
                                stage(matcher.group(1))))
                : Optional.empty();
    }

    private static Stage stage(String verb) {
        return switch (verb) {
            case "Stopping" -> Stage.STOPPING;
            case "Starting" -> Stage.STARTING;
            default -> Stage.MOVING;
        };
    }
}
