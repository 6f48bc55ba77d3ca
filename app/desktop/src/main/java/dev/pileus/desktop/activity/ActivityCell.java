package dev.pileus.desktop.activity;

import dev.pileus.desktop.activity.Activity.OngoingWork;
import dev.pileus.desktop.activity.Activity.PastEvent;
import dev.pileus.desktop.activity.ActivityController.ActivityLine;
import dev.pileus.desktop.shell.Problem;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import javafx.geometry.HPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Renders one line of the activity pane. The list view reuses cells for other lines.
final class ActivityCell extends ListCell<ActivityLine> {
    /// The minimum width in pixels of the event type label, so that the details form a column.
    private static final double WHAT_WIDTH = 170;

    private final Messages messages;
    private final WorkBar bar;
    private final Label time = new Label();
    private final Label what = new Label();
    private final Label detail = new Label();
    private final Label quiet = Widgets.label("", "quiet-text");
    private final HBox event = new HBox(12, time, what, detail);
    private Optional<Problem> problem = Optional.empty();

    ActivityCell(Activity activity, Shell shell, Messages messages) {
        this.messages = messages;
        this.bar = new WorkBar(activity, messages);
        getStyleClass().setAll("activity-cell");
        event.getStyleClass().add("event-line");
        Widgets.stretch(detail);
        time.setMinWidth(Label.USE_PREF_SIZE);
        what.setMinWidth(WHAT_WIDTH);
        detail.setMinWidth(0);
        detail.setPrefWidth(0);
        setPrefWidth(0);
        setOnMouseClicked(_ -> problem.ifPresent(shell::explain));
    }

    @Override
    protected void updateItem(@Nullable ActivityLine line, boolean empty) {
        super.updateItem(line, empty);
        setText(null);
        setGraphic(null);
        problem = Optional.empty();
        if (line == null || empty) {
            return;
        }
        switch (line) {
            case ActivityLine.Work(var work) -> {
                bar.show(work);
                setGraphic(bar.node());
            }
            case ActivityLine.Event(var past) -> show(past);
            case ActivityLine.Quiet(var sentence) -> {
                quiet.setText(messages.text(sentence));
                setGraphic(quiet);
            }
        }
    }

    private void show(PastEvent past) {
        problem = past.problem();
        var moments = messages.moments();
        boolean today = moments.date(past.at()).equals(moments.date(moments.now()));
        time.setText(today ? moments.secondOf(past.at()) : moments.full(past.at()));
        what.setText(messages.text(past.what()));
        detail.setText(messages.text(past.detail()));
        ToneStyle.paint(event, past.tone());
        event.getStyleClass().remove("opens");
        if (problem.isPresent()) {
            event.getStyleClass().add("opens");
        }
        setAccessibleText(String.join(" ", time.getText(), what.getText(), detail.getText()));
        setGraphic(event);
    }

    /// Shows a running operation or plan with its progress bar.
    private static final class WorkBar {
        private final Messages messages;
        private final Label title = new Label();
        private final Label detail = new Label();
        private final Label left = new Label();
        private final ProgressBar progress = new ProgressBar();
        private final Button cancel = new Button("", Icons.of(MaterialDesignC.CLOSE));
        private final GridPane node = new GridPane();
        private Optional<OngoingWork> shown = Optional.empty();

        WorkBar(Activity activity, Messages messages) {
            this.messages = messages;
            node.getStyleClass().add("work");
            title.getStyleClass().add("work-title");
            detail.getStyleClass().add("work-detail");
            left.getStyleClass().add("work-left");
            cancel.getStyleClass().add("tool");
            cancel.setId("cancel-work");
            cancel.setAccessibleText(messages.text("activity.cancel"));
            cancel.setOnAction(_ -> shown.ifPresent(activity::cancel));
            progress.setMaxWidth(Double.MAX_VALUE);
            arrange();
        }

        Node node() {
            return node;
        }

        void show(OngoingWork work) {
            shown = Optional.of(work);
            title.setText(messages.text(work.title()));
            detail.setText(messages.text(work.detail()));
            Widgets.show(progress, !work.session());
            left.setManaged(!work.session());
            progress.setProgress(
                    work.session() ? 0 : work.share().orElse(ProgressBar.INDETERMINATE_PROGRESS));
            left.setText(
                    work.left()
                            .map(time ->
                                    messages.text(
                                            "activity.left", messages.moments().duration(time)))
                            .orElse(""));
            cancel.setVisible(work.mayCancel());
        }

        /// Lays out a running operation: title and detail above the progress bar, and the remaining
        /// time and cancel button to its right.
        private void arrange() {
            var titles = new ColumnConstraints(208, 208, 280);
            var details = new ColumnConstraints();
            details.setHgrow(Priority.ALWAYS);
            var lefts = new ColumnConstraints(84);
            lefts.setHalignment(HPos.RIGHT);
            node.getColumnConstraints().setAll(titles, details, lefts, new ColumnConstraints(24));
            node.add(title, 0, 0);
            node.add(detail, 1, 0);
            node.add(progress, 0, 1, 2, 1);
            node.add(left, 2, 1);
            node.add(cancel, 3, 0, 1, 2);
        }
    }
}
