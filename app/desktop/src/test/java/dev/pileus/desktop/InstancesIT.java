package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.desktop.actions.Entity;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Instances are made, used, copied and deleted in the hands of a user.
@RealIncus
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class InstancesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final Entity.Instance ENTITY = new Entity.Instance("default", "web");

    private static final InstanceKey TWIN = new InstanceKey("default", "twin");
    private static final Entity BOTH =
            new Entity.Several(List.of(ENTITY, new Entity.Instance("default", "twin")));

    /// At the beginning of a line: what is typed appears on the screen as well.
    private static final Pattern ANSWER = Pattern.compile("(?m)^from the console 日");

    private static final String LOG = "lxc.log";

    @TempDir private Path settings;

    @Test
    void instancesOnIncus(IncusCluster incus) throws Exception {
        instances(incus);
    }

    @Test
    void instancesOnPileus(PileusCluster pileus) throws Exception {
        instances(pileus);
    }

    private void instances(RealCluster cluster) throws Exception {
        cluster.tidy();
        var product = cluster.getClass().getSimpleName();
        try (var window = open(cluster)) {
            window.click("#nav-instances");
            window.click("#table-add");
            window.type("#instance-name", "9web");
            window.awaitSaid("Letters, digits and dashes; a letter first.");
            window.type("#instance-name", "web");
            window.type("#instance-image", "nope");
            window.type("#instance-settings", "user.a=b");
            window.click("#wizard-next");
            window.awaitNotice("web was not created.");
            new SceneRobot().clickOn("Edit again");
            window.awaitClickable("#instance-image");
            window.dismissNotices();
            window.type("#instance-image", RealCluster.IMAGE);
            window.awaitSaid("Will live on");
            window.photograph("instance-new-" + product);
            window.click("#wizard-next");
            awaitInstance(window, Instance::isRunning);
            assertThat(window.image().instance(WEB).orElseThrow().config())
                    .containsEntry("user.a", "b");

            terminal(window, product);
            filesAndLogs(window, cluster);

            window.act("instance.snapshot", ENTITY);
            window.type("#instance-name", "before");
            window.click("#wizard-next");
            window.awaitNotice("There is a snapshot “before” of web.");
            cluster.client("exec", "web", "--", "sh", "-c", "rm /root/note");
            Desktop.act(() -> window.console().shell().selection().select(ENTITY));
            window.openTab("snapshots");
            window.awaitSaid("before");
            window.photograph("instance-snapshots-" + product);
            window.click("#revert-before");
            window.click("#plan-run");
            window.awaitNotice("web is as it was at “before”.");
            assertThat(cluster.client("exec", "web", "--", "sh", "-c", "cat /root/note"))
                    .isEqualTo("from the console 日本語");

            window.act("instance.stop", ENTITY);
            window.awaitSaid("Stop web");
            window.click("#plan-run");
            awaitInstance(window, instance -> !instance.isUp());
            window.dismissNotices();
            window.act("instance.copy", ENTITY);
            window.type("#instance-name", "twin");
            window.click("#wizard-next");
            window.awaitNotice("twin is there.");
            window.awaitImage("twin", TIMEOUT, image -> image.instances().size() == 2);
            startsTheRest(cluster, window);
            window.act("instance.delete", BOTH);
            window.awaitSaid("Delete 2 instances");
            window.photograph("instances-delete-" + product);
            window.click("#plan-run");
            window.awaitImage("none left", TIMEOUT, image -> image.instances().isEmpty());
        }
    }

    /// What has started is not started again.
    private void startsTheRest(RealCluster cluster, LiveConsole window) throws Exception {
        var folder = Files.createDirectory(settings.resolve("data"));
        cluster.client(
                "config", "device", "add", "twin", "data", "disk", "source=" + folder, "path=/mnt");
        Files.delete(folder);
        window.dismissNotices();
        window.act("instance.start", BOTH);
        window.awaitNotice("twin did not start.");
        awaitInstance(window, Instance::isRunning);
        Files.createDirectory(folder);
        new SceneRobot().clickOn("Details");
        window.awaitSaid("Try the rest again");
        window.photograph("instances-rest-" + cluster.getClass().getSimpleName());
        window.dismissNotices();
        window.click("#plan-run");
        window.awaitNotice("2 instances run.");
        restartsTheRest(window, folder);
        cluster.client("stop", "--force", "web", "twin");
        awaitInstance(window, instance -> !instance.isUp());
    }

    /// One stops, and does not start again.
    private static void restartsTheRest(LiveConsole window, Path folder) throws Exception {
        Files.delete(folder);
        window.dismissNotices();
        window.act("instance.restart", BOTH);
        window.click("#plan-run");
        window.awaitNotice("twin did not restart.");
        Files.createDirectory(folder);
        new SceneRobot().clickOn("Details");
        window.awaitSaid("Restart twin");
        window.dismissNotices();
        window.click("#plan-run");
        window.awaitNotice("twin runs again.");
        window.dismissNotices();
    }

    @Test
    void goesOnWhereItBrokeOffOnIncus(IncusCluster incus) throws Exception {
        goesOnWhereItBrokeOff(incus);
    }

    @Test
    void goesOnWhereItBrokeOffOnPileus(PileusCluster pileus) throws Exception {
        goesOnWhereItBrokeOff(pileus);
    }

    private void goesOnWhereItBrokeOff(RealCluster cluster) throws Exception {
        cluster.tidy();
        cluster.client("init", RealCluster.IMAGE, "old", "--target", "m1");
        try (var window = open(cluster)) {
            create(window, "web", "raw.lxc=lxc.mount.entry=/nope mnt none bind 0 0");
            window.awaitNotice("web did not start.");
            cluster.awaitStopped("web");
            await("Incus has cleaned up after the start in vain")
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(CommandFailedException.class)
                    .until(() -> cluster.client("config", "unset", "web", "raw.lxc").isEmpty());
            window.tryTheRestAgain();
            window.awaitNotice("web is there.");

            window.act("instance.freeze", ENTITY);
            window.click("#plan-run");
            window.awaitNotice("web is frozen.");
            window.act("instance.unfreeze", ENTITY);
            window.awaitNotice("web goes on.");
            takesASnapshotTwice(window);
            cluster.client("stop", "--force", "web");
            renames(window);
            losesAMember(window, cluster);
        }
    }

    private static void create(LiveConsole window, String name, String settings) {
        window.run("instance.create");
        window.type("#instance-name", name);
        window.type("#instance-image", RealCluster.IMAGE);
        window.choose("#instance-target", "m2");
        window.type("#instance-settings", settings);
        window.click("#wizard-next");
    }

    private static void takesASnapshotTwice(LiveConsole window) {
        for (var said :
                List.of(
                        "There is a snapshot “one” of web.",
                        "The snapshot of web was not taken.")) {
            window.act("instance.snapshot", ENTITY);
            window.type("#instance-name", "one");
            window.click("#wizard-next");
            window.awaitNotice(said);
        }
        Desktop.act(() -> window.console().shell().selection().select(ENTITY));
        window.openTab("snapshots");
        window.click("#forget-one");
        window.click("#plan-run");
        window.awaitNotice("The snapshot “one” of web is deleted.");
    }

    private static void renames(LiveConsole window) {
        var old = new Entity.Instance("default", "old");
        window.act("instance.rename", old);
        window.type("#instance-name", "web");
        window.awaitSaid("There is already “web”.");
        window.click("#wizard-cancel");
        window.act("instance.rename", old);
        window.type("#instance-name", "twin");
        window.click("#wizard-next");
        window.awaitNotice("old is called twin now.");
        window.awaitImage("twin", TIMEOUT, image -> image.instance(TWIN).isPresent());
    }

    @Test
    void aCreationIsStoppedOnIncus(IncusCluster incus) throws Exception {
        aCreationIsStopped(incus);
    }

    @Test
    void aCreationIsStoppedOnPileus(PileusCluster pileus) throws Exception {
        aCreationIsStopped(pileus);
    }

    private void aCreationIsStopped(RealCluster cluster) throws Exception {
        cluster.tidy();
        try (var window = open(cluster)) {
            window.click("#nav-instances");
            window.click("#table-add");
            window.type("#instance-name", "web");
            window.type("#instance-image", RealCluster.IMAGE);
            window.choose("#instance-target", "m2");
            try (var _ = cluster.pause("m2")) {
                window.click("#wizard-next");
                window.click("#cancel-work");
            }
            window.awaitNotice("You have stopped it.");
            window.tryTheRestAgain();
            awaitInstance(window, Instance::isRunning);
        } finally {
            cluster.tidy();
        }
    }

    /// Tries what the product refuses at once: for the other change it waits ten seconds.
    private static void losesAMember(LiveConsole window, RealCluster cluster) {
        boolean creates = cluster instanceof IncusCluster;
        cluster.killDaemon("m2");
        try {
            window.dismissNotices();
            if (creates) {
                create(window, "late", "");
            } else {
                window.act("instance.delete", BOTH);
                window.click("#plan-run");
            }
            window.awaitNotice(creates ? "late was not created." : "web was not deleted.");
        } finally {
            cluster.startDaemon("m2");
            cluster.awaitOnline();
        }
        // a daemon that has just started refuses for a moment
        await("m2")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(CommandFailedException.class)
                .until(() -> cluster.client("config", "get", "web", "user.a").isEmpty());
        window.tryTheRestAgain();
        window.awaitNotice(creates ? "late is there." : "web is deleted.");
        assertThat(cluster.client("list", "-c", "n", "-f", "csv").lines().toList())
                .isEqualTo(creates ? List.of("late", "twin", "web") : List.of());
    }

    /// Types Japanese as an input method does it.
    private static void terminal(LiveConsole window, String product) {
        window.act("instance.terminal", ENTITY);
        var other = otherWindow();
        var terminal = ShownTerminal.in(other);
        terminal.type(
                "mkdir -p /root; echo \"from the console 日本語\" > /root/note; cat /root/note\n");
        terminal.await("the answer", text -> ANSWER.matcher(text).find());
        terminal.type("vi /tmp/poem\n");
        terminal.await("vi", text -> text.contains("/tmp/poem"));
        terminal.type("iin vi 俳句");
        terminal.await("insert mode", text -> text.contains("I /tmp/poem"));
        terminal.type("\u001b");
        terminal.await("command mode", text -> text.contains("- /tmp/poem"));
        terminal.type(":wq\n");
        terminal.type("clear; cat /tmp/poem; echo size $(stty size).\n");
        terminal.await("the poem", text -> text.contains("in vi 俳") && !terminal.size().isEmpty());
        var before = terminal.size();
        Desktop.act(() -> other.getWindow().setWidth(700));
        terminal.type(
                "while [ \"size $(stty size).\" = \""
                        + before
                        + "\" ]; do :; done; clear; echo size $(stty size).\n");
        terminal.await(
                "another size", _ -> !terminal.size().isEmpty() && !terminal.size().equals(before));
        Desktop.photograph(other, "instance-terminal-" + product);
        Desktop.act(() -> window.console().shell().look().show(Theme.DARK));
        Desktop.photograph(other, "instance-terminal-dark-" + product);
        assertThat(terminal.brightness()).isLessThan(0.2);
        Desktop.act(() -> window.console().shell().look().show(Theme.LIGHT));
        Desktop.settle();
        assertThat(terminal.brightness()).isGreaterThan(0.8);

        Desktop.act(() -> ((Button) other.lookup("#another-terminal")).fire());
        var second = ShownTerminal.in(other);
        second.type("cat /tmp/poem\n");
        second.await("the same file in another terminal", text -> text.contains("in vi 俳"));
        Desktop.photograph(other, "instance-terminals-" + product);
    }

    private static void filesAndLogs(LiveConsole window, RealCluster cluster) {
        var product = cluster.getClass().getSimpleName();
        window.act("instance.files", ENTITY);
        var other = otherWindow();
        await("files")
                .atMost(TIMEOUT)
                .until(() ->
                        find(other, "#files-table") instanceof TableView<?> table
                                && !table.getItems().isEmpty());
        Desktop.photograph(other, "instance-files-" + product);

        window.act("instance.log", ENTITY);
        await("logs")
                .atMost(TIMEOUT)
                .until(() ->
                        find(other, "#instance-logs") instanceof ComboBox<?> logs
                                && logs.getItems().contains(LOG));
        Desktop.act(() -> {
            var logs = (ComboBox<?>) find(other, "#instance-logs");
            logs.getSelectionModel().select(logs.getItems().indexOf(LOG));
        });
        await("what it says")
                .atMost(TIMEOUT)
                .until(() ->
                        FxThread.ask(() ->
                                        ((TextInputControl) find(other, "#instance-log")).getText())
                                .strip()
                                .equals(log(cluster)));
        Desktop.photograph(other, "instance-log-" + product);
        Desktop.act(() -> other.getWindow().hide());
    }

    /// As the stock client prints it.
    private static String log(RealCluster cluster) {
        var told = cluster.client("info", "web", "--show-log");
        var log = told.substring(told.indexOf("Log:") + "Log:".length()).strip();
        return log.isEmpty() ? "This log is empty." : log;
    }

    private static Node find(Scene scene, String selector) {
        return FxThread.ask(() -> scene.lookup(selector));
    }

    private static Scene otherWindow() {
        return FxThread.ask(() ->
                Window.getWindows().stream()
                        .filter(Stage.class::isInstance)
                        .map(Window::getScene)
                        .filter(scene -> scene.lookup("#instance-tabs") != null)
                        .findFirst()
                        .orElseThrow());
    }

    private static void awaitInstance(LiveConsole window, Predicate<Instance> wanted) {
        window.awaitImage("web", TIMEOUT, image -> image.instance(WEB).filter(wanted).isPresent());
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(
                cluster,
                settings,
                image ->
                        !image.definitions().images().isEmpty()
                                && !image.definitions().profiles().isEmpty());
    }
}
