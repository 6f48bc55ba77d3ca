package dev.pileus.desktop.join.cloud;

import static dev.pileus.desktop.join.cloud.CloudNodes.column;
import static dev.pileus.desktop.theme.Widgets.row;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.join.cloud.BuildProgress;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The wizard page that shows each server's progress while the cluster is built.
final class BuildPage {
    private static final double NAME = 150;
    private static final double PHASE = 76;
    private static final double STEP = 250;
    private static final double TABLE_HEIGHT = 340;

    private final Messages messages;
    private final Lifetime shown;

    BuildPage(Messages messages, Lifetime shown) {
        this.messages = messages;
        this.shown = shown;
    }

    /// Builds the page with the progress of each server.
    ///
    /// @param session supplies the passphrase, which is shown again after a failure so that a
    ///   restarted server can rejoin
    Node draw(
            ObjectProperty<BuildProgress> progress,
            BooleanProperty running,
            SearchSession session) {
        var summary = RowBox.ofRemarks("cloud-progress", messages);
        var head = new RowBox<List<Phrase>>(0, this::head);
        var rows = new RowBox<>(0, this::server);
        rows.setId("cloud-build-servers");
        CloudNodes.alignWith(rows, head);
        var again =
                new VBox(
                        6,
                        Widgets.paragraph(messages.text("cloud.build.rejoin"), "quiet-text"),
                        new PassphraseBox(session, messages, shown));
        Runnable update =
                () -> {
                    summary.show(running.get() ? List.of(progress.get().summary()) : List.of());
                    head.show(List.of(progress.get().columns()));
                    rows.show(progress.get().rows());
                    Widgets.show(again, !running.get() && !progress.get().isComplete());
                };
        shown.follow(progress, _ -> update.run());
        shown.follow(running, _ -> update.run());
        var scroll = CloudNodes.scrolling(rows, TABLE_HEIGHT);
        scroll.setFocusTraversable(true);
        return CloudNodes.page(
                new Form(messages, shown).add(summary).add(new VBox(head, scroll)).add(again),
                "cloud-build");
    }

    private Node head(List<Phrase> columns) {
        var head = row(0, CloudNodes.heading(messages, NAME, Phrase.of("cloud.column.server")));
        columns.forEach(title ->
                head.getChildren().add(centred(CloudNodes.heading(messages, PHASE, title))));
        head.getChildren().add(column(STEP));
        head.getStyleClass().add("cloud-head");
        return head;
    }

    private Node server(BuildProgress.Row server) {
        var name = Widgets.label(messages.text(server.name()), "server-name");
        name.setAccessibleText(messages.text(server.spoken()));
        var line = row(0, column(NAME, name));
        for (var state : server.phases()) {
            line.getChildren()
                    .add(
                            centred(
                                    state == BuildProgress.State.ABSENT
                                            ? column(PHASE)
                                            : column(PHASE, CloudNodes.mark(state.tone()))));
        }
        line.getChildren()
                .add(column(STEP, Widgets.paragraph(messages.text(server.step()), "field-note")));
        line.getStyleClass().add("cloud-row");
        return line;
    }

    private static HBox centred(HBox column) {
        column.setAlignment(Pos.CENTER);
        return column;
    }
}
