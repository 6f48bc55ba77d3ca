package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/// Exports, imports and schedules in the window.
@RealPileus
@ExtendWith(Desktop.class)
class ExportsIT {
    private static final Entity WEB = new Entity.Instance("default", "web");

    @TempDir private Path settings;
    @TempDir private Path folder;

    @Test
    void exportsImportsAndSchedules(PileusCluster cluster) throws Exception {
        cluster.client("profile", "create", "base");
        cluster.client("profile", "set", "base", "snapshots.schedule=@yearly");
        cluster.client("init", RealCluster.IMAGE, "web", "-p", "default", "-p", "base");
        cluster.client("storage", "volume", "create", "default", "data");
        cluster.client("project", "create", "shop");
        try (var window =
                LiveConsole.on(
                        cluster,
                        settings,
                        image ->
                                !image.instances().isEmpty()
                                        && image.definitions()
                                                .profile("default", "base")
                                                .isPresent())) {
            Desktop.act(() -> {
                window.scene().getWindow().setWidth(1100);
                window.scene().getWindow().setHeight(700);
            });
            window.click("#nav-instances");
            schedulesAnInstance(window, cluster);
            exportsAnInstance(window, cluster);
            usesAVolume(window, cluster);
        }
    }

    private static void schedulesAnInstance(LiveConsole window, RealCluster cluster) {
        window.awaitSaid("web");
        Desktop.act(() ->
                new FxRobot()
                        .lookup(".table-view")
                        .queryTableView()
                        .getColumns()
                        .forEach(column -> column.setVisible(true)));
        window.awaitSaid("Yearly");
        window.photograph("schedule-column");
        Desktop.act(() -> window.console().shell().selection().select(WEB));
        window.openTab("snapshots");
        window.awaitSaid("“@yearly” is inherited from the profile base.");
        window.awaitSaid("Without an expiry");
        window.photograph("schedule-tab");
        window.click("#schedule-edit");
        window.type("#schedule-when", "nightly");
        window.awaitSaid("five cron fields");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#schedule-when", "30 2 * * sun");
        window.awaitSaid("Every Sunday, at 02:30.");
        window.photograph("schedule-form");
        window.type("#schedule-expiry", "4w");
        window.click("#wizard-next");
        window.awaitNotice("Saved the snapshot schedule of web.");
        assertThat(cluster.client("config", "get", "web", "snapshots.expiry")).isEqualTo("4w");
        window.dismissNotices();
    }

    private void exportsAnInstance(LiveConsole window, RealCluster cluster) throws IOException {
        var file = Files.writeString(folder.resolve("web.tar.gz"), "mine");
        window.click("#table-secondary");
        window.type("#import-file", file.toString());
        window.awaitSaid("is not an export");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.click("#wizard-cancel");

        window.act("instance.export", WEB);
        window.type("#export-file", file.toString());
        window.awaitSaid("This file exists.");
        window.photograph("export-form");
        window.click("#wizard-next");
        window.awaitSaid("Replace the file");
        assertThat(window.node("#plan-run").isDisabled()).isTrue();
        window.photograph("export-plan");
        window.click("#plan-acknowledgement");
        window.click("#plan-run");
        window.awaitNotice("Exported web to");
        window.dismissNotices();

        window.click("#table-secondary");
        window.type("#import-file", file.toString());
        window.awaitSaid("The name “web” is already in use.");
        window.photograph("import-form");
        window.type("#import-name", "twin");
        window.choose("#import-member", "m2");
        window.click("#wizard-next");
        window.awaitNotice("Imported twin.");
        assertThat(cluster.client("list", "twin", "-f", "csv", "-c", "L")).isEqualTo("m2");
        window.dismissNotices();
    }

    private void usesAVolume(LiveConsole window, RealCluster cluster) {
        var file = folder.resolve("data.tar.gz").toString();
        var pool = new Entity.StoragePool("default");
        Desktop.act(() -> window.console().shell().selection().select(pool));
        window.openTab("volumes");
        window.pick("#volume-data", "menu-volume-schedule");
        window.type("#schedule-when", "@monthly");
        window.type("#schedule-expiry", "1y");
        window.click("#wizard-next");
        window.awaitNotice("Saved the snapshot schedule of data.");
        window.awaitSaid("Snapshots: Monthly");
        window.dismissNotices();
        window.photograph("schedule-volume");
        window.pick("#volume-data", "menu-volume-export");
        window.type("#export-file", file);
        window.click("#wizard-next");
        window.awaitNotice("Exported data to");
        window.dismissNotices();
        window.click("#volumes-import");
        window.type("#import-file", file);
        window.type("#import-name", "copy");
        window.choose("#import-member", "m2");
        window.click("#wizard-next");
        window.awaitNotice("Imported copy.");
        assertThat(cluster.client("storage", "volume", "list", "default", "-f", "csv", "-c", "nL"))
                .contains("copy,m2");
    }
}
