package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Terminals, files and logs of an instance, in their own window.
@RealIncus
@RealLxd
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class InstanceWindowIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Entity ENTITY = new Entity.Instance("default", "web");

    /// At the beginning of a line: what is typed appears on the screen as well.
    private static final Pattern ANSWER = Pattern.compile("(?m)^from the console 日");

    private static final String LOG = "lxc.log";

    @TempDir private Path settings;

    @Test
    void worksOnIncus(IncusCluster incus) throws Exception {
        works(incus, true);
    }

    /// Two members have no majority without one of them.
    @Test
    void worksOnLxd(LxdCluster lxd) throws Exception {
        works(lxd, false);
    }

    @Test
    void worksOnPileus(PileusCluster pileus) throws Exception {
        works(pileus, true);
    }

    private void works(RealCluster cluster, boolean losesMember) throws Exception {
        cluster.tidy();
        var home = losesMember && cluster.clusterMember("m2").isLeader() ? "m3" : "m2";
        cluster.launch("web", home);
        try (var window =
                LiveConsole.on(cluster, settings, image -> !image.instances().isEmpty())) {
            terminal(window, cluster.getClass().getSimpleName());
            filesAndLogs(window, cluster);
            asksBeforeClosing(window);
            if (losesMember) {
                triesAgainAfterTheMemberIsBack(window, cluster, home);
            }
        }
    }

    private static void asksBeforeClosing(LiveConsole window) {
        var other = otherWindow();
        requestClose(other.getWindow());
        Desktop.photograph(other, "instance-window-closing");
        press(other, "#unfinished-stay");
        assertThat(other.getWindow().isShowing()).isTrue();

        var tabs = ((TabPane) find(other, "#instance-tabs")).getTabs();
        Desktop.act(() -> Event.fireEvent(tabs.get(1), new Event(Tab.TAB_CLOSE_REQUEST_EVENT)));
        assertThat(FxThread.ask(tabs::size)).isEqualTo(3);
        press(other, "#unfinished-leave");
        assertThat(FxThread.ask(tabs::size)).isEqualTo(2);

        window.act("instance.terminal", ENTITY);
        var terminal = ShownTerminal.in(other);
        terminal.type("echo still $((6 * 7))\n");
        terminal.await("the shell", text -> text.contains("still 42"));
        requestClose(other.getWindow());
        press(other, "#unfinished-leave");
        assertThat(other.getWindow().isShowing()).isFalse();
    }

    private static void triesAgainAfterTheMemberIsBack(
            LiveConsole window, RealCluster cluster, String home) {
        // As from a menu that is already open: the console withdraws them once it sees the loss.
        var actions =
                Stream.of("instance.files", "instance.log", "instance.terminal")
                        .map(id -> FxThread.ask(() -> window.offered(id, ENTITY)).orElseThrow())
                        .toList();
        cluster.killDaemon(home);
        actions.forEach(action -> Desktop.act(() -> action.run().accept(ENTITY)));
        var other = otherWindow();
        await("the reasons")
                .atMost(TIMEOUT)
                .until(() ->
                        find(other, "#terminal-retry") != null
                                && text(other, "#files-said").contains("/1.0/instances/web/files")
                                && text(window.scene(), "#instance-log")
                                        .contains("/1.0/instances/web/console"));
        Desktop.photograph(other, "instance-terminal-failed-" + cluster.getClass().getSimpleName());

        cluster.startDaemon(home);
        cluster.awaitOnline();
        await(home)
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> cluster.client("exec", "web", "--", "true"));
        press(other, "#terminal-retry");
        assertThat(ShownTerminal.in(other).text()).contains("# ");
    }

    private static void requestClose(Window window) {
        Desktop.act(
                () -> window.fireEvent(new WindowEvent(window, WindowEvent.WINDOW_CLOSE_REQUEST)));
    }

    private static void press(Scene scene, String button) {
        Desktop.act(() -> ((Button) scene.lookup(button)).fire());
    }

    private static String text(Scene scene, String selector) {
        return FxThread.ask(() ->
                switch (scene.lookup(selector)) {
                    case Labeled label -> label.getText();
                    case TextInputControl input -> input.getText();
                    case null, default -> "";
                });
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
                        find(window.scene(), "#instance-logs") instanceof ComboBox<?> logs
                                && logs.getItems().contains(LOG));
        Desktop.act(() -> {
            var logs = (ComboBox<?>) find(window.scene(), "#instance-logs");
            logs.getSelectionModel().select(logs.getItems().indexOf(LOG));
        });
        await("what it says")
                .atMost(TIMEOUT)
                .until(() ->
                        FxThread.ask(() ->
                                        ((TextInputControl) find(window.scene(), "#instance-log"))
                                                .getText())
                                .strip()
                                .equals(log(cluster)));
        window.photograph("instance-log-" + product);
    }

    /// As the stock client prints it.
    private static String log(RealCluster cluster) {
        var told = cluster.client("info", "web", "--show-log");
        var log = told.split("(?m)^Log( \\(lxc.log\\))?:", 2)[1].strip();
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
}
