package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Backups in the window, from the set-up to the recovery of a lost cluster.
@RealIncus
@ExtendWith(Desktop.class)
class BackupJourneyIT {
    private static final String LAUNCHER = "pileus.door";
    private static final Entity WEB = new Entity.Instance("default", "web");

    @TempDir private Path settings;
    @TempDir private Path folder;

    @BeforeEach
    void nameTheLauncher() {
        System.setProperty(LAUNCHER, "../../pileus");
    }

    @AfterEach
    void forgetTheLauncher() {
        System.clearProperty(LAUNCHER);
    }

    @Test
    void backsUpAndRestores() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var window = open(cluster, "tokyo")) {
            cluster.client("init", RealCluster.IMAGE, "web", "--target=m1", "-c", "user.note=kept");
            cluster.client("init", RealCluster.IMAGE, "db", "--target=m2");
            cluster.client("storage", "volume", "create", "default", "uploads", "--target=m1");
            cluster.client("config", "set", "user.site=tokyo");
            setsUp(window);
            backsUpAndVerifies(window);
            restoresADeletedInstance(window, cluster);
            prunes(window);
            plansAVolumeAndAProject(window);
            cancels(window, cluster);
            namesAnIncompleteBackup(window, cluster);
            turnsOff(window);
        }
        try (var empty = IncusCluster.start(ClusterOptions.size(1));
                var window = open(empty, "osaka")) {
            new SampleBackups(folder).openIn(window);
            var states = new BackupFolder(folder).list().stream().map(StoredBackup::state).toList();
            SampleBackups.openRow(window, states.indexOf(StoredBackup.State.COMPLETE));
            window.click("#backup-restore");
            window.click("#restore-settings");
            inspect(window, "restore-settings");
            window.click("#wizard-next");
            window.awaitClickable("#restore-member-m2");
            inspect(window, "mapping");
            window.click("#wizard-next");
            runPlan(window, "Restored 3 archives");
            assertThat(empty.client("list", "-f", "csv", "-c", "nL").lines())
                    .containsExactly("db,m1", "web,m1");
            assertThat(empty.client("config", "get", "user.site")).isEqualTo("tokyo");
        }
    }

    private void setsUp(LiveConsole window) {
        window.click("#nav-backups");
        inspect(window, "empty");
        window.click("#backups-begin");
        window.type("#backup-folder", folder.toString());
        window.click("#wizard-next");
        window.type("#backup-time", "25:00");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#backup-time", "3:30");
        window.type("#backup-keep-last", "5");
        inspect(window, "times");
        window.click("#wizard-next");
        window.awaitSaid("systemctl");
        inspect(window, "scheduler");
        window.click("#wizard-cancel");
        window.awaitSaid("every day at 03:30");
    }

    private static void backsUpAndVerifies(LiveConsole window) {
        window.click("#nav-health");
        window.click(".finding-BACKUPS .health-remedy");
        window.click("#backups-run");
        window.awaitClickable("#plan-cancel");
        assertThat(window.shows("#plan-save")).isTrue();
        inspect(window, "plan");
        runPlan(window, "is complete");
        window.awaitSaid("3 archives");
        SampleBackups.openRow(window, 0);
        window.click("#backup-verify");
        window.awaitNotice("All files in the backup");
        window.dismissNotices();
        window.awaitSaid("Scope: everything · 3 archives");
        inspect(window, "contents");
        // The guide shows the light theme in both languages.
        Desktop.act(() -> window.console().shell().speak(Language.JAPANESE));
        window.photograph("backups-contents-ja");
        Desktop.act(() -> window.console().shell().speak(Language.ENGLISH));
    }

    private static void restoresADeletedInstance(LiveConsole window, RealCluster cluster) {
        window.act("instance.delete", WEB);
        window.awaitSaid("Last backup of web");
        runPlan(window, "web");
        awaitInstances(window, 1);
        window.type("#backup-filter", "web");
        window.click("#backup-items-link");
        window.click("#restore-start");
        inspect(window, "restore");
        window.click("#wizard-next");
        window.choose("#restore-member-m1", "m2");
        window.click("#wizard-next");
        window.awaitClickable("#plan-cancel");
        inspect(window, "restore-plan");
        runPlan(window, "Restored 1 archive");
        awaitInstances(window, 2);

        assertThat(cluster.client("list", "web", "-f", "csv", "-c", "sL,user.note"))
                .isEqualTo("RUNNING,m2,kept");
        window.click("#backup-back");
    }

    private void prunes(LiveConsole window) {
        window.act("backups.do.selected", WEB);
        inspect(window, "one");
        window.click("#wizard-next");
        runPlan(window, "one archive");
        for (int run = 0; run < 2; run++) {
            window.run("backups.do.run");
            runPlan(window, "is complete");
        }
        window.click("#backups-prune");
        window.type("#backup-keep-last", "1");
        List.of("daily", "weekly", "monthly")
                .forEach(rule -> window.type("#backup-keep-" + rule, ""));
        window.click("#wizard-next");
        window.awaitClickable("#plan-cancel");
        inspect(window, "prune");
        var before = new BackupFolder(folder).list();
        assertThat(before).hasSize(4);
        runPlan(window, "Deleted 2 backups, and kept 2.");
        assertRetained(before);
    }

    /// Each scope keeps its newest backup. The running `web` was paused for it, so no older copy
    /// has to stay.
    private void assertRetained(List<StoredBackup> before) {
        var kept = new BackupFolder(folder).list();
        assertThat(kept)
                .extracting(StoredBackup::id, StoredBackup::state)
                .containsExactly(
                        tuple(before.getFirst().id(), StoredBackup.State.COMPLETE),
                        tuple(before.get(2).id(), StoredBackup.State.COMPLETE));
        assertThat(kept.getFirst().items())
                .extracting(BackupItem::name, item -> item.capture().method())
                .contains(tuple("web", Capture.Method.PAUSED));
    }

    private static void plansAVolumeAndAProject(LiveConsole window) {
        for (var subject :
                List.of(
                        new Entity.Volume("default", "default", "uploads", "m1"),
                        new Entity.Project("default"))) {
            window.act("backups.do.selected", subject);
            window.click("#wizard-next");
            window.awaitClickable("#plan-cancel");
            // The view behind the dialog names instances too.
            Supplier<String> plan = () -> String.join("\n", window.saidIn(".dialog-card"));
            window.awaitShown(
                    "the volume in the plan",
                    () -> plan.get().contains("default/uploads (pool default on m1)"));
            assertThat(plan.get().contains("default/db"))
                    .isEqualTo(subject instanceof Entity.Project);
            Desktop.act(window.console().shell()::closeDialog);
        }
    }

    private void cancels(LiveConsole window, IncusCluster cluster) throws IOException {
        var shell = window.console().shell();
        Desktop.act(() -> shell.activityOpen().set(true));
        window.click("#search");
        window.type("#search", "back up now");
        window.click("#search-hits .list-cell");
        window.awaitClickable("#plan-run");
        try (var _ = cluster.pause("m2")) {
            window.click("#plan-run");
            assertThat(window.shows("#search-hits")).isFalse();
            window.photograph("backups-running");
            Desktop.act(() -> shell.unfinished().beforeClosing(() -> {}));
            window.click("#unfinished-stay");
            window.click("#cancel-work");
        }
        window.awaitShown(
                "the outcome",
                () -> window.notices().stream().anyMatch(text -> text.contains("backup")));
        assertThat(new BackupFolder(folder).list()).filteredOn(StoredBackup::isComplete).hasSize(2);
        Desktop.act(() -> shell.activityOpen().set(false));
    }

    private static void namesAnIncompleteBackup(LiveConsole window, RealCluster cluster) {
        cluster.killDaemon("m2");
        window.awaitCondition("m2", MemberStatus.OFFLINE);
        window.dismissNotices();
        window.run("backups.do.run");
        window.awaitSaid("The backup will be incomplete.");
        runPlan(window, "is incomplete");
        window.awaitSaid("Cannot reach m2. Not exported");
        inspect(window, "list");
        SampleBackups.openRow(window, 0);
        window.awaitSaid("default/db");
        inspect(window, "incomplete");
    }

    private static void turnsOff(LiveConsole window) {
        window.run("backups.do.setup");
        window.click("#wizard-extra");
        window.click("#wizard-remedy");
        window.awaitSaid("disable --now");
    }

    private LiveConsole open(RealCluster cluster, String name) throws IOException {
        var window = new LiveConsole(Desktop.fresh(settings));
        window.connect(cluster.issueTrustToken("console"), name);
        window.resize(1100, 700);
        Desktop.act(() -> window.console().shell().activityOpen().set(false));
        return window;
    }

    private static void awaitInstances(LiveConsole window, int count) {
        window.awaitImage(
                count + " instances",
                Duration.ofMinutes(1),
                image -> image.instances().size() == count);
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
        window.photographInAllLooks("backups-" + name);
        window.assertNothingCut(window.shows(".dialog-card") ? ".dialog-card" : "#view");
    }
}
