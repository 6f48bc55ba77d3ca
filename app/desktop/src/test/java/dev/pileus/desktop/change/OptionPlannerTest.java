package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OptionPlannerTest {
    private static final ClusterImage IMAGE = SampleCluster.image();

    private final BlockingQueue<Runnable> screen = new LinkedBlockingQueue<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<PlannedChange> shown = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final OptionPlanner planner =
            new OptionPlanner(new Tasks(screen::add), new Lifetime(), shown::add, failures::add);

    @Test
    void plansAtOnceWithoutAScriptlet() {
        planner.plan(setting("user.owner", "ann"), IMAGE);

        assertThat(shown).hasSize(1);
        assertThat(planner.pending().get()).isFalse();
    }

    @Test
    void runsAScriptletOnAnotherThread() throws InterruptedException {
        planner.plan(scriptlet("node1"), IMAGE);
        assertThat(planner.pending().get()).isTrue();

        takeResult();

        assertThat(shown).hasSize(1);
        assertThat(threads).hasSize(1).doesNotContain(Thread.currentThread());
        assertThat(planner.pending().get()).isFalse();
    }

    @Test
    void dropsThePlanOfAnOptionThatIsNoLongerChosen() throws InterruptedException {
        var second = scriptlet("node2");
        planner.plan(scriptlet("node1"), IMAGE);
        planner.plan(second, IMAGE);

        takeResult();
        assertThat(planner.pending().get()).isTrue();
        takeResult();

        assertThat(shown).containsExactly(second.plan());
        assertThat(failures).isEmpty();
    }

    @Test
    void plansTheUndoOfAScriptletOnAnotherThread() throws InterruptedException {
        var undo =
                new PlannedChange.FollowUp(
                        PlannedChange.FollowUp.UNDO, _ -> scriptlet("node2").plan());
        planner.plan(
                scriptlet("node1").followedBy(SettingsRequest.SUBJECT, undo, () -> IMAGE), IMAGE);
        takeResult();
        assertThat(threads).hasSize(1).doesNotContain(Thread.currentThread());
    }

    private void takeResult() throws InterruptedException {
        Objects.requireNonNull(screen.poll(2, TimeUnit.MINUTES)).run();
    }

    private PlanOption scriptlet(String target) {
        return setting(
                ScriptletSetup.KEY,
                "def instance_placement(request, candidate_members):\n  set_target('"
                        + target
                        + "')");
    }

    private PlanOption setting(String key, String value) {
        var request = SettingsRequest.of(IMAGE, key, value);
        return new PlanOption(
                Phrase.verbatim(""),
                () ->
                        () -> {
                            threads.add(Thread.currentThread());
                            return Planner.plan(request, PlanFacts.of(IMAGE, ""));
                        },
                Optional.empty(),
                _ -> Optional.empty(),
                Optional.of(new PlanOption.Source(request, PlanFacts.of(IMAGE, ""))));
    }
}
