package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.RaftOverview;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The summary above the Raft view: the leader, the voters that answer, the tolerated failures, and
/// the members that would replace a voter.
final class RaftPanel extends HBox {
    private final Messages messages;
    private final Label leader;
    private final Label votes;
    private final Label survives;
    private final Label successors;
    private final Label clients;

    RaftPanel(Messages messages) {
        super(8);
        this.messages = messages;
        setId("raft-panel");
        setMinHeight(USE_PREF_SIZE);
        leader = addFigure("map.raft.leader");
        votes = addFigure("map.raft.answering");
        survives = addFigure("map.raft.survives");
        successors = addFigure("map.raft.successors");
        clients = addFigure("map.raft.clients");
    }

    private Label addFigure(String key) {
        var title = Widgets.label(messages.text(key), "raft-title");
        var value = Widgets.label("", "raft-value");
        var figure = new VBox(title, value);
        figure.getStyleClass().add("raft-figure");
        HBox.setHgrow(figure, Priority.ALWAYS);
        getChildren().add(figure);
        return value;
    }

    void show(RaftOverview raft, List<String> databaseClients) {
        clients.setText(messages.text(Phrase.firstOf(databaseClients, 2, ", ")));
        clients.getParent().setVisible(!databaseClients.isEmpty());
        clients.getParent().setManaged(!databaseClients.isEmpty());
        var quorum = raft.quorum();
        var unknown = messages.text("map.raft.unknown");
        boolean lost = quorum.state() == Quorum.State.LOST;
        var none = messages.text("map.raft.none");
        leader.setText(raft.leader().orElse(lost ? none : unknown));
        votes.setText(
                messages.text(
                        "map.raft.count", quorum.online(), quorum.voters(), quorum.majority()));
        survives.setText(
                switch (quorum.state()) {
                    case SAFE, NONE_TO_SPARE ->
                            messages.text("map.raft.failures", quorum.survives());
                    case LOST -> messages.text("map.raft.lost");
                    case UNKNOWN, STANDALONE -> unknown;
                });
        ToneStyle.paint(
                survives,
                switch (quorum.state()) {
                    case SAFE -> Tone.OK;
                    case NONE_TO_SPARE -> Tone.CAUTION;
                    case LOST -> Tone.DANGER;
                    case UNKNOWN, STANDALONE -> Tone.NEUTRAL;
                });
        var names = String.join(", ", raft.successors().keySet());
        successors.setText(names.isEmpty() ? (quorum.holds() || lost ? none : unknown) : names);
    }
}
