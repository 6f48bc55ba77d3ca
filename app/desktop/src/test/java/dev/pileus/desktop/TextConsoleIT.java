package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Operation;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The console tab with a container on m2, reached through m1.
@ExtendWith(Desktop.class)
class TextConsoleIT {
    private static final String SHELL = "trap '' HUP; setsid sh -i <>/dev/console >&0 2>&0 &";

    @TempDir private Path settings;

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void followsTheInstanceAndTheMark(IncusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void followsTheInstanceAndTheMark(LxdCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealPileus
    @RealContainers
    class OnPileus {
        @Test
        void followsTheInstanceAndTheMark(PileusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    private void check(RealCluster cluster) throws Exception {
        cluster.launch("web", "m2");
        cluster.client("stop", "-f", "web");
        try (var window =
                LiveConsole.on(cluster, settings, image -> !image.instances().isEmpty())) {
            var server =
                    FxThread.ask(() -> window.console().current().orElseThrow().context().server());
            window.act("instance.console", new Entity.Instance("default", "web"));
            window.awaitSaid("web is not running");
            cluster.client("start", "web");
            cluster.client("exec", "web", "--", "sh", "-c", SHELL);
            assertShellAnswers(window);
            window.assertNothingCut("#instance-console");
            if (window.image().capabilities().instances().takesOverConsoles()) {
                takeOver(window, server);
            }

            window.run("connect.mark");
            window.click("#mark-read-only");
            window.click("#wizard-next");
            window.awaitSaid("the console takes no input");
            assertThat(window.shows("#terminal-canvas")).isFalse();
            window.awaitShown(
                    "a free console",
                    () ->
                            server.operations().list().stream()
                                    .noneMatch(TextConsoleIT::isOpenConsole));
        }
    }

    private static boolean isOpenConsole(Operation operation) {
        return operation.description().equals("Showing console")
                && operation.status().equals("Running");
    }

    private static void takeOver(LiveConsole window, ServerApi server) throws Exception {
        try (var other = server.instances().console("default", "web").text(true)) {
            window.awaitSaid("Disconnected");
            window.click("#console-connect");
            window.awaitSaid("Another session is using this console");
            window.click("#console-takeOver");
            Awaitility.await("the end of the other session")
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> other.output().transferTo(OutputStream.nullOutputStream()));
        }
        assertShellAnswers(window);
    }

    /// Repeats the command, since a server drops input until it has attached to the console.
    private static void assertShellAnswers(LiveConsole window) {
        window.awaitSaid("Press Enter for a prompt");
        var terminal = new ShownTerminal(FxThread.ask(() -> window.node("#terminal-canvas")));
        terminal.await(
                "the answer",
                text -> {
                    terminal.type("echo sum$((40+2))\n");
                    return text.contains("sum42");
                });
    }
}
