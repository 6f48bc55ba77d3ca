package dev.pileus.desktop.history.timeline;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.history.timeline.SliderState.Range;
import dev.pileus.desktop.history.timeline.SliderState.Shown;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The bar below the cluster map: the time slider with the menu for its range and, while a past
/// moment is shown, a heading with that moment and its buttons.
final class SliderBar extends VBox {
    /// The share of the slider's length that Page Up and Page Down move.
    private static final double PAGE = 0.1;

    private final Messages messages;
    private final SliderState state;
    private final SliderTrack track;
    private final Label title = styled("timeline-title");
    private final Label since = styled("timeline-since");
    private final Label note = styled("timeline-note");
    private final ToggleButton compare;
    private final HBox heading;
    private final MenuButton range = new MenuButton();
    private final ObservableValue<Phrase> idle;
    private boolean dragging;

    /// Creates the bar with the time slider and binds it to `state`.
    ///
    /// @param idle the text shown in place of the slider while no history is recorded
    SliderBar(
            Messages messages, SliderState state, ObservableValue<Phrase> idle, Lifetime lifetime) {
        this.messages = messages;
        this.state = state;
        this.idle = idle;
        track = new SliderTrack(messages);
        compare = new ToggleButton(messages.text("timeline.compare"));
        heading = heading();
        setId("timeline");
        getStyleClass().add("timeline");
        getStylesheets().add(styleSheet());
        getChildren().addAll(heading, row());
        track.addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
        track.addEventHandler(MouseEvent.MOUSE_PRESSED, event -> pointed(event, true));
        // Listens on the whole bar, so that a drag continues when the pointer leaves the track.
        addEventFilter(MouseEvent.MOUSE_DRAGGED, event -> pointed(event, false));
        addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> released());
        track.addEventHandler(MouseEvent.MOUSE_ENTERED, _ -> state.refreshIfDue());
        lifetime.follow(state.overview(), _ -> showOverview());
        lifetime.follow(state.fault(), _ -> showOverview());
        lifetime.follow(idle, _ -> showOverview());
        lifetime.follow(state.position(), track::point);
        lifetime.follow(state.shown(), this::show);
        lifetime.follow(state.comparing, compare::setSelected);
        lifetime.follow(state.range, chosen -> range.setText(messages.text(chosen.title())));
    }

    static String styleSheet() {
        return Widgets.styleSheet("/css/timeline.css");
    }

    private HBox heading() {
        var live =
                Widgets.button(
                        "timeline-live", messages.text("timeline.live"), () -> state.showLive());
        live.getStyleClass().add("accent");
        live.setMinWidth(USE_PREF_SIZE);
        compare.setId("timeline-compare");
        compare.setMinWidth(USE_PREF_SIZE);
        compare.setOnAction(_ -> state.comparing.set(compare.isSelected()));
        var words = new VBox(title, since);
        words.setMinWidth(0);
        words.setPrefWidth(0);
        HBox.setHgrow(words, Priority.ALWAYS);
        var box = new HBox(words, compare, live);
        box.getStyleClass().add("timeline-heading");
        box.setMinHeight(USE_PREF_SIZE);
        return box;
    }

    private HBox row() {
        range.setId("timeline-range");
        range.setPopupSide(Side.TOP);
        range.setMinWidth(USE_PREF_SIZE);
        range.setAccessibleHelp(messages.text("timeline.range"));
        for (var one : Range.values()) {
            range.getItems()
                    .add(Widgets.item(messages.text(one.title()), () -> state.range.set(one)));
        }
        HBox.setHgrow(track, Priority.ALWAYS);
        var row = new HBox(10, track, note, range);
        row.setAlignment(Pos.BOTTOM_LEFT);
        row.setMinHeight(USE_PREF_SIZE);
        note.setMinHeight(SliderTrack.LOW);
        HBox.setMargin(range, new Insets(0, 0, 4, 0));
        return row;
    }

    /// Shows the slider with the latest history overview, or the reason why there is none. Does
    /// nothing during a drag, so that the time scale stays still.
    private void showOverview() {
        if (dragging) {
            return;
        }
        var fault = state.fault().getValue();
        var overview = state.overview().getValue().filter(_ -> fault.isEmpty());
        Widgets.show(track, overview.isPresent());
        Widgets.show(range, overview.isPresent());
        Widgets.show(note, overview.isEmpty());
        note.setText(overview.isEmpty() ? messages.text(fault.orElse(idle.getValue())) : "");
        overview.ifPresent(track::show);
    }

    private void show(Optional<Shown> shown) {
        if (shown.isEmpty() && heading.isFocusWithin()) {
            track.requestFocus();
        }
        Widgets.show(heading, shown.isPresent());
        track.setPrefHeight(shown.isPresent() ? SliderTrack.HIGH : SliderTrack.LOW);
        title.setText(shown.map(one -> new TimeScale(messages).title(one.at())).orElse(""));
        since.setText(
                shown.map(one ->
                                one.recorded()
                                        ? Phrase.of("timeline.readOnly", one.words())
                                        : one.words())
                        .map(messages::text)
                        .orElse(""));
        compare.setDisable(shown.flatMap(Shown::since).isEmpty() && !compare.isSelected());
        track.setAccessibleText(
                shown.isPresent()
                        ? title.getText() + "\n" + since.getText()
                        : messages.text("timeline.slider.live"));
        if (shown.isPresent() && since.getTooltip() == null) {
            var whole = Widgets.tooltip("");
            whole.textProperty().bind(since.textProperty());
            since.setTooltip(whole);
        }
    }

    private void pointed(MouseEvent event, boolean pressed) {
        if (pressed ? event.getButton() == MouseButton.PRIMARY : dragging) {
            dragging = true;
            track.requestFocus();
            go(track.momentAt(event, pressed));
        }
    }

    private void released() {
        dragging = false;
        showOverview();
    }

    private void keyPressed(KeyEvent key) {
        if (key.isShortcutDown()) {
            return;
        }
        switch (key.getCode()) {
            case LEFT -> state.previous();
            case RIGHT -> state.next();
            case PAGE_UP -> go(track.momentAt(track.share() - PAGE));
            case PAGE_DOWN -> go(track.momentAt(track.share() + PAGE));
            case HOME -> go(track.momentAt(0));
            case END -> state.showLive();
            default -> {
                return;
            }
        }
        key.consume();
    }

    private void go(Optional<Instant> moment) {
        moment.ifPresentOrElse(state::show, state::showLive);
    }

    private static Label styled(String name) {
        var label = Widgets.label("", name);
        label.setId(name);
        return label;
    }
}
