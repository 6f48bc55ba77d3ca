package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.rolling.report.RunSummary;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.report.VersionTexts;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The members of a run, each with its role, version, steps and time. Only visible rows have nodes.
final class RunTable extends VBox {
    private static final PseudoClass IN_TURN = PseudoClass.getPseudoClass("in-turn");
    private static final double ROW = 36;
    private static final double NAME = 170;
    private static final double VERSION = 150;
    private static final double STEP = 84;
    private static final double TIME = 56;

    /// The number of rows that stay visible even in a low window.
    private static final int FEWEST_ROWS = 5;

    /// The maximum number of rows that are shown at once.
    private static final int MOST_ROWS = 12;

    private final Messages messages;
    private final HBox head = Widgets.row(0);
    private final ListView<String> list = new ListView<>();
    private final ObservableValue<Boolean> laidOut =
            list.heightProperty().map(height -> height.doubleValue() > 0);
    private final Map<Row, Boolean> rows = new WeakHashMap<>();
    private final Map<String, MemberRun> members = new HashMap<>();
    private final Map<String, VersionBoard.Row> versions = new HashMap<>();
    private List<Step> columns = List.of();
    private Set<String> turn = Set.of();
    private boolean ended;

    RunTable(Messages messages) {
        super(6);
        this.messages = messages;
        head.getStyleClass().add("run-head");
        list.setId("rolling-members");
        list.setAccessibleText(messages.text("rolling.stage.members"));
        list.getStyleClass().addAll("run-list", "keyboard-home");
        list.setFixedCellSize(ROW);
        list.setCellFactory(_ -> {
            var row = new Row();
            rows.put(row, true);
            return row;
        });
        list.setTooltip(new Tooltip(messages.text("rolling.output.hint")));
        laidOut.subscribe(_ -> FxThread.later(this::showTurn));
        VBox.setVgrow(list, Priority.ALWAYS);
        getChildren().addAll(head, list);
    }

    /// Returns the name of the selected member; holds null while there is none.
    ObservableValue<String> selected() {
        return list.getSelectionModel().selectedItemProperty();
    }

    Optional<MemberRun> selectedMember() {
        return Optional.ofNullable(selected().getValue()).map(members::get);
    }

    void show(RunState run) {
        members.clear();
        run.members().forEach(member -> members.put(member.name(), member));
        versions.clear();
        run.versions().rows().forEach(row -> versions.put(row.member(), row));
        ended = run.hasEnded();
        showColumns(new RunSummary(run).columns());
        var names = run.members().stream().map(MemberRun::name).toList();
        showNames(names);
        var now = ended ? Set.<String>of() : Set.copyOf(run.turn());
        if (!now.equals(turn)) {
            turn = now;
            FxThread.later(this::showTurn);
        }
        tick();
    }

    /// Scrolls to the first member that the run is processing. Has no effect until the list is laid
    /// out.
    private void showTurn() {
        var names = list.getItems();
        var first =
                IntStream.range(0, names.size())
                        .filter(index -> turn.contains(names.get(index)))
                        .findFirst();
        double hidden = names.size() * ROW - list.getHeight();
        // Sets the position directly: ListView.scrollTo only estimates it, and cuts rows in half.
        if (first.isPresent()
                && hidden > 0
                && list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
            flow.setPosition(Math.clamp((first.getAsInt() - 1) * ROW / hidden, 0, 1));
        }
    }

    /// Refreshes the visible rows, including their elapsed times.
    void tick() {
        List.copyOf(rows.keySet()).forEach(Row::update);
    }

    private void showColumns(List<Step> wanted) {
        if (wanted.equals(columns)) {
            return;
        }
        columns = wanted;
        head.getChildren()
                .setAll(
                        heading(NAME, Pos.CENTER_LEFT, Phrase.of("rolling.column.member")),
                        heading(VERSION, Pos.CENTER_LEFT, Phrase.of("rolling.column.version")));
        wanted.forEach(
                step -> head.getChildren().add(heading(STEP, Pos.CENTER, RunWords.step(step))));
        head.getChildren().add(RollingNodes.column(TIME, Pos.CENTER_RIGHT));
    }

    private HBox heading(double width, Pos alignment, Phrase text) {
        return RollingNodes.column(width, alignment, RollingNodes.heading(messages, text));
    }

    private void showNames(List<String> names) {
        if (names.equals(list.getItems())) {
            return;
        }
        var chosen = selected().getValue();
        list.getItems().setAll(names);
        list.getSelectionModel().select(chosen == null ? -1 : names.indexOf(chosen));
        list.setMinHeight(height(Math.min(FEWEST_ROWS, names.size())));
        list.setPrefHeight(height(Math.min(MOST_ROWS, names.size())));
    }

    private static double height(int rows) {
        return rows * ROW + 2;
    }

    private final class Row extends ListCell<String> {
        private final Label name = Widgets.label("", "member-name");
        private final Label role = Widgets.label("", "faint");
        private final Label version = Widgets.label("", "version");
        private final Label time = Widgets.label("", "faint");
        private final List<StepMark> marks = new ArrayList<>();
        private final HBox line = Widgets.row(0);

        Row() {
            // Makes the row take the list's width instead of widening the list.
            setPrefWidth(0);
            role.setMinWidth(USE_PREF_SIZE);
            time.setMinWidth(USE_PREF_SIZE);
        }

        @Override
        protected void updateItem(@Nullable String item, boolean empty) {
            super.updateItem(item, empty);
            update();
        }

        void update() {
            var member = isEmpty() ? null : members.get(getItem());
            setGraphic(member == null ? null : line);
            pseudoClassStateChanged(IN_TURN, member != null && turn.contains(member.name()));
            if (member == null) {
                setAccessibleText(null);
                return;
            }
            if (marks.size() != columns.size()) {
                arrange();
            }
            name.setText(member.name());
            boolean settled = member.step(Step.SETTLE).filter(StepState::isOver).isPresent();
            // The role explains the order of the turns, and often changes during the member's own.
            boolean waits = !ended && !settled && !turn.contains(member.name());
            role.setText(waits ? messages.text(RunWords.role(member.role())) : "");
            var now = Optional.ofNullable(versions.get(member.name()));
            version.setText(messages.text(VersionTexts.change(member, now)));
            time.setText(
                    member.elapsed(messages.moments().now())
                            .filter(_ -> settled || !ended)
                            .map(RunWords::clock)
                            .orElse(""));
            showSteps(member);
        }

        private void showSteps(MemberRun member) {
            var spoken = new ArrayList<>(List.of(member.name(), role.getText(), version.getText()));
            for (int index = 0; index < columns.size(); index++) {
                var step = columns.get(index);
                var status = member.step(step).map(StepState::status);
                marks.get(index).show(status.map(this::look).orElse(StepMark.Look.ABSENT));
                status.map(one ->
                                Phrase.of(
                                        "rolling.output.step",
                                        RunWords.step(step),
                                        RunWords.status(one)))
                        .ifPresent(text -> spoken.add(messages.text(text)));
            }
            spoken.removeIf(String::isEmpty);
            setAccessibleText(String.join(", ", spoken));
        }

        /// Returns the icon for a step's status; `UNKNOWN` for a step that was still running when
        /// the run ended.
        private StepMark.Look look(StepState.Status status) {
            return ended && status == StepState.Status.RUNNING
                    ? StepMark.Look.UNKNOWN
                    : StepMark.Look.of(status);
        }

        private void arrange() {
            marks.clear();
            line.getChildren()
                    .setAll(
                            RollingNodes.column(NAME, Pos.CENTER_LEFT, name, role),
                            RollingNodes.column(VERSION, Pos.CENTER_LEFT, version));
            for (var _ : columns) {
                marks.add(new StepMark(StepMark.Look.ABSENT));
                line.getChildren().add(RollingNodes.column(STEP, Pos.CENTER, marks.getLast()));
            }
            line.getChildren().add(RollingNodes.column(TIME, Pos.CENTER_RIGHT, time));
        }
    }
}
