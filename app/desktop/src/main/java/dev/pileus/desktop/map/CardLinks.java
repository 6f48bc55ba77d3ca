package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.function.Predicate;
import javafx.scene.control.Button;

/// The links on the card of a member that is down: to its diagnosis, and to its replacement. A link
/// that does not fit is left out, since the menu and the inspector offer both too.
final class CardLinks {
    private final Button why = Widgets.styled(new Button(), "link", "card-why");
    private final Button replace = Widgets.styled(new Button(), "link", "card-replace");
    private Predicate<CardContent> explainable = _ -> false;
    private Predicate<Entity> replaceable = _ -> false;
    private Entity member = new Entity.Member("");

    /// Makes the links run their actions, on the cards for which `offered` holds.
    void connect(Predicate<CardContent> offered, Actions actions) {
        explainable = offered;
        replaceable = entity -> actions.isEnabled(ClusterStatus.REPLACE_MEMBER, entity);
        why.setOnAction(_ -> actions.run(ClusterStatus.DIAGNOSE_MEMBER, member));
        replace.setOnAction(_ -> actions.run(ClusterStatus.REPLACE_MEMBER, member));
        nodes().forEach(link -> link.setFocusTraversable(false));
    }

    List<Button> nodes() {
        return List.of(why, replace);
    }

    void show(CardContent card, Detail detail, Messages messages) {
        member = new Entity.Member(card.member());
        why.setVisible(detail == Detail.FULL && explainable.test(card));
        boolean diagnosed = card.presence().diagnosed();
        replace.setVisible(why.isVisible() && !diagnosed && replaceable.test(member));
        if (why.isVisible()) {
            why.setText(messages.text(diagnosed ? "outage.details" : "outage.why.brief"));
            replace.setText(messages.text("join.do.replace"));
        }
    }

    /// Places the links that fit into `room` from the right, and returns the width that they take.
    double place(double right, double middle, double room) {
        double taken = 0;
        for (var link : nodes()) {
            link.setVisible(link.isVisible() && taken + link.prefWidth(-1) <= room);
            if (link.isVisible()) {
                taken += CardList.place(link, right - taken - link.prefWidth(-1), middle, right);
            }
        }
        return taken;
    }
}
