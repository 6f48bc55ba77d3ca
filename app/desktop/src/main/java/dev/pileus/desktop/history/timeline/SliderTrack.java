package dev.pileus.desktop.history.timeline;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.history.timeline.Overview;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.stage.PopupWindow.AnchorLocation;
import org.jspecify.annotations.Nullable;

/// Draws the time slider: a rail with recording gaps and change marks, the thumb, and a time scale.
/// It is laid out from its lower edge, so that the rail stays under the pointer when the bar grows.
final class SliderTrack extends Pane {
    static final double LOW = 34;

    /// The track's height in pixels while a past moment is shown, with room for the captions of
    /// recording gaps.
    static final double HIGH = 52;

    private static final double RAIL = 10;
    private static final double RAIL_ABOVE_EDGE = 27;
    private static final double LABEL_HEIGHT = 16;
    private static final double LABEL_GAP = 14;
    private static final double TICK_ROOM = 130;
    private static final double THUMB_WIDTH = 6;

    private final Messages messages;
    private final TimeScale scale;
    private final Region rail = part("slider-rail");
    private final Region thumb = part("slider-thumb");
    private final Pane drawing = new Pane();
    private @Nullable Tooltip hint;
    private @Nullable Overview overview;
    private Optional<Instant> position = Optional.empty();

    SliderTrack(Messages messages) {
        this.messages = messages;
        scale = new TimeScale(messages);
        setId("timeline-slider");
        getStyleClass().add("slider-track");
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.PARENT);
        setAccessibleRoleDescription(messages.text("timeline.slider"));
        setAccessibleHelp(messages.text("timeline.slider.help"));
        setMinSize(0, USE_PREF_SIZE);
        setPrefSize(0, LOW);
        thumb.setMouseTransparent(true);
        drawing.setManaged(false);
        // Keeps mouse events off the marks and gaps: a drag would end if the pressed node were
        // replaced by a redraw.
        drawing.setMouseTransparent(true);
        getChildren().addAll(rail, drawing, thumb);
        widthProperty().subscribe(this::draw);
        heightProperty().subscribe(this::draw);
        addEventHandler(MouseEvent.MOUSE_MOVED, this::hovered);
        addEventHandler(MouseEvent.MOUSE_EXITED, _ -> hideHint());
        addEventHandler(MouseEvent.MOUSE_PRESSED, _ -> hideHint());
    }

    void show(Overview shown) {
        if (!shown.equals(overview)) {
            overview = shown;
            draw();
        }
    }

    /// Moves the thumb to a moment, or to the present if `moment` is empty.
    void point(Optional<Instant> moment) {
        position = moment;
        placeThumb();
    }

    /// Returns the moment under the pointer; empty at the right end, which is the present.
    ///
    /// @param snap whether to return the exact time of a change mark under the pointer
    Optional<Instant> momentAt(MouseEvent event, boolean snap) {
        if (snap
                && partAt(event).map(Node::getUserData).orElse(null)
                        instanceof Overview.Mark mark) {
            return Optional.of(mark.at());
        }
        double x = sceneToLocal(event.getSceneX(), event.getSceneY()).getX();
        return x >= getWidth() - THUMB_WIDTH / 2 ? Optional.empty() : momentAt(x / getWidth());
    }

    /// Returns the moment at a fraction (0 to 1) of the track's length; empty at the right end,
    /// which is the present.
    Optional<Instant> momentAt(double share) {
        return Optional.ofNullable(overview)
                .filter(_ -> share < 1)
                .map(shown -> shown.from().plusMillis((long) (Math.max(0, share) * length(shown))));
    }

    /// Returns the thumb's position as a fraction (0 to 1) of the track's length.
    double share() {
        var shown = overview;
        return shown == null ? 1 : position.map(moment -> share(shown, moment)).orElse(1.0);
    }

    private static double length(Overview shown) {
        return (double) Duration.between(shown.from(), shown.to()).toMillis();
    }

    private static double share(Overview shown, Instant moment) {
        return Math.clamp(Duration.between(shown.from(), moment).toMillis() / length(shown), 0, 1);
    }

    private double railTop() {
        return getHeight() - RAIL_ABOVE_EDGE;
    }

    private void placeThumb() {
        double beyond = getHeight() > LOW ? 8 : 4;
        thumb.resizeRelocate(
                Math.rint(share() * getWidth() - THUMB_WIDTH / 2),
                railTop() - beyond,
                THUMB_WIDTH,
                RAIL + beyond + 3);
    }

    private void draw() {
        var shown = overview;
        rail.resizeRelocate(0, railTop(), getWidth(), RAIL);
        placeThumb();
        if (shown == null || getWidth() <= 0) {
            return;
        }
        drawing.getChildren().clear();
        drawGaps(shown);
        for (var mark : shown.marks()) {
            var dot = part("slider-mark");
            dot.getStyleClass().add(mark.summary().tone().styleClass());
            double left = share(shown, mark.at()) * getWidth() - RAIL / 2;
            dot.resizeRelocate(Math.rint(left), railTop(), RAIL, RAIL);
            add(dot, mark, mark.words());
        }
        drawScale(shown);
    }

    private void drawGaps(Overview shown) {
        for (var gap : shown.gaps()) {
            double left = Math.rint(share(shown, gap.from()) * getWidth());
            double width = Math.max(3, Math.rint(share(shown, gap.to()) * getWidth()) - left);
            var region = part("slider-gap");
            region.resizeRelocate(left, railTop(), width, RAIL);
            add(region, gap, gap.words());
            if (getHeight() > LOW && width > 2 * LABEL_GAP) {
                var captions = new ArrayList<String>();
                gap.difference()
                        .map(net ->
                                messages.text(Phrase.of("timeline.gap.caption.net", net.words())))
                        .ifPresent(captions::add);
                captions.add(messages.text("timeline.gap.caption"));
                for (var text : captions) {
                    var caption = label(text, railTop() - LABEL_HEIGHT - 3);
                    if (caption.getWidth() <= width) {
                        caption.setLayoutX(Math.rint(left + (width - caption.getWidth()) / 2));
                        break;
                    }
                    drawing.getChildren().remove(caption);
                }
            }
        }
    }

    /// Draws the labels of the time scale, each centred on its time, and omits those that would
    /// overlap.
    private void drawScale(Overview shown) {
        double top = getHeight() - LABEL_HEIGHT - 1;
        var now = label(messages.text("timeline.now"), top);
        now.setLayoutX(getWidth() - now.getWidth());
        double free = 0;
        for (var tick : scale.ticks(shown.from(), shown.to(), (int) (getWidth() / TICK_ROOM))) {
            var label = label(tick.text(), top);
            double left = Math.max(0, share(shown, tick.at()) * getWidth() - label.getWidth() / 2);
            if (left < free || left + label.getWidth() + LABEL_GAP > now.getLayoutX()) {
                drawing.getChildren().remove(label);
            } else {
                label.setLayoutX(Math.rint(left));
                free = left + label.getWidth() + LABEL_GAP;
            }
        }
    }

    private Label label(String text, double top) {
        var label = Widgets.label(text, "slider-label");
        label.setManaged(false);
        label.setMouseTransparent(true);
        drawing.getChildren().add(label);
        label.applyCss();
        label.resizeRelocate(0, top, Math.ceil(label.prefWidth(-1)), LABEL_HEIGHT);
        label.layout();
        return label;
    }

    private void add(Region part, Object shows, Phrase words) {
        part.setUserData(shows);
        part.setAccessibleRole(AccessibleRole.TEXT);
        part.setAccessibleText(messages.text(words));
        drawing.getChildren().add(part);
    }

    /// Returns the topmost mark or gap under the pointer.
    private Optional<Node> partAt(MouseEvent event) {
        return drawing.getChildren().reversed().stream()
                .filter(node -> node.getUserData() != null)
                .filter(node -> node.getBoundsInParent().contains(event.getX(), railTop() + 1))
                .findFirst();
    }

    /// Shows the text of the change mark or gap under the pointer. All share one tooltip, since
    /// each tooltip is a native window.
    private void hovered(MouseEvent event) {
        var part = partAt(event);
        if (part.isEmpty()) {
            hideHint();
            return;
        }
        if (hint == null) {
            hint = Widgets.tooltip("");
            hint.setAnchorLocation(AnchorLocation.WINDOW_BOTTOM_LEFT);
        }
        hint.setText(part.get().getAccessibleText());
        // Shows the tooltip above the track, so that it never lies under the pointer and intercepts
        // a click.
        hint.show(this, event.getScreenX(), event.getScreenY() - event.getY() - 2);
    }

    private void hideHint() {
        if (hint != null) {
            hint.hide();
        }
    }

    private static Region part(String styleClass) {
        var part = Widgets.styled(new Region(), styleClass);
        part.setManaged(false);
        return part;
    }
}
