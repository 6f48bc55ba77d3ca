package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapActions.DragForecast;
import dev.pileus.desktop.map.MapActions.TrayProgress;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.state.Restarts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The tray that shows the members in maintenance, and the drop target for evacuating a member.
/// During a drag it describes the effect of the drop; while it is empty it is one line.
final class MaintenanceTray extends HBox {
    private static final PseudoClass TARGET = PseudoClass.getPseudoClass("target");
    private static final PseudoClass ACTIVE = PseudoClass.getPseudoClass("active");
    private static final PseudoClass IDLE = PseudoClass.getPseudoClass("idle");

    private final Messages messages;
    private final Supplier<TrayCard> newCard;
    private final Label sentence = Widgets.wrapped("", "tray-sentence");
    private final Label quorum = Widgets.wrapped("", "tray-quorum");
    private final HBox row = Widgets.row(10);
    private final Label title;
    private final VBox words;
    private final ScrollPane scroll;
    private final Map<String, TrayCard> cards = new LinkedHashMap<>();
    private @Nullable DragForecast forecast;
    private boolean low;
    private boolean past;

    /// The member cards for a past view of the map.
    private final Map<CardContent, TrayCard> pastCards = new LinkedHashMap<>();

    MaintenanceTray(Messages messages, Supplier<TrayCard> newCard) {
        this.messages = messages;
        this.newCard = newCard;
        title = Widgets.label(messages.text("map.maintenance"), "tray-title");
        words = new VBox(2, title, sentence, quorum);
        words.setAlignment(Pos.CENTER_LEFT);
        title.setMinWidth(Region.USE_PREF_SIZE);
        row.setFillHeight(false);
        scroll = new ScrollPane(row);
        scroll.getStyleClass().add("tray-scroll");
        scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.AS_NEEDED);
        scroll.setFitToHeight(true);
        // Takes only the width that the words leave, however many cards there are.
        scroll.setPrefWidth(0);
        HBox.setHgrow(scroll, Priority.ALWAYS);
        getStyleClass().add("maintenance-tray");
        setId("maintenance-tray");
        setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(words, scroll);
        refresh();
    }

    /// Shows a card for each member that is in maintenance, with the progress of its evacuation or
    /// restore.
    ///
    /// @param nowLow whether the tray is only high enough for two lines
    void show(
            List<CardContent> members,
            Set<String> selected,
            Map<String, TrayProgress> underway,
            Restarts restarts,
            boolean nowLow) {
        low = nowLow;
        past = false;
        pastCards.clear();
        cards.keySet().retainAll(members.stream().map(CardContent::member).toList());
        for (var member : members) {
            var card = cards.computeIfAbsent(member.member(), _ -> newCard.get());
            card.show(
                    member,
                    Optional.ofNullable(underway.get(member.member())),
                    low,
                    restarts.members().contains(member.member()));
            card.select(selected.contains(member.member()));
        }
        row.getChildren()
                .setAll(members.stream().map(member -> cards.get(member.member())).toList());
        refresh();
    }

    /// Shows the members that were in maintenance at a past moment.
    void showPast(List<CardContent> members, PastMap.Marks marks, boolean nowLow) {
        low = nowLow;
        past = true;
        pastCards.keySet().retainAll(Set.copyOf(members));
        for (var member : members) {
            var card = pastCards.computeIfAbsent(member, _ -> newCard.get());
            card.show(member, Optional.empty(), low, false);
            card.showDifference(marks);
        }
        row.getChildren().setAll(members.stream().map(pastCards::get).toList());
        refresh();
    }

    boolean isEmpty() {
        return row.getChildren().isEmpty();
    }

    void repaint() {
        cards.values().forEach(TrayCard::repaint);
        pastCards.values().forEach(TrayCard::repaint);
    }

    /// Returns the cards of the members currently in maintenance, not those of a past view.
    List<TrayCard> cards() {
        return List.copyOf(cards.values());
    }

    /// Scrolls by the minimum distance that makes a card visible.
    void reveal(TrayCard card) {
        var hidden = row.getWidth() - scroll.getViewportBounds().getWidth();
        if (hidden > 0) {
            var left = card.getBoundsInParent().getMinX();
            var right = card.getBoundsInParent().getMaxX() - scroll.getViewportBounds().getWidth();
            // Shows the left end of a card that is wider than the tray.
            scroll.setHvalue(Math.min(Math.max(scroll.getHvalue(), right / hidden), left / hidden));
        }
    }

    /// Shows in the maintenance tray the predicted effect of evacuating the dragged member, or of
    /// restoring it if it comes from the tray; null means that no member is being dragged.
    ///
    /// @param over whether the pointer is over the tray
    void announce(@Nullable DragForecast newForecast, boolean over) {
        forecast = newForecast;
        pseudoClassStateChanged(ACTIVE, newForecast != null);
        pseudoClassStateChanged(TARGET, over);
        refresh();
    }

    private void refresh() {
        var said = forecast;
        var hasCards = !isEmpty();
        Widgets.show(title, hasCards || said != null);
        pseudoClassStateChanged(IDLE, !title.isVisible());
        Widgets.show(scroll, hasCards && said == null);
        sentence.setText(
                said != null
                        ? said.sentence()
                        : messages.text(hasCards ? "map.trayBack" : "frame.trayEmpty"));
        boolean explains = !(low || past) || !hasCards || said != null;
        Widgets.show(sentence, explains);
        sentence.setMaxWidth(said == null && hasCards ? 190 : Double.MAX_VALUE);
        HBox.setHgrow(words, said != null || !hasCards ? Priority.ALWAYS : Priority.NEVER);
        var line = said == null ? "" : said.quorum();
        quorum.setText(line);
        Widgets.show(quorum, !line.isEmpty());
        ToneStyle.paint(quorum, said == null ? Tone.NEUTRAL : said.tone());
    }
}
