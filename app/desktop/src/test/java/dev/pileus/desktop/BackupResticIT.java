package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.job.SystemJob;
import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResults;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealRestic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The window creates a restic repository, schedules backups into it, and restores from it.
@RealIncus
@RealRestic
@ExtendWith(Desktop.class)
class BackupResticIT {
    private static final String LAUNCHER = "pileus.door";

    @TempDir private Path settings;
    @TempDir private Path nas;

    @AfterEach
    void forgetTheStandIns() {
        System.clearProperty(LAUNCHER);
        System.clearProperty(SystemJob.SHELL);
    }

    @Test
    void backsUpIntoARepositoryAndRestores() throws Exception {
        SampleBackups.standInForTheScheduler(nas);
        System.setProperty(LAUNCHER, "../../pileus");
        try (var cluster = IncusCluster.start(ClusterOptions.size(1));
                var window = new LiveConsole(settings)) {
            // Only an isolated ID map lets a privileged container start unprivileged here.
            cluster.client("profile", "set", "default", "security.idmap.isolated=true");
            cluster.client("init", RealCluster.IMAGE, "web", "-c", "user.note=kept");
            window.connect(cluster.issueTrustToken("console"), "tokyo");
            window.resize(1100, 700);
            Desktop.act(() -> window.console().shell().activityOpen().set(false));
            setsUp(window);
            for (int run = 0; run < 2; run++) {
                window.click("#backups-run");
                runPlan(window, "is complete");
            }
            window.awaitSaid("added at most");
            prunes(window);
            asksForAnotherPassword(window);
            window.awaitSaid("1 archive");
            inspect(window, "list");
            window.click("#backup-copies-files");
            window.awaitSaid("sbin");
            window.photograph("backups-restic-files");
            window.click("#files-close");

            SampleBackups.openRow(window, 0);
            window.click("#backup-verify");
            window.awaitNotice("All files in the backup");
            window.dismissNotices();
            window.click("#backup-test");
            window.click("#wizard-next");
            runPlan(window, "Only started: 1. Failed or not tested: 0.");
            cluster.client("delete", "web");
            window.click("#backup-restore");
            window.click("#wizard-next");
            window.awaitClickable("#restore-member-m1");
            window.click("#wizard-next");
            runPlan(window, "Restored 1 archive");
            assertThat(cluster.client("config", "get", "web", "user.note")).isEqualTo("kept");
            givesNoVerdictWithoutTheRepository(window);
        }
    }

    private void setsUp(LiveConsole window) throws IOException {
        window.click("#nav-backups");
        window.click("#backups-begin");
        window.click("#backup-kind-restic");
        window.type("#backup-repository", nas.resolve("restic").toString());
        window.type(
                "#backup-password-file",
                Files.writeString(nas.resolve("password"), "sesame").toString());
        assertThat(window.shows("#backup-source-typed")).isFalse();
        window.click("#wizard-next");
        window.awaitSaid("If the password is lost");
        assertThat(nas.resolve("restic")).doesNotExist();
        inspect(window, "create");
        window.click("#wizard-remedy");
        window.type("#backup-time", "3:30");
        window.click("#wizard-next");
        window.awaitSaid("One step is left");
        window.awaitSaid("Not enabled");
        window.click("#wizard-next");
        window.awaitSaid("The schedule is enabled");
        window.click("#wizard-cancel");
        window.awaitSaid("Enabled ·");
    }

    private void givesNoVerdictWithoutTheRepository(LiveConsole window) throws IOException {
        window.click("#backup-test");
        window.click("#wizard-next");
        window.awaitClickable("#plan-cancel");
        Files.move(nas.resolve("restic"), nas.resolve("away"));
        runPlan(window, "did not finish");
        var store = BackupStores.of("restic:" + nas.resolve("restic"), settings);
        assertThat(ProofResults.of(settings, store).read())
                .extracting(ProofResult::verdict)
                .containsExactly(ProofResult.Verdict.STARTED);
    }

    private static void prunes(LiveConsole window) {
        window.click("#backups-prune");
        window.type("#backup-keep-last", "1");
        List.of("daily", "weekly", "monthly")
                .forEach(rule -> window.type("#backup-keep-" + rule, ""));
        window.click("#wizard-next");
        runPlan(window, "Deleted");
    }

    private void asksForAnotherPassword(LiveConsole window) {
        window.run("backups.do.folder");
        window.click("#backup-kind-restic");
        window.type("#backup-repository", nas.resolve("restic").toString());
        window.click("#backup-source-typed");
        window.type("#backup-password-typed", "barley");
        window.click("#wizard-next");
        window.awaitSaid("The password does not open");
        window.type("#backup-password-typed", "sesame");
        window.click("#wizard-next");
        window.awaitShown("the list", () -> !window.shows(".dialog-card"));
    }

    private static void runPlan(LiveConsole window, String outcome) {
        window.awaitClickable("#plan-cancel");
        if (window.shows("#plan-acknowledgement")) {
            window.click("#plan-acknowledgement");
        }
        window.click("#plan-run");
        window.awaitNotice(outcome);
        window.dismissNotices();
    }

    private static void inspect(LiveConsole window, String name) {
        window.photographInAllLooks("backups-restic-" + name);
        window.assertNothingCut(window.shows(".dialog-card") ? ".dialog-card" : "#view");
    }
}
