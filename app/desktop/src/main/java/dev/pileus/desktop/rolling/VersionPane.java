package dev.pileus.desktop.rolling;

import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.theme.LineCell;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.rolling.report.VersionTexts;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The version board: the server version of each member, and which members are outdated or wait for
/// others to be upgraded. Loading costs one request per member, so it happens only when the pane is
/// opened or the user refreshes it.
final class VersionPane extends VBox {
    private static final double ROW = 34;
    private static final double NAME = 170;
    private static final double VERSION = 150;
    private static final double STANDING = 300;

    private final RollingContext context;
    private final RollingSession session;
    private final Messages messages;
    private final RollingNodes.Slot banner = new RollingNodes.Slot(8);
    private final Label age = Widgets.label("", "faint");
    private final Button again;
    private final HBox head;
    private final ListView<VersionBoard.Row> list = new ListView<>();
    private boolean asking;

    VersionPane(RollingContext context, RollingSession session, Messages messages) {
        super(10);
        this.context = context;
        this.session = session;
        this.messages = messages;
        again =
                Widgets.link(
                        "rolling-ask-versions", messages.text("rolling.versions.ask"), this::ask);
        head =
                Widgets.row(
                        0,
                        heading(NAME, "rolling.column.member"),
                        heading(VERSION, "rolling.column.version"),
                        heading(STANDING, "rolling.column.standing"));
        head.getStyleClass().add("run-head");
        banner.setId("rolling-version-summary");
        list.setId("rolling-versions");
        list.setAccessibleText(messages.text("rolling.tab.versions"));
        list.getStyleClass().add("run-list");
        list.setFixedCellSize(ROW);
        list.setMinHeight(ROW);
        list.setCellFactory(_ -> new Line());
        VBox.setVgrow(list, Priority.ALWAYS);
        var title = RollingNodes.heading(messages, Phrase.of("rolling.tab.versions"));
        var top = Widgets.row(4, title, Widgets.gap(), age, again);
        top.setMinHeight(USE_PREF_SIZE);
        getChildren().addAll(top, banner, head, list);
        show(VersionBoard.EMPTY, List.of());
    }

    private HBox heading(double width, String key) {
        return RollingNodes.column(
                width, Pos.CENTER_LEFT, RollingNodes.heading(messages, Phrase.of(key)));
    }

    /// Shows the member versions that a running update reports, if one is under way.
    ///
    /// @return whether such versions are shown
    boolean follow(Optional<RunState> run) {
        var board =
                run.filter(one -> one.status() == RunState.Status.RUNNING)
                        .filter(one ->
                                one.phase() == RunState.Phase.UPDATE
                                        || one.phase() == RunState.Phase.ONE_VERSION)
                        .map(RunState::versions)
                        .filter(versions -> !versions.rows().isEmpty());
        board.ifPresent(this::show);
        return board.isPresent();
    }

    /// Requests the server version from every member, unless a running update already reports the
    /// versions.
    void ask() {
        if (asking || context.hindrance().isPresent() || follow(session.run.get())) {
            return;
        }
        asking = true;
        age.setText(messages.text("rolling.versions.asking"));
        if (list.getItems().isEmpty()) {
            show(VersionBoard.EMPTY, List.of(Remark.neutral("rolling.versions.asking")));
        }
        var image = context.image().getValue();
        session.call(
                runner -> runner.versions(image),
                board -> {
                    asking = false;
                    show(board);
                },
                refusals -> {
                    asking = false;
                    age.setText("");
                    show(VersionBoard.EMPTY, refusals);
                });
    }

    private void show(VersionBoard board) {
        var moments = messages.moments();
        age.setText(messages.text("rolling.versions.asked", moments.secondOf(moments.now())));
        show(board, List.of(VersionTexts.summary(board)));
    }

    private void show(VersionBoard board, List<Remark> remarks) {
        banner.show(
                remarks, () -> remarks.stream().map(one -> RemarkBox.of(one, messages)).toList());
        var rows = VersionTexts.sorted(board);
        if (!rows.equals(list.getItems())) {
            list.getItems().setAll(rows);
        }
        Widgets.show(head, !rows.isEmpty());
        Widgets.show(list, !rows.isEmpty());
    }

    private final class Line extends LineCell<VersionBoard.Row> {
        private final Label name = Widgets.label("", "member-name");
        private final Label version = Widgets.label("", "version");
        private final Label standing = Widgets.label("", "standing");
        private final HBox line =
                Widgets.row(
                        0,
                        RollingNodes.column(NAME, Pos.CENTER_LEFT, name),
                        RollingNodes.column(VERSION, Pos.CENTER_LEFT, version),
                        RollingNodes.column(STANDING, Pos.CENTER_LEFT, standing));

        @Override
        protected Node draw(VersionBoard.Row row) {
            name.setText(row.member());
            version.setText(row.version().isEmpty() ? "–" : row.version());
            standing.setText(messages.text(VersionTexts.standing(row.standing())));
            ToneStyle.paint(standing, VersionTexts.tone(row.standing()));
            setAccessibleText(String.join(", ", row.member(), row.version(), standing.getText()));
            return line;
        }
    }
}
