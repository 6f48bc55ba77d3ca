package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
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
    @FXML private FlowPane ways;
    @FXML private VBox known;

    WelcomeController(Shell shell, Messages messages, Lifetime lifetime) {
        this.shell = shell;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    @FXML
    void initialize() {
        noEngine.setText(messages.text("shell.welcome.consoleOnly", messages.text("connect.add")));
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

    private void showWays() {
        boolean hasSaved =
                shell.clusters().offered().stream()
                        .anyMatch(entry -> entry.origin() == ClusterEntry.Origin.SAVED);
        // Lists the sandbox last if the user has saved connections: the first button is
        // highlighted, and the sandbox is for users without a cluster.
        var offered =
                shell.actions().offeredFor(new Entity.Console()).stream()
                        .sorted(
                                Comparator.comparing(
                                        action -> hasSaved && action.id().equals(SANDBOX)))
                        .toList();
        Widgets.show(noEngine, offered.stream().noneMatch(action -> action.id().equals(SANDBOX)));
        boolean focused = ways.getChildren().stream().anyMatch(Node::isFocused);
        ways.getChildren().setAll(offered.stream().map(this::way).toList());
        highlight();
        if (focused) {
            ways.getChildren().stream().findFirst().ifPresent(Node::requestFocus);
        }
    }

    /// Highlights the button that takes the field's text, or the first way if there is none.
    private void highlight() {
        var firstWay = ways.getChildren().stream().findFirst().orElse(connect);
        connect.getStyleClass().remove(ACCENT);
        firstWay.getStyleClass().remove(ACCENT);
        (target.getText().isBlank() ? firstWay : connect).getStyleClass().add(ACCENT);
    }

    private Node way(Action action) {
        var button = new Button(messages.text(action.title()), Icons.of(action.icon()));
        button.setId("way-" + action.id().replace('.', '-'));
        button.setOnAction(_ -> action.run().accept(new Entity.Console()));
        return button;
    }

    private void showKnown() {
        var nodes = new ArrayList<Node>();
        for (var origin : ClusterEntry.Origin.values()) {
            var entries =
                    shell.clusters().offered().stream()
                            .filter(entry -> entry.origin() == origin)
                            .toList();
            if (!entries.isEmpty()) {
                nodes.add(heading(origin));
                nodes.addAll(entries.stream().map(this::entry).toList());
            }
        }
        known.getChildren().setAll(nodes);
    }

    private Node heading(ClusterEntry.Origin origin) {
        var heading =
                Widgets.label(
                        messages.text("shell.origin." + origin.name().toLowerCase(Locale.ROOT)),
                        "field-title");
        heading.getStyleClass().add("welcome-heading");
        return heading;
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
