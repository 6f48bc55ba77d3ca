package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Retry;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.rolling.plan.RollingPlanner;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunBaseline;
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
    void aRunDoesNotStartBesideAnEvacuationThatKeepsItsRecord() {
        cluster.work = List.of(BACKUP);
        assertThat(refusal()).isEmpty();

        cluster.work = List.of(BACKUP.about(WorkClaim.of(WorkClaim.Kind.EVACUATION, "m2")));
        assertThat(refusal()).contains("Not during the evacuation of m2");
    }

    @Test
    void aRunDoesNotStartIfAMemberWasEvacuatedSinceItsPlan() {
        var planned = baseline();
        cluster.extras = scene -> scene.status("Evacuated", "m2");

        assertThat(refusal(planned)).startsWith("m2 has been evacuated since");
        assertThat(refusal()).isEmpty();
    }

    private RunBaseline baseline() {
        var request = FakeConsole.request(Job.REBOOT, List.of("m4"));
        return new RollingPlanner(request, cluster.survey()).plan().baseline();
    }

    private String refusal() {
        return refusal(baseline());
    }

    private String refusal(RunBaseline planned) {
        var refusal = CompetingWork.refusal(cluster, planned, Retry.immediately(2));
        return FakeConsole.texts(refusal.stream().toList());
    }

    @Test
    void noHostIsRebootedDuringABackupThatHasBegunSinceItsEvacuation() {
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.work = List.of(BACKUP);

        assertThat(console.reason()).contains("Not during a backup");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }
}
