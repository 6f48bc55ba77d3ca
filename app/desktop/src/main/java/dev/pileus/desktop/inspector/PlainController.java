package dev.pileus.desktop.inspector;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Controls the generic inspector page, for entities other than a single member or instance:
/// groups, warnings, certificates, operations and so on.
final class PlainController {
    private final Subject entity;
    private final Messages messages;
    private final Actions actions;

    @FXML private Region dot;
    @FXML private Label name;
    @FXML private MenuButton more;
    @FXML private Label status;
    @FXML private VBox facts;
    @FXML private Pane buttons;
    @FXML private Label note;

    private Facts lines;
    private ActionButtons offers;

    PlainController(Subject entity, Messages messages, Actions actions) {
        this.entity = entity;
        this.messages = messages;
        this.actions = actions;
    }

    @FXML
    void initialize() {
        lines = new Facts(facts, messages);
        offers = new ActionButtons(actions, messages, buttons, more, note);
        // A third button would cut the titles of all three.
        offers.keepInMenu(action -> action.id().equals("pool.delete"));
    }

    void show(PlainPage page) {
        ToneStyle.paint(dot, page.tone());
        // Hides a grey dot, which would suggest "stopped" for an entity that has no state.
        Widgets.show(dot, page.tone() != Tone.NEUTRAL);
        name.setText(messages.text(page.title()));
        status.setText(messages.text(page.status()));
        lines.show(page.facts());
        offers.offer(entity);
    }
}
