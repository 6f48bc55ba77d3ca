package dev.pileus.desktop.fleet;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.FocusScroll;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.fleet.ClusterSummary;
import dev.pileus.model.fleet.FleetEntry;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Controls the list of all clusters. A row keeps its nodes, and so the focus, across checks.
final class FleetController {
    private final FleetWorkflow workflow;
    private final FleetPoll poll;
    private final Messages messages;
    private final Lifetime lifetime;
    private final Map<FleetEntry, FleetRow> shown = new HashMap<>();

    @FXML private Button add;
    @FXML private ScrollPane scroll;
    @FXML private VBox rows;
    @FXML private Label note;

    FleetController(FleetWorkflow workflow, FleetPoll poll, Messages messages, Lifetime lifetime) {
        this.workflow = workflow;
        this.poll = poll;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    @FXML
    void initialize() {
        add.setGraphic(Icons.of(MaterialDesignP.PLUS));
        FocusScroll.follow(rows, lifetime);
        var header = FleetRow.header(messages);
        lifetime.follow(
                poll.rows(), listed -> listed.ifPresent(summaries -> show(header, summaries)));
    }

    private void show(Node header, List<ClusterSummary> summaries) {
        var nodes = new ArrayList<>(List.of(header));
        for (var summary : summaries) {
            nodes.add(
                    shown.computeIfAbsent(
                                    summary.entry(),
                                    entry -> new FleetRow(entry.name(), messages, workflow))
                            .show(summary));
        }
        if (!rows.getChildren().equals(nodes)) {
            rows.getChildren().setAll(nodes);
        }
        scroll.setVisible(!summaries.isEmpty());
        note.setText(messages.text(summaries.isEmpty() ? "fleet.none" : "fleet.polling"));
    }

    @FXML
    void addCluster() {
        workflow.add();
    }

    @FXML
    void checkAgain() {
        poll.checkAgain();
    }

    @FXML
    void close() {
        workflow.close();
    }
}
