package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.rolling.RollingRequest.Job;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MaintenanceStepsTest {
    private final FakeCluster cluster = new FakeCluster(4);
    private final FakeConsole console =
            new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of("m4")));

    @Test
    void repeatsARestoreUntilTheMemberHasStarted() {
        cluster.restoreRefusal = Optional.of("not started yet");
        console.until(_ -> cluster.done(Step.RESTORE).size() == 3);

        cluster.restoreRefusal = Optional.empty();
        console.finish();

        assertThat(cluster.evacuated).isEmpty();
    }

    @Test
    void pausesIfTheMemberNeverStarts() {
        cluster.restoreRefusal = Optional.of("not started yet");

        assertThat(console.reason()).contains("not started yet");
    }

    @Test
    void doesNotRepeatAfterAnotherRefusal() {
        cluster.restoreRefusal = Optional.of("disk full");

        assertThat(console.reason()).contains("disk full");
        assertThat(cluster.done(Step.RESTORE)).hasSize(1);
    }
}
