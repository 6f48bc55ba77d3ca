package dev.pileus.desktop.health;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Controls the Health view: the summary, and the sections below it.
final class HealthController {
    private final HealthView view;
    private final Content recentChanges;
    private final Messages messages;
    private final Lifetime lifetime;

    @FXML private VBox banner;
    @FXML private Label headline;
    @FXML private Label tally;
    @FXML private Label notice;
    @FXML private VBox findings;
    @FXML private VBox unchecked;
    @FXML private VBox capacity;
    @FXML private VBox muted;
    @FXML private VBox passed;
    @FXML private VBox recent;

    HealthController(HealthView view, Content recentChanges, Messages messages, Lifetime lifetime) {
        this.view = view;
        this.recentChanges = recentChanges;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    @FXML
    void initialize() {
        var findingList = new FindingList(view, messages, findings, muted);
        var checkList = new SkippedList(messages, unchecked, passed);
        var table = new CapacityTable(messages, capacity);
        recent.getChildren().add(recentChanges.open(messages, lifetime));
        lifetime.follow(
                view.state(),
                state -> {
                    summarize(state);
                    var checked =
                            state instanceof HealthState.Checked one
                                    ? Optional.of(one)
                                    : Optional.<HealthState.Checked>empty();
                    var report = checked.map(HealthState.Checked::report);
                    findingList.show(report);
                    checkList.show(
                            checked.filter(HealthState.Checked::settled)
                                    .map(HealthState.Checked::report));
                    table.show(report.map(view::capacity).orElse(List.of()));
                    var trouble = checked.flatMap(HealthState.Checked::notice);
                    notice.setText(trouble.map(messages::text).orElse(""));
                    Widgets.show(notice, trouble.isPresent());
                });
    }

    private void summarize(HealthState state) {
        switch (state) {
            case HealthState.Broken(var reason) ->
                    summarize(Tone.DANGER, Phrase.of("health.failed"), reason);
            case HealthState.Checked(var report, var settled, _)
                    when settled
                            || report.count(Severity.ERROR) + report.count(Severity.WARNING) > 0 ->
                    summarize(
                            HealthView.tone(report),
                            headline(report),
                            settled ? view.tally(report) : Phrase.of("health.loading"));
            case HealthState.Checked _, HealthState.Waiting _ ->
                    summarize(
                            Tone.NEUTRAL,
                            Phrase.of("health.loading"),
                            Phrase.of("health.loading.detail"));
        }
    }

    /// Returns the health report's headline, plus a warning if the database has no spare voter,
    /// since no voter may then be stopped. An overload that gives the colour takes its place.
    static Phrase headline(HealthReport report) {
        return report.findings().stream()
                .filter(one -> one.code() == CheckCode.NO_SPARE_VOTE)
                .findFirst()
                .map(one -> one.headline())
                .map(more -> Phrase.of("health.banner", report.headline(), more))
                .or(() ->
                        HealthView.overload(report)
                                .map(load -> Phrase.of("health.banner.load", load)))
                .orElse(report.headline());
    }

    private void summarize(Tone tone, Phrase first, Phrase second) {
        ToneStyle.paint(banner, tone);
        headline.setText(messages.text(first));
        tally.setText(messages.text(second));
    }

    @FXML
    void checkAgain() {
        view.commands().checkAgain();
    }

    @FXML
    void copyCommand() {
        view.copyCommand();
    }
}
