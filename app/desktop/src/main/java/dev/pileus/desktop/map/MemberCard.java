package dev.pileus.desktop.map;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.map.TrayCard.StatusDot;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.MemberImage.MemberLoad;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import javafx.css.PseudoClass;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The card of a member on the map. Cards are pooled: [#show] assigns new content to a card. The
/// positions of its parts are taken from the reference picture.
final class MemberCard extends Pane {
    private static final PseudoClass COMPACT = PseudoClass.getPseudoClass("compact");
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass LIFTED = PseudoClass.getPseudoClass("lifted");
    private static final double LEFT = 14;
    private static final double INNER = MapLayout.CARD_WIDTH - 2 * LEFT;
    private static final double DOTS_TOP = 76;
    private static final double DOTS_HEIGHT = 54;
    private static final double BOTTOM_ROW = 154;

    private final CardTexts texts;
    private final StatusDot status = new StatusDot();
    private final Label name = styled("member-name");
    private final Label address = styled("member-address");
    private final HBox badges = row();
    private final HBox groups = row();
    private final InstanceDots dots;
    private final LoadBar processor;
    private final LoadBar memory;
    private final Label condition = styled("member-condition");
    private final Label message = styled("member-message");
    private final Label needed = styled("needed");
    private final Label arrivals = styled("arrivals");
    private @Nullable Tooltip fullText;
    private @Nullable CardContent content;
    private String lane = "";
    private Detail detail = Detail.FULL;

    MemberCard(CardTexts texts, MapColours colours) {
        this.texts = texts;
        dots = new InstanceDots(INNER, DOTS_HEIGHT, colours);
        processor = new LoadBar(texts.processor());
        memory = new LoadBar(texts.memory());
        getStyleClass().add("member-card");
        setAccessibleRole(AccessibleRole.BUTTON);
        setPrefSize(MapLayout.CARD_WIDTH, MapLayout.CARD_HEIGHT);
        setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        arrivals.setVisible(false);
        needed.setText("▲");

        message.setWrapText(true);
        addEventHandler(MouseEvent.MOUSE_ENTERED, _ -> installTooltips());
        getChildren()
                .addAll(
                        status, name, address, badges, dots, processor, memory, condition, message,
                        groups, needed, arrivals);
    }

    /// @param newLane the lane that contains the card
    void show(CardContent newContent, String newLane, Detail newDetail) {
        if (newContent.equals(content) && newLane.equals(lane) && newDetail == detail) {
            return;
        }
        content = newContent;
        lane = newLane;
        detail = newDetail;
        setId("card-" + newContent.member());
        status.show(newContent.condition());
        name.setText(newContent.member());
        address.setText(newContent.address());
        badges.getChildren()
                .setAll(
                        newContent.badges().stream()
                                .map(badge -> badgeNode(badge, newDetail))
                                .toList());
        needed.setVisible(newContent.needed());
        groups.getChildren().setAll(newContent.groups().stream().map(MemberCard::chip).toList());
        // Builds the dots only at full detail, where they are visible.
        if (newDetail == Detail.FULL) {
            dots.show(newContent.dots());
        }
        showLoad(newContent.load());
        showCondition(newContent);
        pseudoClassStateChanged(COMPACT, newDetail == Detail.COMPACT);
        var full = newDetail == Detail.FULL;
        for (Node part : List.of(address, dots, groups)) {
            part.setVisible(full);
        }
        setAccessibleText(texts.accessible(newContent));
        requestLayout();
    }

    private void showLoad(Optional<MemberLoad> load) {
        var shown = detail == Detail.FULL && content != null && isCalm(content.condition());
        var share = load.map(MemberLoad::processorShare).orElse(OptionalDouble.empty());
        // Hides the processor bar if the reported load has no value for it: an empty bar would
        // suggest an idle member.
        processor.setVisible(shown && (share.isPresent() || load.isEmpty()));
        memory.setVisible(shown);
        processor.show(share.orElse(0));
        memory.show(load.map(MemberLoad::memoryShare).orElse(0.0));
    }

    private void showCondition(CardContent shown) {
        var telling = detail == Detail.FULL && !isCalm(shown.condition());
        condition.setVisible(telling);
        message.setVisible(telling);
        condition.setText(texts.condition(shown));
        condition.getStyleClass().setAll("label", "member-condition", tone(shown.condition()));
        message.setText(texts.message(shown));
    }

    /// Installs the tooltips on first hover, since each is a window with its own scene.
    private void installTooltips() {
        if (fullText != null) {
            return;
        }
        needed.setTooltip(new Tooltip(texts.needed()));
        fullText = new Tooltip();
        fullText.setWrapText(true);
        fullText.setMaxWidth(420);
        fullText.textProperty().bind(accessibleTextProperty());
        Tooltip.install(status, fullText);
        Tooltip.install(name, fullText);
        Tooltip.install(message, fullText);
    }

    /// Returns whether the card shows load bars; other states use that space for their status text.
    private static boolean isCalm(MemberStatus condition) {
        return condition == MemberStatus.ONLINE;
    }

    static String tone(MemberStatus condition) {
        return switch (condition) {
            case ONLINE -> "tone-ok";
            case OFFLINE -> "tone-danger";
            case EVACUATED, EVACUATING, RESTORING, BLOCKED -> "tone-caution";
            case UNKNOWN -> "tone-neutral";
        };
    }

    void repaint() {
        dots.repaint();
    }

    void select(boolean selected) {
        pseudoClassStateChanged(SELECTED, selected);
    }

    /// Sets whether the card is faded, as it is while its drag image is being moved.
    void lift(boolean lifted) {
        pseudoClassStateChanged(LIFTED, lifted);
    }

    /// Shows how many instances the member would receive from a drop; 0 hides the label.
    void showArrivals(int count) {
        arrivals.setVisible(count > 0);
        arrivals.setText(texts.arrivals(count));
        requestLayout();
    }

    /// Returns the content that the card currently shows.
    Optional<CardContent> content() {
        return Optional.ofNullable(content);
    }

    /// The instance whose dot is under a point of the scene.
    Optional<InstanceDot> dotAt(Point2D scene) {
        if (detail != Detail.FULL) {
            return Optional.empty();
        }
        var point = sceneToLocal(scene);
        return dots.at(point.getX() - LEFT, point.getY() - DOTS_TOP);
    }

    /// Draws a ring around an instance's dot if it is on this card; null removes the ring.
    void mark(@Nullable InstanceKey instance) {
        dots.mark(instance);
    }

    @Override
    protected void layoutChildren() {
        var compact = detail == Detail.COMPACT;
        place(status, LEFT + 1, compact ? 30 : 19);
        var nameLeft = compact ? 46 : 34;
        var addressWidth = Math.min(address.prefWidth(-1), 110);
        var nameWidth = MapLayout.CARD_WIDTH - nameLeft - LEFT - (compact ? 0 : addressWidth + 6);
        name.resizeRelocate(nameLeft, compact ? 14 : 12, nameWidth, name.prefHeight(-1));
        address.resizeRelocate(
                MapLayout.CARD_WIDTH - LEFT - addressWidth,
                15,
                addressWidth,
                address.prefHeight(-1));
        badges.resizeRelocate(
                LEFT,
                compact ? 84 : 42,
                Math.min(INNER, badges.prefWidth(-1)),
                badges.prefHeight(-1));
        place(needed, MapLayout.CARD_WIDTH - LEFT - 14, 44);
        dots.placeDots(LEFT, DOTS_TOP);
        place(processor, LEFT, 132);
        place(memory, processor.isVisible() ? 124 : LEFT, 132);
        condition.resizeRelocate(LEFT, 100, INNER, condition.prefHeight(-1));
        message.resizeRelocate(LEFT, 115, INNER, 36);
        groups.resizeRelocate(LEFT, BOTTOM_ROW, INNER, 20);
        var width = Math.max(58, arrivals.prefWidth(-1));
        arrivals.resizeRelocate(MapLayout.CARD_WIDTH - width, -10, width, 24);
    }

    private static void place(Region part, double x, double y) {
        part.resizeRelocate(x, y, part.prefWidth(-1), part.prefHeight(-1));
    }

    private Node badgeNode(RoleBadge badge, Detail shown) {
        var sign = texts.sign(badge);
        var label = new Label(shown == Detail.FULL || sign.isEmpty() ? texts.badge(badge) : sign);
        label.getStyleClass()
                .addAll("badge", "badge-" + badge.kind().name().toLowerCase(Locale.ROOT));
        label.setUserData(badge);
        return label;
    }

    private static Node chip(String group) {
        var label = new Label(group);
        label.getStyleClass().add("chip");
        return label;
    }

    private static Label styled(String styleClass) {
        var label = new Label();
        label.getStyleClass().add(styleClass);
        return label;
    }

    private static HBox row() {
        var row = new HBox(6);
        row.setMinHeight(Region.USE_PREF_SIZE);
        return row;
    }

    /// The level of detail at which a card is drawn, which depends on the zoom.
    enum Detail {
        /// Everything.
        FULL,
        /// Name, state and badges, in a larger type.
        COMPACT,
        /// Only a coloured mark on the canvas, without a node.
        MARK;

        private static final double FULL_FROM = 0.6;
        private static final double COMPACT_FROM = 0.24;

        static Detail at(double zoom) {
            if (zoom >= FULL_FROM) {
                return FULL;
            }
            return zoom >= COMPACT_FROM ? COMPACT : MARK;
        }
    }

    /// A label and a thin bar: how much of the processors or the memory is in use.
    private static final class LoadBar extends Pane {
        private static final double WIDTH = 102;

        /// The minimum label width in pixels, which aligns bars with short labels. A longer label
        /// shortens its bar.
        private static final double LABEL_WIDTH = 24;

        private static final double GAP = 4;
        private static final double TRACK_HEIGHT = 8;

        private final Label label;
        private final Region track = new Region();
        private final Region fill = new Region();
        private double share;

        LoadBar(String text) {
            label = new Label(text);
            label.getStyleClass().add("load-label");
            track.getStyleClass().add("load-track");
            fill.getStyleClass().add("load-fill");
            setPrefSize(WIDTH, TRACK_HEIGHT);
            getChildren().addAll(label, track, fill);
        }

        /// @param newShare 0 to 1
        void show(double newShare) {
            if (newShare != share) {
                share = newShare;
                requestLayout();
            }
        }

        @Override
        protected void layoutChildren() {
            var height = label.prefHeight(-1);
            var labelWidth = Math.max(LABEL_WIDTH, label.prefWidth(-1));
            label.resizeRelocate(0, (TRACK_HEIGHT - height) / 2, labelWidth, height);
            var left = labelWidth + GAP;
            var length = WIDTH - left;
            track.resizeRelocate(left, 0, length, TRACK_HEIGHT);
            // The fill is at least as wide as it is high; a narrower one would look like a
            // misshapen dot.
            var width = share <= 0 ? 0 : Math.max(TRACK_HEIGHT, length * share);
            fill.resizeRelocate(left, 0, width, TRACK_HEIGHT);
        }
    }
}
