package dev.pileus.model.rolling.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.rolling.state.VersionBoard.Standing;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunReportTest {
    private static final Instant NOW = Instant.parse("2026-11-20T15:00:00Z");
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final StepState.Status DONE = StepState.Status.DONE;

    @Test
    void aRunWithASkippedStepIsNeverGreen() {
        var skipped =
                new RunSummary(
                        run(RunState.Status.FINISHED, DONE, StepState.Status.SKIPPED, DONE, DONE));
        var whole = new RunSummary(run(RunState.Status.FINISHED, DONE, DONE, DONE, DONE));

        assertThat(skipped.isComplete()).isFalse();
        assertThat(skipped.remarks(NOW).getFirst().tone()).isEqualTo(Tone.CAUTION);
        assertThat(ENGLISH.text(skipped.remarks(NOW).getFirst().detail()))
                .isEqualTo("Steps were skipped on m1.");
        assertThat(whole.remarks(NOW).getFirst().tone()).isEqualTo(Tone.OK);
        assertThat(whole.currentStage()).isEqualTo(whole.stages().size());
    }

    @Test
    void aStoppedRunSaysWhatItLeavesBehind() {
        var remarks = new RunSummary(run(RunState.Status.STOPPED, DONE)).remarks(NOW);

        assertThat(remarks).hasSize(2).allMatch(remark -> remark.tone() == Tone.CAUTION);
        assertThat(ENGLISH.text(remarks.getLast().headline())).contains("m1");
    }

    @Test
    void logsEachChangeOnce() {
        var changes = new RunChanges(run(RunState.Status.RUNNING, StepState.Status.RUNNING));
        var rebooting = run(RunState.Status.RUNNING, DONE, StepState.Status.RUNNING);

        assertThat(changes.next(rebooting, NOW).stream().map(ENGLISH::text))
                .containsExactly(
                        "m1: Evacuate: done", "m1 is rebooting (1 of 1).", "Waiting: m1 is away");
        assertThat(changes.next(rebooting, NOW)).isEmpty();
    }

    @Test
    void aSilentMemberIsNotCountedAsUpToDate() {
        var board =
                new VersionBoard(
                        List.of(
                                new VersionBoard.Row("m1", "7.0.2", Standing.CURRENT),
                                new VersionBoard.Row("m2", "", Standing.SILENT)));

        assertThat(VersionTexts.summary(board).tone()).isEqualTo(Tone.CAUTION);
        assertThat(ENGLISH.text(VersionTexts.summary(board).sentences()))
                .isEqualTo("Not every member has told its version. No answer: m2.");
        assertThat(VersionTexts.sorted(board).getFirst().member()).isEqualTo("m2");
        assertThat(VersionTexts.summary(VersionBoard.EMPTY).tone()).isEqualTo(Tone.CAUTION);
    }

    @Test
    void groupsManualCommandsAndKeepsNamesInComments() {
        var hold =
                new Hold(
                        Hold.Kind.MANUAL,
                        List.of(),
                        Step.UPDATE,
                        List.of(),
                        Map.of("m10", "up", "m2", "up", "m3\nls", "other"),
                        List.of(),
                        Set.of());

        assertThat(ManualStep.script(ManualStep.of(hold)))
                .isEqualTo("# m2, m10\nup\n# m3 ls\nother\n");
    }

    @Test
    void formatsTimes() {
        assertThat(Stream.of(-5L, 48L, 600L, 3972L).map(Duration::ofSeconds).map(RunWords::clock))
                .containsExactly("0:00", "0:48", "10:00", "1:06:12");
    }

    @Test
    void hasATextForEveryConstant() {
        var phrases =
                Stream.of(
                                Stream.of(Step.values()).map(RunWords::step),
                                Stream.of(StepState.Status.values()).map(RunWords::status),
                                Stream.of(MemberRun.Role.values()).map(RunWords::role),
                                Stream.of(Standing.values()).map(VersionTexts::standing),
                                Stream.of(Job.values())
                                        .map(job ->
                                                RunWords.title(
                                                        RollingRequest.of(
                                                                job,
                                                                List.of("m1"),
                                                                Product.INCUS))))
                        .flatMap(some -> some);

        assertThat(phrases.map(ENGLISH::text)).noneMatch(text -> text.startsWith("rolling."));
    }

    /// Returns a reboot of one member whose first steps have these statuses.
    private static RunState run(RunState.Status status, StepState.Status... reached) {
        var steps = new EnumMap<Step, StepState>(Step.class);
        var turn = Job.REBOOT.turnSteps();
        for (int index = 0; index < turn.size(); index++) {
            steps.put(
                    turn.get(index),
                    index < reached.length
                            ? new StepState(
                                    reached[index],
                                    Optional.of(NOW),
                                    Optional.empty(),
                                    1,
                                    false,
                                    RunWords.NOTHING)
                            : StepState.PENDING);
        }
        var gate = new Gate(Gate.Kind.REBOOTED, Gate.State.OPEN, Phrase.verbatim("m1 is away"));
        return new RunState(
                "id",
                RollingRequest.of(Job.REBOOT, List.of("m1"), Product.INCUS),
                NOW,
                status,
                RunState.Phase.TURNS,
                List.of(
                        new MemberRun(
                                "m1",
                                "",
                                MemberRun.Role.VOTER,
                                "7.0.2",
                                steps,
                                List.of(),
                                Optional.empty())),
                List.of("m1"),
                Optional.of(new RunState.Waiting(List.of(gate), NOW, Duration.ofMinutes(1))),
                Optional.empty(),
                false,
                VersionBoard.EMPTY,
                List.of(),
                RunBaseline.NONE);
    }
}
