package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OtherWorkGateTest {
    private static final WorkRecord BACKUP =
            new WorkRecord(
                    "0000000a",
                    WorkClaim.of(WorkClaim.Kind.BACKUP),
                    new ConsoleProcess("cron@vault", 1),
                    "",
                    Instant.EPOCH,
                    Instant.MAX);

    private final FakeCluster cluster = new FakeCluster(5);
    private final FakeConsole console =
            new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of("m4", "m5")));

    @Test
    void noMemberIsEvacuatedDuringABackup() {
        cluster.work = List.of(BACKUP);

        assertThat(console.reason()).contains("Not during a backup", "cron@vault");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();

        cluster.work = List.of();
        console.answer(Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    @Test
    void noHostIsRebootedDuringABackupThatHasBegunSinceItsEvacuation() {
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.work = List.of(BACKUP);

        assertThat(console.reason()).contains("Not during a backup");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }
}
