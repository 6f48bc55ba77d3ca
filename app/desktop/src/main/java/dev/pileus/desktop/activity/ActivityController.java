package dev.pileus.desktop.activity;

import dev.pileus.desktop.activity.Activity.OngoingWork;
import dev.pileus.desktop.activity.Activity.PastEvent;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// FXML controller of the activity pane.
final class ActivityController {
    private final Activity activity;
    private final Shell shell;
    private final Messages messages;
    private final Lifetime lifetime;

    @FXML private Label summary;
    @FXML private ProgressBar progress;
    @FXML private FontIcon foldIcon;
    @FXML private ListView<ActivityLine> list;

    ActivityController(Activity activity, Shell shell, Messages messages, Lifetime lifetime) {
        this.activity = activity;
        this.shell = shell;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    @FXML
    void initialize() {
        summary.setTooltip(new Tooltip());
        summary.getTooltip().textProperty().bind(summary.textProperty());
        list.setCellFactory(_ -> new ActivityCell(activity, shell, messages));
        list.setFocusTraversable(false);
        lifetime.follow(activity.plans(), this::refresh);
        lifetime.follow(activity.work(), this::refresh);
        lifetime.follow(activity.events(), this::refresh);
        lifetime.follow(shell.activityOpen(), this::turnArrow);
    }

    @FXML
    void fold() {
        shell.activityOpen().set(!shell.activityOpen().get());
    }

    private void turnArrow(boolean open) {
        foldIcon.setIconCode(open ? MaterialDesignC.CHEVRON_DOWN : MaterialDesignC.CHEVRON_UP);
        Widgets.show(list, open);
        refresh();
    }

    private void refresh() {

        var lines = new ArrayList<ActivityLine>();
        var running = WorkRows.merge(activity.plans(), activity.work());
        running.forEach(work -> lines.add(new ActivityLine.Work(work)));
        activity.events().forEach(event -> lines.add(new ActivityLine.Event(event)));
        if (lines.isEmpty()) {
            lines.add(new ActivityLine.Quiet(Phrase.of("activity.quiet")));
        }
        replace(lines);
        summarize(lines, running.size());
    }

    /// Fills the title line. While the pane is folded, it shows running work, else the last event.
    private void summarize(List<ActivityLine> lines, int count) {
        var total = new ActivityLine.Quiet(Phrase.of("activity.summary", count));
        var first =
                shell.activityOpen().get()
                        ? total
                        : lines.stream()
                                .filter(line ->
                                        !(line instanceof ActivityLine.Work(var work)
                                                && work.session()))
                                .findFirst()
                                .orElse(total);
        List<Phrase> parts =
                switch (first) {
                    case ActivityLine.Work(var work) ->
                            List.of(
                                    work.title(),
                                    count > 1
                                            ? Phrase.of("activity.more", count - 1)
                                            : work.detail());
                    case ActivityLine.Event(var event) ->
                            List.of(new Phrase.Moment(event.at()), event.what(), event.detail());
                    case ActivityLine.Quiet(var sentence) -> List.of(sentence);
                };
        summary.setText(
                parts.stream()
                        .flatMap(part -> messages.text(part).lines().limit(1))
                        .collect(Collectors.joining(" · ")));
        ToneStyle.paint(
                summary,
                first instanceof ActivityLine.Event(var event) ? event.tone() : Tone.NEUTRAL);
        Widgets.show(progress, first instanceof ActivityLine.Work);
        progress.setProgress(
                first instanceof ActivityLine.Work(var work)
                        ? work.share().orElse(ProgressBar.INDETERMINATE_PROGRESS)
                        : 0);
    }

    /// Replaces only the changed lines if their number is the same, so that the list keeps its
    /// scroll position and its cells.
    private void replace(List<ActivityLine> lines) {
        var items = list.getItems();
        if (items.size() != lines.size()) {
            items.setAll(lines);
            return;
        }
        for (int index = 0; index < lines.size(); index++) {
            if (!items.get(index).equals(lines.get(index))) {
                items.set(index, lines.get(index));
            }
        }
    }

    /// A line of the pane. Running work is listed before past events.
    sealed interface ActivityLine {
        record Work(OngoingWork work) implements ActivityLine {}

        record Event(PastEvent event) implements ActivityLine {}

        /// The placeholder line shown when the activity pane is empty.
        record Quiet(Phrase sentence) implements ActivityLine {}
    }
}
