package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.settings.placement.ScriptletProblem;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.Map;
import javafx.geometry.Point2D;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Each gesture gets the placement scriptlet's answer, although it cannot run on the FX thread.
@ExtendWith(Desktop.class)
@Slow
class ScriptletThreadIT {
    private static final String SOURCE =
            "def instance_placement(request, candidate_members):\n  fail('no room')";

    @TempDir private Path settings;

    @Test
    void noGestureRunsTheScriptletOnTheFxThread() throws Exception {
        try (var server = ServedSample.start(Map.of(ScriptletSetup.KEY, SOURCE));
                var window = new LiveConsole(settings);
                var complaints = Complaints.listen()) {
            ServedSample.connect(window, server);
            assertThatThrownBy(() ->
                            FxThread.ask(() ->
                                    ScriptletProblem.of(window.image().capabilities(), SOURCE)))
                    .hasMessageContaining("A scriptlet runs on");

            drag(
                    window,
                    on(window, "#card-node3", 60, 20),
                    "#maintenance-tray",
                    "the placement scriptlet fails");
            cancelRefused(window);
            drag(window, firstInstance(window, "#card-node1"), "#card-node2", "no room");
            cancelRefused(window);

            window.act("member.remove", new Entity.Member("node3"));
            window.awaitSaid("would stay on node3");
            closeDialog(window);
            window.run("instance.create");
            cancelRefused(window);

            Desktop.act(
                    () -> window.console().shell().selection().select(new Entity.Member("node2")));
            window.awaitClickable(".inspector #reboot");
            window.run("placement.open");
            window.awaitSaid("no room");

            assertThat(complaints.lines()).noneMatch(line -> line.contains("A scriptlet runs on"));
        }
    }

    private static Point2D on(LiveConsole window, String card, int x, int y) {
        window.awaitClickable(card);
        return FxThread.ask(() -> window.node(card).localToScreen(x, y));
    }

    /// Returns a point on a card's first instance, which is a row or, with less room, a dot.
    private static Point2D firstInstance(LiveConsole window, String card) {
        var dot = on(window, card, 20, 82);
        var row = card + " .instance-row";
        return window.shows(row) ? window.middleOf(row) : dot;
    }

    private static void drag(LiveConsole window, Point2D from, String onto, String forecast) {
        window.robot()
                .moveTo(from)
                .press(MouseButton.PRIMARY)
                .moveTo(from.add(20, 20))
                .moveTo(window.middleOf(onto));
        window.awaitSaid(forecast);
        window.robot().release(MouseButton.PRIMARY);
    }

    private static void cancelRefused(LiveConsole window) {
        window.awaitShown(
                "the refusal",
                () ->
                        window.shows(".dialog-card")
                                && window.saidIn(".dialog-card").toString().contains("no room"));
        closeDialog(window);
    }

    private static void closeDialog(LiveConsole window) {
        Desktop.act(window.console().shell()::closeDialog);
        Desktop.settle();
    }
}
