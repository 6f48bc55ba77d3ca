package dev.pileus.desktop.map;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.map.MapActions.TrayProgress;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The card of a member in the maintenance tray: evacuated, evacuating or restoring.
final class TrayCard extends HBox {
    static final PseudoClass DIFFERS = PseudoClass.getPseudoClass("differs");

    private static final PseudoClass LIFTED = PseudoClass.getPseudoClass("lifted");
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass SILENT = PseudoClass.getPseudoClass("silent");
    private static final double WIDTH = 262;
    private static final double WORK_WIDTH = 220;
    private static final double PADDING = 24;

    private final CardTexts texts;
    private final StatusDot dot = new StatusDot();
    private final Label name = Widgets.label("", "member-name");
    private final Label home = Widgets.label("", "chip");
    private final Label state = Widgets.label("", "tray-state");
    private final Label work = Widgets.label("", "member-message");
    private final Label needed;
    private final ChipRow badges = new ChipRow();
    private final InstanceDots dots;
    private final InstanceDots passing;
    private final VBox lines = new VBox(2);
    private final HBox dotsRow = new HBox();
    private final ProgressBar progress = new ProgressBar();
    private @Nullable CardContent content;

    TrayCard(CardTexts texts, MapColours colours) {
        this.texts = texts;
        dots = new InstanceDots(WIDTH - PADDING, 12, colours);
        passing = new InstanceDots(WIDTH, InstanceDots.heightFor(3), colours);
        needed = Widgets.label(texts.neededTag(), "needed");
        needed.setMinWidth(USE_PREF_SIZE);
        getStyleClass().add("tray-card");
        setAccessibleRole(AccessibleRole.BUTTON);
        setMinWidth(USE_PREF_SIZE);
        setMaxWidth(USE_PREF_SIZE);
        progress.setMaxWidth(Double.MAX_VALUE);
        badges.setMinWidth(
                USE_PREF_SIZE); // Creates the tooltip on first hover, since it is a window with its
        // own scene.
        setOnMouseEntered(_ -> {
            var tooltip = Widgets.tooltip("");
            tooltip.textProperty().bind(accessibleTextProperty());
            Tooltip.install(badges, tooltip);
            setOnMouseEntered(null);
        });
        var space = Widgets.gap();
        var heading = Widgets.row(8, dot, name, badges, space, home);
        // Gives the instance row a fixed height, whether it shows one dot per instance or a summary
        // bar.
        dotsRow.getChildren().add(dots);
        dotsRow.setAlignment(Pos.CENTER_LEFT);
        dotsRow.setMinHeight(16);
        dotsRow.setPrefHeight(16);
        lines.getChildren()
                .addAll(heading, Widgets.row(8, state, Widgets.gap(), needed), dotsRow, progress);
        lines.setAlignment(Pos.CENTER_LEFT);
        lines.setMinWidth(WIDTH - PADDING);
        work.getStyleClass().add("excerpt");
        work.setWrapText(true);
        work.setMaxWidth(WORK_WIDTH);
        work.setMaxHeight(Double.MAX_VALUE);
        work.setMinHeight(0);
        work.setPrefHeight(0);
        getChildren().addAll(lines, work, passing);
    }

    /// Fills the card with the data of a member in maintenance.
    ///
    /// @param busy the progress of a running evacuation or restore; empty if there is none
    /// @param low whether the tray is too short to show the instances
    /// @param restarted whether the member has restarted during this maintenance
    void show(CardContent shown, Optional<TrayProgress> busy, boolean low, boolean restarted) {
        content = shown;
        setId("card-" + shown.member());
        dot.show(shown.presence().tone());
        name.setText(shown.member());
        home.setText(shown.home());
        badges.show(texts.roles(shown, false), shown.holdsDatabase() ? 1 : 0);
        boolean away = shown.presence().reachability().hasFailed();

        state.setText(
                busy.filter(_ -> !away)
                        .map(TrayProgress::text)
                        .orElseGet(() -> texts.inMaintenance(shown, restarted)));
        showWork(texts.work(shown));
        boolean back = restarted && shown.answers() && busy.isEmpty();
        ToneStyle.paint(state, back ? Tone.OK : shown.presence().tone());
        Widgets.show(needed, shown.needed());
        pseudoClassStateChanged(SILENT, shown.isMissing());
        Widgets.show(progress, busy.isPresent());
        progress.setProgress(busy.map(TrayProgress::share).orElse(0.0));
        // Widens the card for its name and state, but not for a progress text, which keeps
        // changing.
        lines.setPrefWidth(busy.isPresent() ? WIDTH - PADDING : USE_COMPUTED_SIZE);
        // Lists the instances at the side while they leave or return, where a low tray has room
        // too.
        boolean moving = busy.isPresent() || shown.condition() != MemberStatus.EVACUATED;
        Widgets.show(passing, moving && !shown.dots().isEmpty());
        Widgets.show(dotsRow, !moving && !low && !shown.dots().isEmpty());
        (moving ? passing : dots).show(shown.dots(), true);
        setAccessibleText(texts.accessible(shown));
    }

    private void showWork(String text) {
        if (!text.equals(work.getText())) {
            work.setText(text);
            work.setTooltip(Widgets.tooltip(text));
        }
        Widgets.show(work, !text.isEmpty());
    }

    Optional<CardContent> content() {
        return Optional.ofNullable(content);
    }

    void repaint() {
        dots.repaint();
        passing.repaint();
    }

    /// Marks the member and its instances in a past view of the map where they differ from the
    /// present.
    void showDifference(PastMap.Marks marks) {
        dots.ring(marks.instances());
        passing.ring(marks.instances());
        pseudoClassStateChanged(
                DIFFERS, content != null && marks.tags().containsKey(content.member()));
    }

    void lift(boolean lifted) {
        pseudoClassStateChanged(LIFTED, lifted);
    }

    void select(boolean selected) {
        pseudoClassStateChanged(SELECTED, selected);
    }

    /// The coloured dot that shows a member's status.
    static final class StatusDot extends Region {
        StatusDot() {
            getStyleClass().setAll("status-dot");
            setMinSize(10, 10);
            setPrefSize(10, 10);
            setMaxSize(10, 10);
        }

        void show(Tone tone) {
            ToneStyle.paint(this, tone);
        }
    }
}
