package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.join.ExpectedMembers;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The placeholder card on the cluster map for a server that is expected to join, shown in the lane
/// in which it will appear.
final class ExpectedCard extends VBox {
    private final List<String> offered;

    /// Creates the card of a server.
    ///
    /// @param own the servers that this window is joining, which never count as stalled
    ExpectedCard(
            ExpectedMember member,
            ClusterImage image,
            List<ExpectedMember> own,
            CardTexts texts,
            Actions actions,
            Messages messages) {
        var entity = new Entity.ExpectedMember(member.name());
        var name = Widgets.label(member.name(), "member-name");
        var left = Widgets.label(texts.timeLeft(member), "member-address");
        var progress = new ExpectedMembers(image, own).state(member, messages.moments().now());
        var state = Widgets.wrapped(messages.text(progress), "expected-state");
        var heading = Widgets.row(8, name, Widgets.gap(), left);
        var buttons = new FlowPane(10, 0);
        var offers = actions.offeredFor(entity);
        offered = offers.stream().map(Action::id).toList();
        for (var action : offers) {
            buttons.getChildren().add(button(actions, action, entity, messages));
        }
        var gap = new Region();
        VBox.setVgrow(gap, Priority.ALWAYS);
        getChildren().addAll(heading, state, gap, buttons);
        getStyleClass().add("expected-card");
        setId("expected-" + member.name());
        setPrefSize(MapLayout.CARD_WIDTH, MapLayout.CARD_HEIGHT);
        setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setAccessibleText(member.name() + ". " + state.getText() + ". " + left.getText());
    }

    /// Returns whether another node is a card with the same text and actions.
    boolean isLike(Node other) {
        return other instanceof ExpectedCard card
                && card.getAccessibleText().equals(getAccessibleText())
                && card.offered.equals(offered);
    }

    private static Node button(Actions actions, Action action, Entity entity, Messages messages) {
        var button = new Button(messages.text(action.title()));
        button.setId("do-" + action.id().replace('.', '-'));
        button.setMinWidth(Button.USE_PREF_SIZE);
        if (action.danger()) {
            button.getStyleClass().add("dangerous");
        }
        button.setOnAction(_ -> actions.perform(action, entity));
        actions.showHindrance(button, action.id(), entity, messages);
        return button;
    }
}
