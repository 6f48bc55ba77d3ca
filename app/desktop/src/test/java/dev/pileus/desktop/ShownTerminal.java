package dev.pileus.desktop;

import com.techsenger.jeditermfx.ui.TerminalPanel;
import dev.pileus.desktop.base.FxThread;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.TabPane;
import javafx.scene.input.InputMethodEvent;
import org.awaitility.Awaitility;

/// The terminal in the selected tab of an instance's window or page.
record ShownTerminal(Node canvas) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern SIZE = Pattern.compile("size \\d+ \\d+\\.");

    /// Waits until it has a prompt: a shell that begins throws away what was typed before.
    static ShownTerminal in(Scene window) {
        var terminal =
                new ShownTerminal(
                        Awaitility.await("a terminal")
                                .atMost(TIMEOUT)
                                .until(() -> find(window), Optional::isPresent)
                                .orElseThrow());
        terminal.await("a prompt", text -> text.contains("# "));
        return terminal;
    }

    private static Optional<Node> find(Scene window) {
        return FxThread.ask(() ->
                window.lookup("#instance-tabs") instanceof TabPane tabs
                        ? Optional.ofNullable(
                                tabs.getSelectionModel()
                                        .getSelectedItem()
                                        .getContent()
                                        .lookup("#terminal-canvas"))
                        : Optional.ofNullable(window.lookup("#terminal-canvas")));
    }

    /// Waits until the text on the screen is as wanted.
    void await(String what, Predicate<String> wanted) {
        Awaitility.await(what).atMost(TIMEOUT).until(this::text, wanted);
    }

    String text() {
        return canvas.getUserData() instanceof TerminalPanel panel
                ? panel.getTerminalTextBuffer().getScreenLines()
                : "";
    }

    /// Rows and columns, as the shell was asked to print them; the dot is written last.
    String size() {
        var found = SIZE.matcher(text());
        return found.find() ? found.group() : "";
    }

    /// Types as an input method does it.
    void type(String text) {
        Desktop.act(() ->
                canvas.fireEvent(
                        new InputMethodEvent(
                                canvas,
                                canvas,
                                InputMethodEvent.INPUT_METHOD_TEXT_CHANGED,
                                List.of(),
                                text,
                                0)));
    }

    /// The average, from 0 for black to 1 for white.
    double brightness() {
        return FxThread.ask(() -> {
            var picture = canvas.snapshot(null, null);
            return IntStream.range(0, (int) picture.getHeight())
                    .mapToDouble(y -> picture.getPixelReader().getColor(20, y).getBrightness())
                    .average()
                    .orElseThrow();
        });
    }
}
