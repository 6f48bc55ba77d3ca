package dev.pileus.model.members.maintenance;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.members.maintenance.StartFaults.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Takes the steps in which an instance meets a fault on its way: in an evacuation, a move or a
/// restore. A fault lasts for one step, and may be on members that the instance does not go to.
final class FaultOperator {
    private final StartFaults faults;
    private final ForecastTrial trial;
    private final RandomGenerator random;

    enum Action {
        EVACUATE,
        MOVE,
        RESTORE
    }

    FaultOperator(StartFaults faults, ForecastTrial trial, RandomGenerator random) {
        this.faults = faults;
        this.trial = trial;
        this.random = random;
        faults.prepare();
    }

    /// Takes a random step, and returns its description; empty if the cluster does not allow it.
    Optional<String> step() {
        var fault = pick(Fault.values());
        var action =
                switch (fault) {
                    // An evacuation ignores backups, and a move is not begun.
                    case STORED_BACKUP -> Action.RESTORE;
                    // An evacuated member takes no new instance.
                    case TAKEN_ADDRESS -> random.nextBoolean() ? Action.EVACUATE : Action.MOVE;
                    default -> pick(Action.values());
                };
        return step(fault, action, random.nextBoolean());
    }

    private <T> T pick(T[] options) {
        return options[random.nextInt(options.length)];
    }

    /// Takes one step.
    ///
    /// @param everywhere whether all targets get the fault, if that needs no restart
    Optional<String> step(Fault fault, Action action, boolean everywhere) {
        var image = trial.settledImage();
        var online =
                new ArrayList<>(
                        image.members().stream()
                                .filter(one ->
                                        one.answers() && one.condition() == MemberStatus.ONLINE)
                                .map(MemberImage::name)
                                .toList());
        if (online.size() < 2 || (fault.restartsDaemon() && Quorum.of(image).survives() == 0)) {
            return Optional.empty();
        }
        Collections.shuffle(online, random);
        var source = online.getFirst();
        var others =
                online.stream()
                        .skip(1)
                        .sorted(
                                Comparator.<String>comparingInt(
                                                name -> image.instancesOn(name).size())
                                        .thenComparing(name -> name))
                        .toList();
        var faulty =
                action == Action.RESTORE
                        ? List.of(source)
                        : others.subList(
                                0, everywhere && !fault.restartsDaemon() ? others.size() : 1);
        faults.launch(fault, source, online);
        trial.settledImage();
        boolean done = action != Action.RESTORE || trial.evacuate(source);
        if (done) {
            faulty.forEach(member -> faults.inject(fault, member));
            if (fault.restartsDaemon() || fault == Fault.TAKEN_ADDRESS) {
                trial.settledImage();
            }
            done =
                    trial.underFault(() ->
                            switch (action) {
                                case EVACUATE -> trial.evacuate(source);
                                case RESTORE -> trial.restore(source);
                                case MOVE ->
                                        trial.move(
                                                new InstanceKey("default", StartFaults.PROBE),
                                                everywhere ? others.getFirst() : others.getLast());
                            });
        }
        faults.repair();
        if (action == Action.RESTORE) {
            // Starts the member's networks again.
            trial.settledImage();
            trial.restore(source);
        }
        return done
                ? Optional.of("%s %s with %s on %s".formatted(action, source, fault, faulty))
                : Optional.empty();
    }
}
