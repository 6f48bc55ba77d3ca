package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Restores a member whose daemon is younger than the offline threshold.
@RealIncus
@ExtendWith(Desktop.class)
class WaitingRestoreIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String WAITS = "Waiting for the member’s heartbeat";

    @TempDir private Path settings;

    @Test
    void showsTheWaitAndCanBeCancelled(@OwnCluster IncusCluster incus) throws Exception {
        incus.launch("web", "m3", "-c", "limits.memory=64MiB");
        incus.client("config", "set", "cluster.offline_threshold=60");
        try (var window = new LiveConsole(settings)) {
            window.connect(incus.socket("m1"));
            window.clickCard("m3");
            incus.client("cluster", "evacuate", "--force", "m3");

            restartAndRestore(incus, window);
            awaitVerdict(window, Answer.WAIT);
            window.awaitSaid("It takes part in the restore of m3");
            window.photograph("restore-waits");
            window.click("#cancel-work");
            window.awaitNotice("The restore of m3 did not start.");

            restartAndRestore(incus, window);
            window.connect(incus.socket("m2"));
            window.awaitNotice("The restore of m3 did not start.");
            assertThat(incus.client("list", "-f", "csv", "-c", "sL")).matches("RUNNING,m[12]");

            restartAndRestore(incus, window);
            awaitVerdict(window, Answer.AFTER_EVACUATION);
            assertThat(window.says(WAITS)).isFalse();
            assertThat(incus.client("list", "-f", "csv", "-c", "sL")).isEqualTo("RUNNING,m3");
        }
    }

    private static void restartAndRestore(IncusCluster incus, LiveConsole window) {
        incus.stopDaemon("m3");
        incus.startDaemon("m3");
        awaitVerdict(window, Answer.NOW);
        window.dismissNotices();
        window.act("member.restore", new Entity.Member("m3"));
        window.click("#plan-run");
        window.awaitSaid(WAITS);
    }

    private static void awaitVerdict(LiveConsole window, Answer answer) {
        window.awaitImage(
                "the verdict " + answer,
                PATIENCE,
                image -> MemberVerdict.of(image, "m3").answer() == answer);
    }
}
