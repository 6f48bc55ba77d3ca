package dev.pileus.desktop.rolling;

import static dev.pileus.desktop.SampleCluster.NOW;
import static java.util.Objects.requireNonNull;

import dev.pileus.api.Product;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Role;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.rolling.state.RunState.Status;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.rolling.state.VersionBoard.Standing;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds the states of an update with reboots. Members go from the highest number to `node1`.
final class SampleRun {
    private static final List<Step> TURN =
            RollingRequest.of(Job.UPDATE_AND_REBOOT, List.of(), Product.INCUS).turnSteps();

    private final Map<String, Map<Step, StepState>> steps = new LinkedHashMap<>();
    private final Map<String, VersionBoard.Row> versions = new LinkedHashMap<>();
    private Status status = Status.RUNNING;
    private Phase phase = Phase.TURNS;
    private List<String> turn = List.of();
    private List<Gate> gates = List.of();
    private Optional<Hold> hold = Optional.empty();

    private SampleRun(int members) {
        for (int number = members; number > 0; number--) {
            var name = "node" + number;
            var own = new EnumMap<Step, StepState>(Step.class);
            TURN.forEach(step -> own.put(step, StepState.PENDING));
            steps.put(name, own);
            for (var step : List.of(Step.CHECK, Step.DOWNLOAD, Step.UPDATE)) {
                step(name, step, StepState.Status.DONE, "");
            }
            version(name, "7.0.2", Standing.CURRENT);
        }
    }

    /// Returns the run of the design's picture: node3, the third of five, is rebooting.
    static SampleRun rebooting() {
        return rebooting(5, 3);
    }

    static SampleRun rebooting(int members, int current) {
        var run = new SampleRun(members);
        for (int number = members; number > current; number--) {
            run.complete("node" + number, number - current);
        }
        var name = "node" + current;
        run.turn = List.of(name);
        run.gates =
                List.of(
                        gate(
                                Gate.State.OPEN,
                                name + " answers at its own address, with a new boot id"),
                        gate(Gate.State.OPEN, "Its 7 instances are back and running"),
                        gate(Gate.State.OPEN, "3 of 3 voters answer"),
                        gate(Gate.State.PASSED, "No new errors under Health"));
        return run.step(name, Step.EVACUATE, StepState.Status.DONE, "")
                .step(name, Step.COMMAND, StepState.Status.DONE, "")
                .step(name, Step.REBOOT, StepState.Status.RUNNING, "");
    }

    /// Returns a run in which node3 is evacuated, and waits for Ceph's consent to its reboot.
    static SampleRun waitingForCeph() {
        var run = rebooting();
        requireNonNull(run.steps.get("node3")).put(Step.REBOOT, StepState.PENDING);
        var why = Phrase.verbatim("12 placement groups would stop.");
        run.gates =
                List.of(
                        gate(Gate.State.PASSED, "No new errors under Health"),
                        new Gate(
                                Gate.Kind.CEPH,
                                Gate.State.OPEN,
                                Phrase.of("rollingrun.gate.ceph.needs", "node3", why)));
        return run;
    }

    /// Returns a run in which two members wait for the three others to be updated.
    static SampleRun updating() {
        var run = new SampleRun(5);
        run.phase = Phase.UPDATE;
        for (int number = 1; number <= 5; number++) {
            run.step("node" + number, Step.UPDATE, StepState.Status.RUNNING, "")
                    .version(
                            "node" + number,
                            number > 3 ? "" : "6.0.4",
                            number > 3 ? Standing.WAITING : Standing.BEHIND);
        }
        return run.step("node5", Step.BACKUP, StepState.Status.DONE, "");
    }

    static SampleRun finished() {
        var run = new SampleRun(5);
        for (int number = 1; number <= 5; number++) {
            run.complete("node" + number, number);
        }
        return run.in(Status.FINISHED);
    }

    private static Gate gate(Gate.State state, String text) {
        return new Gate(Gate.Kind.MEMBER, state, Phrase.verbatim(text));
    }

    /// Each turn takes six minutes.
    private void complete(String name, int turnsAgo) {
        var ended = NOW.minusSeconds(turnsAgo * 400L);
        var done =
                new StepState(
                        StepState.Status.DONE,
                        Optional.of(ended.minusSeconds(360)),
                        Optional.of(ended),
                        1,
                        true,
                        Phrase.verbatim(""));
        TURN.forEach(step -> requireNonNull(steps.get(name)).put(step, done));
    }

    SampleRun step(String member, Step step, StepState.Status now, String note) {
        requireNonNull(steps.get(member))
                .put(
                        step,
                        new StepState(
                                now,
                                Optional.of(NOW.minusSeconds(125)),
                                Optional.empty(),
                                1,
                                true,
                                Phrase.verbatim(note)));
        return this;
    }

    private SampleRun version(String member, String version, Standing standing) {
        versions.put(member, new VersionBoard.Row(member, version, standing));
        return this;
    }

    /// Moves the times of all steps into the past.
    SampleRun earlierBy(Duration time) {
        for (var own : steps.values()) {
            own.replaceAll((_, state) ->
                    new StepState(
                            state.status(),
                            state.began().map(moment -> moment.minus(time)),
                            state.ended().map(moment -> moment.minus(time)),
                            state.attempt(),
                            state.acknowledged(),
                            state.note()));
        }
        return this;
    }

    SampleRun in(Status other) {
        status = other;
        gates = List.of();
        return this;
    }

    SampleRun held(Hold why) {
        status = Status.PAUSED;
        hold = Optional.of(why);
        return this;
    }

    RunState state() {
        var members = new ArrayList<MemberRun>();
        steps.forEach((name, own) ->
                members.add(
                        new MemberRun(
                                name,
                                "https://" + name + ".invalid:8443",
                                role(name),
                                "6.0.4",
                                own,
                                List.of(),
                                Optional.empty())));
        return new RunState(
                "sample",
                RollingRequest.of(
                        Job.UPDATE_AND_REBOOT, List.copyOf(steps.keySet()), Product.INCUS),
                NOW.minusSeconds(1800),
                status,
                phase,
                members,
                turn,
                Optional.of(
                                new RunState.Waiting(
                                        gates, NOW.minusSeconds(48), Duration.ofMinutes(10)))
                        .filter(_ -> !gates.isEmpty()),
                hold,
                false,
                new VersionBoard(List.copyOf(versions.values())),
                List.of(),
                RunBaseline.NONE);
    }

    private static Role role(String name) {
        return switch (name) {
            case "node1" -> Role.LEADER;
            case "node2", "node3" -> Role.VOTER;
            case "node4" -> Role.STAND_BY;
            default -> Role.SPARE;
        };
    }
}
