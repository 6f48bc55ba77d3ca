package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.client.login.LoginProblem;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MaintenanceStepsTest {
    private final FakeCluster cluster = new FakeCluster(4);
    private final FakeConsole console =
            new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of("m4")));

    @Test
    void repeatsARestoreUntilTheMemberHasStarted() {
        cluster.restoreRefusal = Optional.of(Phrase.verbatim("not started yet"));
        console.until(_ -> cluster.done(Step.RESTORE).size() == 3);

        cluster.restoreRefusal = Optional.empty();
        console.finish();

        assertThat(cluster.evacuated).isEmpty();
    }

    @Test
    void restoresOnlyOnceTheLeaderHasTheHeartbeat() {
        cluster.unheard.add("m4");

        assertThat(console.reason()).contains("the leader has not recorded its heartbeat");
        assertThat(cluster.done(Step.RESTORE)).isEmpty();

        cluster.unheard.clear();
        console.answer(Hold.Choice.RESUME);
        console.finish();
        assertThat(cluster.evacuated).isEmpty();
    }

    @Test
    void startsWhatARestoreStoppedWhileNoConsoleWatched() {
        var idle = displaced(Guest.stopped("idle"));
        cluster.extras = scene -> scene.add(idle).add(displaced(Guest.running("web")));
        cluster.restoreRefusal = Optional.of(Phrase.verbatim("disk full"));
        console.until(_ -> cluster.done(Step.RESTORE).size() == 1);

        cluster.extras = scene -> scene.add(idle).add(displaced(Guest.stopped("web")));
        console.reopen();
        console.until(_ -> cluster.done(Step.RESTORE).size() == 2);

        assertThat(cluster.started).containsExactly(new InstanceKey("default", "web"));
    }

    @Test
    void notesTheInstancesThatDoNotReturn() {
        var visitor = Guest.running("api").with(Instance.EVACUATE_ORIGIN, "removed");
        cluster.extras =
                scene -> scene.add(visitor.on(cluster.done(Step.EVACUATE).isEmpty() ? "m4" : "m1"));
        assertThat(console.reason()).contains("api came from removed");

        console.answer(Hold.Choice.APPROVE);
        console.finish();

        assertThat(console.run().notes())
                .map(note ->
                        new Messages(Language.ENGLISH, Clock.systemUTC()).text(note.sentences()))
                .containsOnlyOnce("api ran on m4, but does not return to it.");
    }

    private static Guest displaced(Guest guest) {
        return guest.on("m1").with(Instance.EVACUATE_ORIGIN, "m4");
    }

    @Test
    void pausesBeforeTheRebootUntilThereIsANewLogin() {
        console.until(_ -> cluster.done(Step.EVACUATE).size() == 1);
        cluster.loginEnded = true;
        console.answer(Hold.Choice.RESUME);
        console.idle();
        assertThat(console.reason()).contains("Log in again");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
        cluster.loginEnded = false;
        console.answer(Hold.Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.EVACUATE)).hasSize(1);
        assertThat(cluster.done(Step.REBOOT)).hasSize(1);
    }

    @Test
    void doesNotFailAStepForALapseOfTheLogin() {
        cluster.restoreRefusal =
                Optional.of(
                        Phrase.of(
                                "plan.result.words",
                                "m4",
                                "POST /1.0",
                                LoginTexts.of(LoginProblem.ENDED, "")));
        console.until(_ -> cluster.done(Step.RESTORE).size() == 1);
        cluster.restoreRefusal = Optional.empty();
        console.finish();
        assertThat(cluster.evacuated).isEmpty();
    }

    @Test
    void pausesIfTheMemberNeverStarts() {
        cluster.restoreRefusal = Optional.of(Phrase.verbatim("not started yet"));

        assertThat(console.reason()).contains("not started yet");
    }

    @Test
    void doesNotRepeatAfterAnotherRefusal() {
        cluster.restoreRefusal = Optional.of(Phrase.verbatim("disk full"));

        assertThat(console.reason()).contains("disk full");
        assertThat(cluster.done(Step.RESTORE)).hasSize(1);
    }
}
