package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What a running plan says while the cluster cannot be read.
@ExtendWith(Desktop.class)
class PlanActivityIT {
    private static final String STEP = "Step 5 of 5";
    private static final String LOST = "The connection was lost, so the result is not known yet. ";
    private static final ClusterImage DOWN =
            SampleCluster.interrupted(
                    new Link.Interrupted(new Trouble.NoAnswer("no answer"), SampleCluster.NOW));

    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);
    private final Lifetime lifetime = new Lifetime();
    private final PlanRun run =
            new PlanRun(
                    Planner.plan(
                            new RevokeTokenRequest("m4"), PlanFacts.of(ClusterImage.nothing(), "")),
                    Set.of());

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        console.close();
    }

    @Test
    void tellsOfALostConnectionUntilThePlanAdvancesAgain() {
        start();
        assertThat(progress()).isEqualTo(STEP);

        console.show(DOWN);
        assertThat(progress()).isEqualTo(LOST + STEP);
        assertThat(FxThread.ask(run::isRunning)).isTrue();
        console.photograph("plan-link-lost");

        tell("Reading");
        assertThat(progress()).isEqualTo(LOST + "Reading");

        console.show(SampleCluster.image());
        assertThat(progress()).as("the answer is still missing").isEqualTo(LOST + "Reading");

        tell("Reading again");
        assertThat(progress()).isEqualTo("Reading again");
    }

    @Test
    void ignoresTheOutageInWhichARepairBegins() {
        console.show(DOWN);

        start();

        assertThat(progress()).isEqualTo(STEP);
    }

    @Test
    void showsAClockForALongStep() {
        Desktop.act(() -> {
            run.tell(Phrase.verbatim(STEP), 0.8);
            run.tick(SampleCluster.NOW);
            run.tick(SampleCluster.NOW.plusSeconds(65));
        });
        assertThat(said()).isEqualTo(STEP + " · 1:05");

        Desktop.act(() -> run.tell(Phrase.verbatim("Reading"), 0.9));
        assertThat(said()).isEqualTo("Reading");
    }

    private String said() {
        return FxThread.ask(() -> console.shell().messages().get().text(run.status().get().said()));
    }

    private void start() {
        var job = new PlanJob(new Entity.Member("m4"), List.of(), false);
        Desktop.act(() -> {
            var shell = console.shell();
            shell.activityOpen().set(true);
            new PlanActivity(
                            console.activity(),
                            shell,
                            console.cluster().image(),
                            lifetime,
                            lifetime)
                    .show(new RunningPlans().add(job, run));
        });
        tell(STEP);
    }

    private void tell(String progress) {
        Desktop.act(() -> run.tell(Phrase.verbatim(progress), 0.8));
    }

    private String progress() {
        Desktop.settle();
        return FxThread.ask(() -> {
            var plan = console.activity().plans().getFirst();
            return console.shell().messages().get().text(plan.detail());
        });
    }
}
