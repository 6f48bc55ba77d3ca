package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The consistency of a backup and its restore test in the window.
@RealIncus
@ExtendWith(Desktop.class)
class BackupProofViewIT {
    @TempDir private Path settings;
    @TempDir private Path folder;

    @Test
    void showsHowEachInstanceWasReadAndTested() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1));
                var window = new LiveConsole(Desktop.fresh(settings))) {
            // Only an isolated ID map lets these privileged containers start unprivileged here.
            cluster.client("profile", "set", "default", "security.idmap.isolated=true");
            cluster.client("launch", RealCluster.IMAGE, "db", "-c", "user.pileus.backup.test=true");
            cluster.client(
                    "launch",
                    RealCluster.IMAGE,
                    "mail",
                    "-c",
                    "user.pileus.backup.test=false",
                    "-c",
                    "user.pileus.backup.consistency=snapshot");
            window.connect(cluster.issueTrustToken("console"), "tokyo");
            window.resize(1100, 700);
            Desktop.act(() -> window.console().shell().activityOpen().set(false));

            window.run("backups.do.run");
            window.type("#backup-folder", folder.toString());
            window.click("#backup-consistency-pause");
            window.type("#backup-max-pause", "soon");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.type("#backup-max-pause", "600");
            inspect(window, "consistency");
            runPlan(window, "is complete");
            assertThat(new BackupFolder(folder).read("latest").items())
                    .extracting(item -> item.capture().method())
                    .containsExactly(Capture.Method.PAUSED, Capture.Method.RUNNING);
            window.awaitSaid("Never");
            window.awaitSaid("may hold a corrupt database");

            window.click("#backups-test");
            inspect(window, "test");
            runPlan(window, "did not pass its test");
            window.awaitSaid("started, check passed");
            window.awaitSaid("started, check failed");
            window.awaitSaid("1 of 2 failed");
            cluster.client("init", "--empty", "new");
            window.awaitSaid("No backup");
            inspect(window, "tested");
            assertThat(cluster.client("project", "list", "-f", "csv"))
                    .doesNotContain("pileus-test");

            asksBeforeItRestoresWhatHasFailed(window);
        }
    }

    /// The first of the copies is the one that has failed.
    private static void asksBeforeItRestoresWhatHasFailed(LiveConsole window) {
        window.click("#backup-copies-files");
        window.awaitSaid("failed its test for default/mail");
        window.photograph("backups-failed-files");
        window.click("#files-close");
        window.click("#backup-copies-link");
        window.click("#wizard-next");
        window.awaitClickable("#restore-failed");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        inspect(window, "failed-restore");
        window.click("#restore-failed");
        window.click("#wizard-next");
        window.awaitClickable("#plan-run");
    }

    private static void runPlan(LiveConsole window, String outcome) {
        window.click("#wizard-next");
        window.awaitClickable("#plan-cancel");
        inspect(window, "test-plan");
        window.click("#plan-run");
        window.awaitNotice(outcome);
        window.dismissNotices();
    }

    private static void inspect(LiveConsole window, String name) {
        window.photographInAllLooks("backups-" + name);
        window.assertNothingCut(window.shows(".dialog-card") ? ".dialog-card" : "#view");
    }
}
