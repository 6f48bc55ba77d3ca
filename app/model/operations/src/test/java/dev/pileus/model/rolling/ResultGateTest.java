package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultGateTest {
    private static final ResultFinding DIFFERS =
            ResultFinding.differs(
                    Phrase.verbatim("Port 80 leads nowhere."), Phrase.verbatim("Move it."));

    private final FakeCluster cluster = new FakeCluster(5);
    private final FakeConsole console =
            new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of("m4", "m5")));

    @Test
    void aHarmfulDifferencePausesUntilItIsGone() {
        cluster.findings = List.of(DIFFERS);
        console.answer(Choice.RESUME);

        assertThat(console.reason()).isEqualTo("Port 80 leads nowhere. Move it.");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();

        cluster.findings = List.of();
        console.answer(Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4", "m5");
    }

    @Test
    void anUnconfirmedRestorePausesBeforeTheNextMember() {
        console.until(_ -> !cluster.done(Step.REBOOT).isEmpty());
        cluster.findings =
                List.of(
                        ResultFinding.notConfirmed(
                                Phrase.verbatim("Unread."), Phrase.verbatim("503")));

        assertThat(console.paused().step()).isEqualTo(Step.RESTORE);
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");

        console.answer(Choice.APPROVE);
        assertThat(console.paused().members()).containsExactly("m5");
    }

    @Test
    void anotherTargetIsOnlyNoted() {
        cluster.findings = List.of(ResultFinding.noted(Phrase.verbatim("web is on m3.")));

        var step = console.finish().member("m4").orElseThrow().state(Step.EVACUATE);

        assertThat(FakeConsole.ENGLISH.text(step.note())).contains("web is on m3.");
    }

    @Test
    void closingTheConsoleDoesNotClearADifference() {
        cluster.findings = List.of(DIFFERS);
        console.paused();
        cluster.findings = List.of();
        console.reopen();
        assertThat(console.reason()).contains("Port 80");

        console.answer(Choice.RESUME);
        assertThat(console.reason()).contains("cannot be read again");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
        console.answer(Choice.APPROVE);
        console.finish();
    }

    @Test
    void anInstanceThatAnUnseenEvacuationLeftStoppedPauses() {
        cluster.extras = scene -> scene.add(Guest.running("web").on("m4"));
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.extras = scene -> scene.add(Guest.stopped("web").on("m1"));
        console.reopen();

        assertThat(console.reason()).contains("not running now: web");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }
}
