package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;

/// Stacks the notices at the lower edge, one line each: the newest, and as many others as fit. On
/// request it shows all of them in full, and may then cover the view.
final class NoticeStack extends Region {
    private static final int MOST = 3;
    private static final double GAP = 4;
    private static final double LEFT = 16;

    /// Pixels that stay free for the fold and cancel buttons of the activity pane.
    private static final double RIGHT = 52;

    private static final double MORE_WIDTH = 56;
    private static final double LEAST_HEIGHT = 36;

    private final ReadOnlyDoubleWrapper needed = new ReadOnlyDoubleWrapper();
    private final NoticeBoard board;
    private final Messages messages;
    private final ObservableValue<Number> allowed;
    private final Button more = new Button();
    private List<NoticeBar> bars = List.of();
    private boolean expanded;

    /// Creates the overlay that displays the notices of `board`.
    ///
    /// @param allowed the height in pixels at the lower edge that several notices may take
    NoticeStack(
            NoticeBoard board,
            ObservableValue<Number> allowed,
            Messages messages,
            Lifetime lifetime) {
        this.board = board;
        this.allowed = allowed;
        this.messages = messages;
        setId("notices");
        setPickOnBounds(false);
        setMinSize(0, 0);
        setPrefSize(0, 0);
        more.setId("notices-more");
        more.getStyleClass().add("notices-more");
        more.setAccessibleText(messages.text("shell.notice.all"));
        more.setOnAction(_ -> toggle());
        lifetime.follow(board.shown(), this::draw);
        lifetime.follow(allowed, _ -> FxThread.later(this::requestLayout));
    }

    /// Returns the height in pixels to keep empty for the notices. It is 0 for a short one that
    /// times out, so that an ordinary success does not resize anything.
    ObservableValue<Number> neededHeight() {
        return needed.getReadOnlyProperty();
    }

    private void toggle() {
        expanded = !expanded;
        requestLayout();
    }

    private void draw() {
        expanded &= !board.shown().isEmpty();
        bars =
                board.shown().stream()
                        .map(notice -> new NoticeBar(notice, board, messages, this::toggle))
                        .toList();
        getChildren().setAll(bars);
        getChildren().add(more);
    }

    @Override
    protected void layoutChildren() {
        double room =
                Math.max(
                        LEAST_HEIGHT,
                        (expanded ? getHeight() : allowed.getValue().doubleValue()) - 2 * GAP);
        double width = getWidth() - LEFT - RIGHT;
        fit(width);
        boolean crowded = expanded || fitting(width, room).size() < bars.size();
        double left = crowded ? LEFT + MORE_WIDTH : LEFT;
        width = getWidth() - left - RIGHT;
        fit(width);
        var placed = fitting(width, room);
        double bottom = getHeight() - GAP;
        for (var bar : bars.reversed()) {
            bar.setVisible(placed.contains(bar));
            if (bar.isVisible()) {
                double height = Math.min(room, height(bar, width));
                bar.resizeRelocate(left, bottom - height, width, height);
                bottom -= height + GAP;
            }
        }
        showMore(crowded, placed);
        if (!expanded) {
            double used = getHeight() - bottom;
            boolean brief = board.shown().stream().allMatch(board::timesOut);
            needed.set(brief && used <= room + 2 * GAP ? 0 : used);
        }
    }

    private void showMore(boolean wanted, List<Region> placed) {
        var hidden = bars.stream().filter(bar -> !placed.contains(bar)).toList();
        more.setVisible(wanted);
        more.setText(expanded ? "▼" : "+" + hidden.size());
        ToneStyle.paint(
                more, hidden.stream().anyMatch(NoticeStack::isDanger) ? Tone.DANGER : Tone.NEUTRAL);
        more.resizeRelocate(LEFT, getHeight() - GAP - LEAST_HEIGHT, MORE_WIDTH, LEAST_HEIGHT);
    }

    /// Returns the newest notice and the older ones that also fit into the height `room`,
    /// preferring error notices.
    private List<Region> fitting(double width, double room) {
        var older = bars.stream().skip(1).sorted(Comparator.comparing(bar -> !isDanger(bar)));
        var placed = new ArrayList<Region>();
        double used = 0;
        for (var bar : Stream.concat(bars.stream().limit(1), older).toList()) {
            used += height(bar, width);
            if (!placed.isEmpty() && (used > room || (!expanded && placed.size() == MOST))) {
                break;
            }
            placed.add(bar);
            used += GAP;
        }
        return placed;
    }

    private void fit(double width) {
        bars.forEach(bar -> bar.fit(width, expanded));
    }

    private static double height(Region bar, double width) {
        return Math.max(LEAST_HEIGHT, Math.ceil(bar.prefHeight(width)));
    }

    private static boolean isDanger(Region bar) {
        return bar.getStyleClass().contains(Tone.DANGER.styleClass());
    }
}
