package dev.pileus.desktop.instances;

import com.techsenger.jeditermfx.core.TerminalColor;
import com.techsenger.jeditermfx.core.TextStyle;
import com.techsenger.jeditermfx.core.TtyConnector;
import com.techsenger.jeditermfx.core.model.StyleState;
import com.techsenger.jeditermfx.core.util.TermSize;
import com.techsenger.jeditermfx.ui.JediTermFxWidget;
import com.techsenger.jeditermfx.ui.TerminalActionPresentation;
import com.techsenger.jeditermfx.ui.settings.DefaultSettingsProvider;
import dev.pileus.client.TerminalSession;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.InputMethodRequests;
import javafx.scene.input.InputMethodTextRun;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Font;
import org.jspecify.annotations.Nullable;

/// Displays a terminal session. Draws the text that an input method is composing (Japanese, for
/// example) at the cursor until it is committed, since JediTermFX 1.0.0 does not support input
/// methods.
final class TerminalPane {
    private static final double FONT_SIZE = 13;

    private final TerminalSession session;
    private final Runnable ended;
    private final JediTermFxWidget widget;
    private final StackPane node = new StackPane();
    private final Label composed = new Label();
    private boolean started;

    /// Creates the terminal widget for a session; it starts after its first layout.
    ///
    /// @param shown closes the session when it ends
    /// @param ended is run when the command has ended
    TerminalPane(TerminalSession session, Look look, Lifetime shown, Runnable ended) {
        this.session = session;
        this.ended = ended;
        var colours = new Colours(look);
        widget =
                new JediTermFxWidget(colours) {
                    @Override
                    protected StyleState createDefaultStyle() {
                        return new Styles(colours);
                    }
                };
        shown.follow(look.theme(), _ -> widget.getTerminalPanel().repaint());
        widget.setTtyConnector(new Connector());
        shown.atEnd(widget::close);
        composed.getStyleClass().addAll("mono", "terminal-composed");
        composed.setManaged(false);
        composed.setVisible(false);
        node.getStyleClass().add("terminal");
        node.getChildren().setAll(widget.getPane(), composed);
        var canvas = widget.getTerminalPanel().getCanvas();
        canvas.setId("terminal-canvas");
        canvas.setUserData(widget.getTerminalPanel());
        canvas.setInputMethodRequests(new Composing());
        canvas.setOnInputMethodTextChanged(this::compose);
        var keys =
                new TerminalKeys(
                        look.workstation(), code -> widget.getTerminal().getCodeForKey(code, 0));
        node.addEventFilter(
                KeyEvent.ANY,
                key -> {
                    if (canvas.equals(key.getTarget()) && !keys.isCommand(key)) {
                        key.consume();
                        send(keys.encode(key));
                    }
                });
        // Lets the system's shortcuts bubble up before they reach the widget, which would consume
        // them.
        var dispatcher = node.getEventDispatcher();
        node.setEventDispatcher((event, tail) ->
                event instanceof KeyEvent key
                                && canvas.equals(key.getTarget())
                                && keys.isForSystem(key)
                        ? event
                        : dispatcher.dispatchEvent(event, tail));
        node.heightProperty().subscribe(height -> start(height.doubleValue()));
    }

    /// Starts the terminal once it has been laid out. During the first layout it is briefly two
    /// rows high, and output printed then would scroll out of view.
    private void start(double height) {
        if (!started && height > 0) {
            started = true;
            FxThread.later(() -> {
                widget.start();
                // A console may connect by itself while the user is typing elsewhere.
                var scene = node.getScene();
                if (scene != null && !(scene.getFocusOwner() instanceof TextInputControl)) {
                    focus();
                }
            });
        }
    }

    Pane node() {
        return node;
    }

    void focus() {
        widget.getTerminalPanel().getCanvas().requestFocus();
    }

    private void send(String text) {
        if (text.isEmpty()) {
            return;
        }
        session.write(text.getBytes(StandardCharsets.UTF_8));
        var history = widget.getTerminalPanel().getScrollBar();
        history.setValue(history.getMax());
    }

    private void compose(InputMethodEvent event) {
        send(event.getCommitted());
        var text = new StringBuilder();
        event.getComposed().stream().map(InputMethodTextRun::getText).forEach(text::append);
        composed.setText(text.toString());
        composed.setVisible(!text.isEmpty());
        var cursor = cursor();
        composed.relocate(cursor.getX(), cursor.getY());
        composed.autosize();
    }

    /// Returns the top left corner of the cursor's cell, in pixels within this pane.
    private Point2D cursor() {
        var panel = widget.getTerminalPanel();
        var size = widget.getTerminal().getSize();
        return new Point2D(
                        (double) panel.getPixelWidth()
                                / size.getColumns()
                                * (widget.getTerminal().getCursorX() - 1),
                        (double) panel.getPixelHeight()
                                / size.getRows()
                                * (widget.getTerminal().getCursorY() - 1))
                .add(node.getInsets().getLeft(), node.getInsets().getTop());
    }

    private final class Composing implements InputMethodRequests {
        @Override
        public Point2D getTextLocation(int offset) {
            var below = cursor().add(0, 1.5 * FONT_SIZE);
            return node.localToScreen(below);
        }

        @Override
        public int getLocationOffset(int x, int y) {
            return 0;
        }

        @Override
        public void cancelLatestCommittedText() {
            // Does nothing: text that the input method has committed was already sent to the
            // instance.
        }

        @Override
        public String getSelectedText() {
            return "";
        }
    }

    private final class Connector implements TtyConnector {
        private final Reader output =
                new InputStreamReader(session.output(), StandardCharsets.UTF_8);
        private final CountDownLatch over = new CountDownLatch(1);

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count = output.read(buffer, offset, length);
            if (count < 0) {
                FxThread.later(ended);
                over.countDown();
            }
            return count;
        }

        @Override
        public void write(byte[] bytes) {
            session.write(bytes);
        }

        @Override
        public void write(String text) {
            session.write(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public boolean isConnected() {
            return session.isOpen();
        }

        @Override
        public void resize(@Nullable TermSize size) {
            if (size != null) {
                session.resize(size.getColumns(), size.getRows());
            }
        }

        @Override
        public int waitFor() throws InterruptedException {
            over.await();
            return 0;
        }

        @Override
        public boolean ready() throws IOException {
            return output.ready();
        }

        @Override
        public String getName() {
            return "terminal";
        }

        @Override
        public void close() {
            session.close();
            over.countDown();
        }
    }

    /// Resets text to a style without colours, so that default-coloured text follows theme changes.
    private static final class Styles extends StyleState {
        private final Colours colours;

        Styles(Colours colours) {
            this.colours = colours;
        }

        @Override
        public void reset() {
            setCurrent(TextStyle.EMPTY);
        }

        @Override
        public TerminalColor getDefaultForeground() {
            return colours.getDefaultForeground();
        }

        @Override
        public TerminalColor getDefaultBackground() {
            return colours.getDefaultBackground();
        }
    }

    /// The terminal's settings, with default colours that follow the light or dark theme.
    private static final class Colours extends DefaultSettingsProvider {
        private final Look look;

        Colours(Look look) {
            this.look = look;
        }

        private boolean isDark() {
            return look.theme().get() == Theme.DARK;
        }

        @Override
        public TerminalColor getDefaultForeground() {
            return isDark()
                    ? TerminalColor.rgb(0xe6, 0xed, 0xf3)
                    : TerminalColor.rgb(0x1f, 0x23, 0x28);
        }

        @Override
        public TerminalColor getDefaultBackground() {
            return isDark()
                    ? TerminalColor.rgb(0x0d, 0x11, 0x17)
                    : TerminalColor.rgb(0xff, 0xff, 0xff);
        }

        @Override
        public Font getTerminalFont() {
            return Font.font("Monospaced", FONT_SIZE);
        }

        @Override
        public float getTerminalFontSize() {
            return (float) FONT_SIZE;
        }

        /// Binds Find like Copy and Paste, leaving Ctrl+F to the program in the terminal.
        @Override
        public TerminalActionPresentation getFindActionPresentation() {
            return new TerminalActionPresentation(
                    super.getFindActionPresentation().getName(),
                    TerminalKeys.shortcut(look.workstation(), KeyCode.F));
        }

        @Override
        public boolean audibleBell() {
            return false;
        }
    }
}
