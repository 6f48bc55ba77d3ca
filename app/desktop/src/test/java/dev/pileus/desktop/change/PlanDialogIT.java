package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// What the dialog does for every kind of change.
@ExtendWith(Desktop.class)
class PlanDialogIT {
    private final PlanWindow window = new PlanWindow(SampleCluster.image());

    @AfterEach
    void close() {
        window.close();
    }

    /// Starts things that are called `web-100` and so on.
    private record Sample(int count, boolean isDestructive) implements StepPlan {
        @Override
        public String key() {
            return "instances.start.";
        }

        @Override
        public List<Object> arguments() {
            return List.of("web-100", count);
        }

        @Override
        public Optional<Phrase> acknowledgement() {
            return isDestructive ? Optional.of(Phrase.verbatim("I know.")) : Optional.empty();
        }

        @Override
        public List<Step> steps() {
            return IntStream.range(0, count)
                    .mapToObj(index ->
                            new Step(
                                    "web-" + (100 + index),
                                    Phrase.of("plan.startsAgain"),
                                    Phrase.verbatim(""),
                                    "incus start web-" + (100 + index),
                                    new Nothing()))
                    .toList();
        }
    }

    private record Nothing() implements Task {
        @Override
        public void run(StepContext context) {
            throw new IllegalStateException("Not in this test");
        }
    }

    private PlanWindow show(Sample change) {
        return window.open(change, Language.ENGLISH, Theme.LIGHT);
    }

    @Test
    void runsTheChangeThatItShows() {
        var change = new Sample(2, false);
        show(change).click("#plan-run");
        assertThat(window.asked()).containsExactly(change);
    }

    @Test
    void wantsAWordBeforeSomethingIsLost() {
        show(new Sample(1, true));
        assertThat(window.button("#plan-run").isDisabled()).isTrue();
        assertThat(window.button("#plan-run").isDefaultButton()).isFalse();

        Desktop.act(() -> ((CheckBox) window.node("#plan-acknowledgement")).setSelected(true));

        assertThat(window.button("#plan-run").isDisabled()).isFalse();
    }

    @Test
    void offersTheRestAgainAfterAFailure() {
        var change = new Sample(2, false);
        var execution = new PlanRun(change, Set.of());
        var remark =
                new Remark(
                        Tone.DANGER,
                        Phrase.verbatim("web-101 did not start."),
                        Phrase.verbatim("No space left"));
        var failed = new PlanSheet.State(Phrase.of("plan.stage.failed"), Tone.DANGER);
        window.open(change, Optional.of(execution), Language.ENGLISH, Theme.LIGHT);
        assertThat(window.button("#plan-run").isDisabled()).isTrue();

        Desktop.act(() ->
                execution.end(
                        new Outcome(
                                false,
                                List.of(remark),
                                Map.of(change.steps().getLast(), failed),
                                Optional.empty())));

        assertThat(window.says("No space left")).isTrue();
        assertThat(window.button("#plan-run").getText()).isEqualTo("Try the rest again");
        window.photograph("plan-failed");
    }

    @Test
    void saysThatTheResultIsOpenOnceTheConnectionIsLost() {
        var change = new Sample(2, false);
        var execution = new PlanRun(change, Set.of());
        var connected = SampleCluster.image().link();
        var lost = new Link.Interrupted(new Trouble.NoAnswer("no answer"), SampleCluster.NOW);
        var notice = "The connection was lost, so the result is not known yet. Step 2 of 2";
        window.open(change, Optional.of(execution), Language.ENGLISH, Theme.LIGHT);

        Desktop.act(() -> {
            execution.observeLink(connected);
            execution.tell(Phrase.verbatim("Step 2 of 2"), 0.5);
            execution.observeLink(lost);
        });
        assertThat(window.says(notice)).isTrue();
        assertThat(window.button("#plan-run").isDisabled()).isTrue();

        Desktop.act(() -> execution.observeLink(connected));
        assertThat(window.says(notice)).as("the answer is still missing").isTrue();

        Desktop.act(() -> execution.tell(Phrase.verbatim("Step 2 of 2"), 0.9));
        assertThat(window.says(notice)).isFalse();
    }

    @Test
    void aLongPlanIsReadByKeysAsWell() {
        show(new Sample(30, false));
        var robot = new SceneRobot();
        assertThat(rowsInSight().getFirst()).isZero();

        robot.push(KeyCode.PAGE_DOWN);
        assertThat(rowsInSight().getFirst()).isPositive();
        robot.push(KeyCode.END);
        assertThat(rowsInSight().getLast()).isEqualTo(29);
        robot.push(KeyCode.HOME);
        assertThat(rowsInSight().getFirst()).isZero();

        Desktop.act(() -> window.node("#plan-instances").requestFocus());
        robot.push(KeyCode.DOWN);
        assertThat(rowsInSight().getFirst()).isEqualTo(1);
    }

    private List<Integer> rowsInSight() {
        Desktop.settle();
        return FxThread.ask(() -> {
            var flow = (VirtualFlow<?>) window.scene().lookup("#plan-instances .virtual-flow");
            return List.of(
                    flow.getFirstVisibleCell().getIndex(), flow.getLastVisibleCell().getIndex());
        });
    }
}
