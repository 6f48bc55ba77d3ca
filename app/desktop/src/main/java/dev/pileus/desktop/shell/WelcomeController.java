package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Controls the welcome page, shown while no cluster is open: the known clusters, and actions to
/// add one.
final class WelcomeController {
    private static final String SANDBOX = "sandbox.up";
    private static final String ACCENT = "accent";

    private final Shell shell;
    private final Messages messages;
    private final Lifetime lifetime;

    @FXML private TextField target;
    @FXML private Button connect;
    @FXML private Label noEngine;
    @FXML private Label purpose;
    @FXML private Button sandbox;
    @FXML private MenuButton more;
    @FXML private VBox known;

    WelcomeController(Shell shell, Messages messages, Lifetime lifetime) {
        this.shell = shell;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    @FXML
    void initialize() {
        target.textProperty().subscribe(this::highlight);
        lifetime.follow(shell.actions().all(), this::showWays);
        lifetime.follow(shell.clusters().offered(), this::showWays);
        lifetime.follow(shell.clusters().offered(), this::showKnown);
    }

    /// Hands the input to the wizard, and clears the field, since a token is a secret.
    @FXML
    void connect() {
        var typed = target.getText();
        target.clear();
        shell.clusters().connect(typed);
    }

    @FXML
    void startSandbox() {
        shell.actions().run(SANDBOX);
    }

    /// Puts the actions into the menu. The sandbox has a button until a connection is saved.
    private void showWays() {
        boolean newcomer =
                shell.clusters().offered().stream()
                        .noneMatch(entry -> entry.origin() == ClusterEntry.Origin.SAVED);
        var offered = shell.actions().offeredFor(new Entity.Console());
        boolean hasEngine = offered.stream().anyMatch(action -> action.id().equals(SANDBOX));
        Widgets.show(purpose, newcomer);
        Widgets.show(noEngine, newcomer && !hasEngine);
        Widgets.show(sandbox, newcomer && hasEngine);
        more.getItems()
                .setAll(
                        offered.stream()
                                .filter(action -> !(newcomer && action.id().equals(SANDBOX)))
                                .map(this::way)
                                .toList());
        highlight();
    }

    /// Highlights the sandbox's button while the field is empty, and otherwise Connect.
    private void highlight() {
        connect.getStyleClass().remove(ACCENT);
        sandbox.getStyleClass().remove(ACCENT);
        (sandbox.isVisible() && target.getText().isBlank() ? sandbox : connect)
                .getStyleClass()
                .add(ACCENT);
    }

    private MenuItem way(Action action) {
        var item =
                Widgets.item(
                        "way-" + action.id().replace('.', '-'),
                        messages.text(action.title()),
                        () -> shell.perform(action, new Entity.Console()));
        item.setGraphic(Icons.of(action.icon()));
        return item;
    }

    private void showKnown() {
        var nodes = new ArrayList<Node>();
        for (var origin : ClusterEntry.Origin.values()) {
            var entries =
                    shell.clusters().offered().stream()
                            .filter(entry -> entry.origin() == origin)
                            .toList();
            if (!entries.isEmpty()) {
                nodes.add(heading("shell.origin." + origin.name().toLowerCase(Locale.ROOT)));
                nodes.addAll(entries.stream().map(this::entry).toList());
            }
        }
        if (!nodes.isEmpty()) {
            nodes.add(heading("shell.welcome.another"));
        }
        known.getChildren().setAll(nodes);
    }

    private Node heading(String key) {
        return Widgets.label(messages.text(key), "field-title", "welcome-heading");
    }

    private Node entry(ClusterEntry entry) {
        var dot = Widgets.dot(entry.tone());
        var name = Widgets.label(entry.name(), "picker-name");
        var detail = Widgets.label(messages.text(entry.detail()), "picker-detail");
        Widgets.stretch(detail);
        var line = Widgets.row(10, dot, name, detail, Icons.of(MaterialDesignC.CHEVRON_RIGHT));
        var button = new Button(null, line);
        button.setId("known-" + entry.name());
        button.getStyleClass().setAll("welcome-entry");
        button.setMaxWidth(Double.MAX_VALUE);
        button.setAccessibleText(String.join(" ", List.of(name.getText(), detail.getText())));
        line.prefWidthProperty().bind(button.widthProperty().subtract(28));
        button.setOnAction(_ -> shell.clusters().pick(entry));
        return button;
    }
}
