package dev.pileus.model.repair.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShutdownDiagnosisTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private final OutageScene scene = new OutageScene();

    ShutdownDiagnosisTest() {
        var job =
                new WorkRecord(
                        "0000000a",
                        WorkClaim.ofAll(WorkClaim.Kind.SHUTDOWN),
                        new ConsoleProcess("ann@laptop", 1),
                        "new UPS",
                        OutageScene.NOW,
                        OutageScene.NOW);
        var hosts =
                Stream.of("m1", "m2", "m3")
                        .map(name -> new ShutdownRecord.Host(name, "", true, false));
        scene.shutdown =
                Optional.of(
                        ShutdownRecord.of(job)
                                .withHosts(hosts.toList())
                                .at(ShutdownRecord.Stage.OFF));
        scene.hasLeader = false;
        scene.m2.port(State.SILENT);
        scene.m3.port(State.SILENT);
    }

    @Test
    void aHostThatIsStillOnIsNamedAndNotStarted() {
        scene.m1.stopped();

        var diagnosis = scene.diagnosis();

        assertThat(scene.causes()).containsExactly("m1 SHUT_DOWN", "m2 SHUT_DOWN", "m3 SHUT_DOWN");
        assertThat(ENGLISH.text(diagnosis.summary().sentences()))
                .contains(
                        "The cluster is shut down (ann@laptop",
                        "m1 is switched on",
                        "2 of m1, m2, m3");
        assertThat(diagnosis.faulty()).isEmpty();
        assertThat(WayOut.of(diagnosis).stream().filter(WayOut::recommended)).isEmpty();
    }

    @Test
    void aDaemonThatIsStoppedLongAfterwardsIsAFault() {
        scene.shutdown =
                scene.shutdown.map(
                        one -> one.by(one.work().postponed(OutageScene.NOW.minusSeconds(3600))));
        scene.m1.stopped();

        assertThat(scene.causes()).contains("m1 DAEMON_STOPPED");
    }

    @Test
    void aFaultThatWouldKeepAMemberDownIsStillReported() {
        scene.m1.stopped().host("space 0 4096 10 100");

        assertThat(scene.causes()).contains("m1 DISK_FULL");
        assertThat(scene.diagnosis().summary().tone()).isEqualTo(Tone.DANGER);
    }
}
