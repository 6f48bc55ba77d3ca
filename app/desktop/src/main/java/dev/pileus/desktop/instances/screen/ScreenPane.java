package dev.pileus.desktop.instances.screen;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.spice.SpiceSession;
import dev.pileus.model.instances.spice.SpiceTransport;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/// The graphical console of a virtual machine. When a session ends, the reason replaces the
/// picture, which would otherwise pass for the guest's present state. FX thread only.
public final class ScreenPane extends BorderPane {
    private final Messages messages;
    private final Workstation workstation;
    private final ScreenToolbar toolbar;
    private final ScrollPane viewport = new ScrollPane();
    private final Label notice = Widgets.wrapped("", "screen-notice");
    private final AtomicBoolean refreshQueued = new AtomicBoolean();
    private Optional<Shown> shown = Optional.empty();

    private record Shown(
            SpiceSession session,
            ScreenPicture picture,
            ScreenKeyboard keyboard,
            ScreenMouse mouse,
            Lifetime lifetime) {}

    /// Creates a pane that is not connected.
    ///
    /// @param settings remember the guest's keyboard layout
    public ScreenPane(Messages messages, Workstation workstation, Settings settings) {
        this.messages = messages;
        this.workstation = workstation;
        toolbar = new ScreenToolbar(messages, settings, this::focus);
        getStylesheets().add(Widgets.styleSheet("/css/screen.css"));
        notice.setId("screen-notice");
        notice.setMouseTransparent(true);
        viewport.setFitToWidth(true);
        viewport.setFitToHeight(true);
        setTop(toolbar.bar());
        setCenter(Widgets.styled(new StackPane(viewport, notice), "screen-frame"));
        setBottom(toolbar.status());
    }

    /// Starts a session in place of the current one.
    ///
    /// @param ended is run once on the FX thread when this session has ended, for any reason
    public void connect(SpiceTransport transport, Runnable ended) {
        disconnect();
        var session = SpiceSession.open(transport, this::queueRefresh);
        var picture = new ScreenPicture();
        var keyboard = new ScreenKeyboard(session.input(), toolbar);
        var mouse = new ScreenMouse(picture, viewport, session.input());
        var lifetime = new Lifetime();
        shown = Optional.of(new Shown(session, picture, keyboard, mouse, lifetime));
        lifetime.atEnd(ended);
        lifetime.atEnd(keyboard::stopPasting);
        lifetime.follow(toolbar.actualSize(), picture::setActualSize);
        lifetime.follow(picture.focusedProperty(), _ -> queueRefresh());
        keyboard.listen(picture, workstation);
        picture.setFocusTraversable(true);
        picture.setAccessibleText(messages.text("screen.accessible"));
        viewport.setContent(picture);
    }

    /// Ends the current session, if there is one.
    public void disconnect() {
        shown.ifPresent(current -> {
            current.session().close();
            refresh(current);
        });
    }

    /// Gives the keyboard to the guest.
    public void focus() {
        shown.ifPresent(current -> current.picture().requestFocus());
    }

    private void queueRefresh() {
        if (!refreshQueued.getAndSet(true)) {
            FxThread.later(() -> {
                refreshQueued.set(false);
                shown.ifPresent(this::refresh);
            });
        }
    }

    private void refresh(Shown current) {
        current.session()
                .end()
                .ifPresentOrElse(reason -> showEnd(current, reason), () -> draw(current));
    }

    private void draw(Shown current) {
        var picture = current.picture();
        boolean absolute = current.session().input().isAbsolute();
        current.session().picture().paint(picture::paint);
        picture.showCursor(current.session().cursor(), absolute);
        if (absolute || !picture.isFocused()) {
            current.mouse().endCapture();
        }
        notice.setText(picture.hasPicture() ? "" : messages.text("screen.waiting"));
        if (picture.hasPicture()) {
            toolbar.attach(Optional.of(current.keyboard()));
        }
        toolbar.showHint(
                picture.isFocused()
                        ? messages.text(
                                "screen.hint.leave",
                                workstation == Workstation.MAC ? "Control+Option" : "Ctrl+Alt")
                        : messages.text("screen.hint.enter"));
    }

    private void showEnd(Shown current, Phrase reason) {
        shown = Optional.empty();
        if (current.picture().isFocused()) {
            // Keys that were meant for the guest must not press whichever button comes next.
            viewport.requestFocus();
        }
        viewport.setContent(null);
        notice.setText(messages.text(reason));
        toolbar.attach(Optional.empty());
        toolbar.clearWarning();
        toolbar.showHint("");
        current.lifetime().close();
    }
}
