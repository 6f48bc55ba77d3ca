package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.map.TrayCard.StatusDot;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The card of a member on the cluster map. Cards are pooled: [#show] assigns new content to a
/// card. The positions of its labels and bars follow the design's reference picture.
final class MemberCard extends Pane {
    private static final PseudoClass COMPACT = PseudoClass.getPseudoClass("compact");
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass LIFTED = PseudoClass.getPseudoClass("lifted");
    private static final PseudoClass MEDIUM = PseudoClass.getPseudoClass("medium");
    private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");
    private static final PseudoClass SILENT = PseudoClass.getPseudoClass("silent");
    private static final PseudoClass FAULTY = PseudoClass.getPseudoClass("faulty");
    private static final PseudoClass FAILING = PseudoClass.getPseudoClass("failing");
    private static final PseudoClass LISTING = PseudoClass.getPseudoClass("listing");
    private static final double LEFT = 14;

    private static final double DOTS_TOP = 76;
    static final double DOTS_HEIGHT = 54;
    private static final double BOTTOM_ROW = 154;

    private final CardTexts texts;
    private final StatusDot status = new StatusDot();
    private final Label name = Widgets.label("", "member-name");
    private final Label address = Widgets.label("", "member-address");
    private final ChipRow badges = new ChipRow();
    private final ChipRow groups = new ChipRow();
    private final InstanceDots dots;
    private final LoadBar processor = new LoadBar();
    private final LoadBar memory = new LoadBar();
    private final CardCondition condition = new CardCondition();
    private final Label needed = Widgets.label("", "needed");
    private final Label tag = Widgets.label("", "card-tag");
    private final CardLink link = new CardLink();
    private @Nullable CardList list;
    private RowMeasures listing = RowMeasures.NONE;
    private @Nullable Tooltip fullText;
    private @Nullable CardContent content;
    private String duty = "";
    private String difference = "";
    private int arriving;
    private FailureMarks.Effect effect = FailureMarks.Effect.NONE;
    private Detail detail = Detail.FULL;

    MemberCard(CardTexts texts, MapColours colours) {
        this.texts = texts;
        dots = new InstanceDots(MapLayout.CARD_WIDTH - 2 * LEFT, DOTS_HEIGHT, colours);
        getStyleClass().add("member-card");
        setAccessibleRole(AccessibleRole.BUTTON);
        setPrefSize(MapLayout.CARD_WIDTH, MapLayout.CARD_HEIGHT);
        setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        needed.setText(texts.neededTag());

        addEventHandler(MouseEvent.MOUSE_ENTERED, _ -> installTooltips());
        getChildren().addAll(status, name, badges, tag);
    }

    /// Adds the parts that a compact card lacks. Styling them would slow down the frame in which
    /// hundreds of compact cards appear.
    private void addDetails() {
        getChildren().addAll(address, dots, processor, memory, groups, needed);
        getChildren().addAll(condition.nodes());
        getChildren().add(link.node());
        tag.toFront();
    }

    /// Gives the card its [CardLink], shown while `offered` holds.
    MemberCard linking(Predicate<CardContent> offered, Actions actions) {
        link.connect(offered, actions);
        return this;
    }

    /// Fills the card with a member's data at a level of detail; does nothing if both are
    /// unchanged.
    ///
    /// @param newDuty the description of the member's database role, which replaces its instances
    ///   and load; empty outside the Raft view
    /// @param room the rows that the card has room for; used only at full detail
    void show(CardContent newContent, String newDuty, Detail newDetail, RowMeasures room) {
        link.show(newContent, newDetail, texts.messages());
        var newListing = newDetail == Detail.FULL ? room : RowMeasures.NONE;
        if (newContent.equals(content)
                && newDuty.equals(duty)
                && newDetail == detail
                && newListing.equals(listing)) {
            return;
        }
        listing = newListing;
        if (!isListing() && list != null) {
            getChildren().remove(list);
            list = null;
        }
        content = newContent;
        duty = newDuty;
        detail = newDetail;
        boolean full = detail == Detail.FULL;
        boolean detailed = detail != Detail.COMPACT;
        if (detailed && dots.getParent() == null) {
            addDetails();
        }
        setId("card-" + newContent.member());
        status.show(newContent.presence().tone());
        name.setText(newContent.member());
        address.setText(duty.isEmpty() ? newContent.address() : newContent.home());
        dots.setVisible(detailed && duty.isEmpty() && !isListing());
        if (dots.isVisible()) {
            dots.show(newContent.dots(), full);
        }
        boolean diagnosed = newContent.presence().diagnosed();
        boolean calm = newContent.presence().tone() == Tone.OK && duty.isEmpty() && !diagnosed;
        showLoad(newContent.load(), detailed && calm && !isListing());
        condition.show(newContent, duty, texts);
        condition.setVisible(detailed && !calm, full || !duty.isEmpty());
        showChips(newContent);
        pseudoClassStateChanged(LISTING, isListing());
        pseudoClassStateChanged(COMPACT, detail == Detail.COMPACT);
        pseudoClassStateChanged(MEDIUM, detail == Detail.MEDIUM);
        pseudoClassStateChanged(SILENT, newContent.isMissing());
        pseudoClassStateChanged(FAULTY, newContent.hasError());
        setAccessibleText(texts.accessible(newContent));
        updateTag();
        requestLayout();
    }

    /// Returns whether the card lists its instances in rows, rather than as dots.
    boolean isListing() {
        return listing.isShown();
    }

    /// Fills the figures and rows of a card that lists its instances.
    void showSheet(CardFacts.Sheet sheet) {
        if (list == null) {
            list = new CardList(texts);
            getChildren().addFirst(list);
        }
        list.show(sheet, listing, !condition.isVisible());
    }

    Stream<InstanceKey> listed() {
        return list == null ? Stream.empty() : list.instances();
    }

    /// Sets the card's size in map units. The instances get the height beyond the usual one.
    void setCardSize(double width, double height) {
        if (width != getPrefWidth() || height != getPrefHeight()) {
            setPrefSize(width, height);
            pseudoClassStateChanged(NARROW, width < MapLayout.CARD_WIDTH);
            updateTag();
        }
    }

    private double innerWidth() {
        return getPrefWidth() - 2 * LEFT;
    }

    private double extraHeight() {
        return getPrefHeight() - MapLayout.CARD_HEIGHT;
    }

    private void showLoad(Optional<MemberLoad> load, boolean shown) {
        // Hides the processor bar if the reported load has no value for it: an empty bar would
        // suggest an idle member.
        var known = load.filter(one -> one.processorShare().isPresent());
        processor.setVisible(shown && (known.isPresent() || load.isEmpty()));
        memory.setVisible(shown);
        double demand = known.map(one -> one.load().orElse(0) / one.processors()).orElse(0.0);
        double average = known.map(reading -> reading.load().orElse(0)).orElse(0.0);
        processor.show(demand > 1 ? texts.overload(average) : texts.processor(), demand);
        memory.show(texts.memory(), load.map(MemberLoad::memoryShare).orElse(0.0));
    }

    /// Shows the groups in the bottom row if the card has one to spare, otherwise after the roles.
    private void showChips(CardContent shown) {
        boolean full = detail == Detail.FULL;
        var chips = new ArrayList<>(texts.roles(shown, detail == Detail.COMPACT));
        var memberships = ChipRow.Chip.groups(shown);
        groups.setVisible(full && !isListing() && !condition.hasMessage());
        if (groups.isVisible()) {
            groups.show(memberships, memberships.size());
        } else {
            chips.addAll(memberships);
        }
        badges.show(chips, full ? chips.size() : 1);
    }

    /// Installs the tooltips on first hover, since each is a window with its own scene.
    private void installTooltips() {
        if (fullText != null) {
            return;
        }
        needed.setTooltip(new Tooltip(texts.needed()));
        fullText = Widgets.tooltip("");
        fullText.textProperty().bind(accessibleTextProperty());
        for (var part : List.of(status, name, badges, groups, condition.nodes().getLast())) {
            Tooltip.install(part, fullText);
        }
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
        if (count != arriving) {
            arriving = count;
            updateTag();
        }
    }

    /// Shows how a previewed failure would affect the member.
    void showEffect(FailureMarks.Effect newEffect) {
        if (newEffect != effect) {
            effect = newEffect;
            pseudoClassStateChanged(FAILING, effect == FailureMarks.Effect.FAILS);
            dots.showFailing(effect == FailureMarks.Effect.FAILS);
            updateTag();
        }
    }

    /// Marks how the member and its instances in a past view of the map differ from the present.
    void showDifference(PastMap.Marks marks) {
        dots.ring(marks.instances());
        var text = content == null ? "" : texts.difference(marks, content);
        if (!text.equals(difference)) {
            difference = text;
            pseudoClassStateChanged(TrayCard.DIFFERS, !text.isEmpty());
            updateTag();
        }
    }

    /// Updates the tag that replaces the address in the card's top right corner: arriving
    /// instances, the effect of a previewed failure, or a difference from the present.
    private void updateTag() {
        var previewed = content == null ? "" : texts.effect(effect, content);
        var lasting = previewed.isEmpty() ? difference : previewed;
        tag.setText(arriving > 0 ? texts.arrivals(arriving) : lasting);
        tag.setVisible(!tag.getText().isEmpty());
        needed.setVisible(
                content != null
                        && content.needed()
                        && detail != Detail.COMPACT
                        && !(isListing() && tag.isVisible()));
        boolean harmless =
                arriving > 0 || effect == FailureMarks.Effect.PROMOTED || previewed.isEmpty();
        ToneStyle.paint(tag, harmless ? Tone.ACCENT : Tone.DANGER);
        address.setVisible(
                detail == Detail.FULL
                        && getPrefWidth() >= MapLayout.CARD_WIDTH
                        && !tag.isVisible());
        requestLayout();
    }

    /// Returns the content that the card currently shows.
    Optional<CardContent> content() {
        return Optional.ofNullable(content);
    }

    /// Returns the instance whose dot or row is at a point in scene coordinates, if any.
    Optional<InstanceDot> dotAt(Point2D scene) {
        if (list != null) {
            return list.at(scene);
        }
        if (!dots.isVisible()) {
            return Optional.empty();
        }
        var point = sceneToLocal(scene);
        return dots.at(point.getX() - LEFT, point.getY() - DOTS_TOP);
    }

    /// Marks the dots of the selected instances, and of those that are not kept apart.
    void mark(Set<InstanceKey> instances, CardFacts facts) {
        dots.mark(instances);
        if (dots.isVisible()) {
            dots.markBreaking(facts.breaking());
        }
    }

    @Override
    protected void layoutChildren() {
        if (list != null) {
            list.resizeRelocate(0, 0, getPrefWidth(), getPrefHeight());
            layoutHeading();
            return;
        }
        var compact = detail == Detail.COMPACT;
        var right = getPrefWidth() - LEFT;
        CardList.place(status, LEFT + 1, compact ? 35 : 24, 10);
        var nameLeft = compact ? 46 : 34;
        var addressWidth =
                address.isVisible() ? Math.min(address.prefWidth(-1), innerWidth() / 2 + 5) : 0;
        var tagWidth = tag.isVisible() ? Math.max(44, tag.prefWidth(-1)) : 0;
        boolean tagBelow = compact || (detail == Detail.MEDIUM && !difference.isEmpty());
        var nameHeight = name.prefHeight(-1);
        name.resizeRelocate(
                nameLeft,
                (compact ? 36 : 23) - nameHeight / 2,
                right - nameLeft - Math.max(addressWidth, tagBelow ? 0 : tagWidth) - 4,
                nameHeight);
        address.resizeRelocate(right - addressWidth, 15, addressWidth, address.prefHeight(-1));
        tag.resizeRelocate(right + 6 - tagWidth, tagBelow ? 150 + extraHeight() : 10, tagWidth, 24);
        double linkWidth = link.place(right, 52, innerWidth() - badges.widthFor(1));
        badges.resizeRelocate(
                LEFT,
                compact ? 84 : 42,
                Math.min(innerWidth() - linkWidth, badges.prefWidth(-1)),
                badges.prefHeight(-1));
        dots.placeDots(LEFT, DOTS_TOP);
        dots.setArea(innerWidth(), dotsBottom() - DOTS_TOP);
        var barWidth = (innerWidth() - 8) / 2;
        var barTop = 136 + extraHeight();
        processor.resizeRelocate(LEFT, barTop, barWidth, processor.prefHeight(-1));
        memory.resizeRelocate(
                processor.isVisible() ? right - barWidth : LEFT,
                barTop,
                barWidth,
                memory.prefHeight(-1));
        layoutCondition();
        var neededWidth = needed.isVisible() ? needed.prefWidth(-1) : 0;
        needed.resizeRelocate(right - neededWidth, BOTTOM_ROW + extraHeight(), neededWidth, 20);
        groups.resizeRelocate(LEFT, BOTTOM_ROW + extraHeight(), innerWidth() - neededWidth, 20);
    }

    /// Lays out the heading of a card with rows in one line. The groups give way to the address,
    /// and the address to the first role.
    private void layoutHeading() {
        double left = CardList.INSET;
        double right = getPrefWidth() - left;
        double middle = listing.tight() ? 20 : 24;
        CardList.place(status, left - 1, middle, 10);
        for (var notice : List.of(tag, needed)) {
            if (notice.isVisible()) {
                right -= notice.prefWidth(-1);
                CardList.place(notice, right, middle, notice.prefWidth(-1));
                right -= 6;
            }
        }
        double x = left + 18;
        double role = badges.widthFor(1);
        x += CardList.place(name, x, middle, Math.max((right - x) / 2, right - x - role - 12)) + 10;
        double addressLeft = right - address.prefWidth(-1);
        address.setVisible(!tag.isVisible() && x + role + 6 <= addressLeft);
        CardList.place(badges, x, middle, (address.isVisible() ? addressLeft - 6 : right) - x);
        CardList.place(address, addressLeft, middle, right - addressLeft);

        double width = getPrefWidth() - 2 * left;
        double top = 2 * middle - 2;
        double beside = width - link.place(left + width, top + 8, width / 2);
        condition.place(left, top, beside, width, listing.head());
    }

    /// Returns where the dots end. A condition of two lines grows upwards into their room, or the
    /// bottom row would hide its end.
    private double dotsBottom() {
        double height = condition.isVisible() ? condition.headlineHeight(innerWidth()) : 0;
        return Math.min(DOTS_TOP + DOTS_HEIGHT, BOTTOM_ROW - height) + extraHeight();
    }

    private void layoutCondition() {
        if (!condition.isVisible()) {
            return;
        }

        double top = duty.isEmpty() ? dotsBottom() : DOTS_TOP;
        var bottom = needed.isVisible() ? BOTTOM_ROW + extraHeight() : getPrefHeight() - 6;
        condition.place(LEFT, top, innerWidth(), innerWidth(), bottom);
    }
}
