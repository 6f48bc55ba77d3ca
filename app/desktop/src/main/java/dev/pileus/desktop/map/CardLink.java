package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.function.Predicate;
import javafx.scene.control.Button;

/// The link on the card of a member with a fault: to the diagnosis if it is down, or else to the
/// advice for its finding. It is left out if it does not fit, since the inspector offers both too.
final class CardLink {
    private final Button link = Widgets.styled(new Button(), "link", "card-why");
    private Predicate<CardContent> explainable = _ -> false;
    private Entity member = new Entity.Member("");

    /// Makes the link open the diagnosis, on the cards for which `offered` holds.
    void connect(Predicate<CardContent> offered, Actions actions) {
        explainable = offered;
        link.setOnAction(_ -> actions.run(ClusterStatus.DIAGNOSE_MEMBER, member));
        link.setFocusTraversable(false);
    }

    Button node() {
        return link;
    }

    void show(CardContent card, Detail detail, Messages messages) {
        member = new Entity.Member(card.member());
        boolean down = explainable.test(card);
        link.setVisible(detail == Detail.FULL && (down || card.presence().finding().isPresent()));
        // The click then selects the card, and the inspector begins with the advice.
        link.setMouseTransparent(!down);
        if (link.isVisible()) {
            var diagnosis = card.presence().diagnosed() ? "outage.details" : "outage.why.brief";
            link.setText(messages.text(down ? diagnosis : "health.whatToDo"));
        }
    }

    /// Places the link at the right if it fits into `room`, and returns the width that it takes.
    double place(double right, double middle, double room) {
        link.setVisible(link.isVisible() && link.prefWidth(-1) <= room);
        return link.isVisible()
                ? CardList.place(link, right - link.prefWidth(-1), middle, right)
                : 0;
    }
}
