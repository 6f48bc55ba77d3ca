package dev.pileus.desktop.compare;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.compare.CompareSession.Result;
import dev.pileus.desktop.rolling.PendingWork;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.compare.Comparison;
import dev.pileus.model.compare.ComparisonRow;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// Draws the result of a comparison: one line, the table, and what was not compared.
final class ComparePage {
    private final CompareSession session;
    private final Actions actions;
    private final Consumer<PendingWork> rolling;
    private final Messages messages;
    private final Label progress = Widgets.wrapped("", "quiet-text");
    private final Label summary = Widgets.paragraph("", "compare-summary");
    private final Button equalRows;
    private final VBox body = new VBox(12);
    private boolean showsEqual;

    ComparePage(
            CompareSession session,
            Actions actions,
            Consumer<PendingWork> rolling,
            Messages messages,
            Lifetime shown) {
        this.session = session;
        this.actions = actions;
        this.rolling = rolling;
        this.messages = messages;
        equalRows = Widgets.link("compare-equal", "", this::toggleEqual);
        shown.follow(session.result, _ -> draw());
        shown.follow(session.progress, _ -> drawProgress());
    }

    Node node() {
        var title = Widgets.label(messages.text("compare.title"), "view-title");
        title.setMinWidth(Region.USE_PREF_SIZE);
        progress.setId("compare-progress");
        summary.setId("compare-summary");
        Widgets.stretch(progress);
        Widgets.stretch(summary);
        var again =
                Widgets.styled(
                        Widgets.link(
                                "compare-again", messages.text("compare.again"), session::compare),
                        "keyboard-home");
        var card =
                new VBox(
                        Widgets.row(14, title, progress, again),
                        Widgets.row(14, summary, equalRows),
                        body);
        card.setMaxHeight(Region.USE_PREF_SIZE);
        var page =
                Widgets.scrolled(
                        Widgets.styled(
                                new StackPane(Widgets.styled(card, "compare-card")),
                                "compare-page"),
                        "compare");
        page.setId("compare");
        page.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        page.getStylesheets().add(Widgets.styleSheet("/css/compare.css"));
        return page;
    }

    private void toggleEqual() {
        showsEqual = !showsEqual;
        draw();
    }

    private void drawProgress() {
        var age = session.result.get().map(result -> Phrase.of("compare.at", result.at()));
        var parts = Stream.concat(age.stream(), session.progress.get().stream()).toList();
        progress.setText(
                messages.text(
                        parts.isEmpty()
                                ? Phrase.of("compare.reading")
                                : new Phrase.Joined(" · ", parts)));
    }

    private void draw() {
        body.getChildren().clear();
        Widgets.show(summary, session.result.get().isPresent());
        Widgets.show(equalRows, false);
        session.result.get().ifPresent(this::draw);
        drawProgress();
    }

    private void draw(Result result) {
        var comparison = result.comparison();
        var verdict = comparison.summary();
        summary.setText(messages.text(verdict.headline()));
        ToneStyle.paint(summary, verdict.tone());
        int equal = comparison.rows(ComparisonRow.Weight.EQUAL).size();
        equalRows.setText(
                showsEqual
                        ? messages.text("compare.equal.hide")
                        : messages.text("compare.equal.show", equal));
        Widgets.show(equalRows, equal > 0);
        comparison.gaps().forEach(gap -> addNote(gap.reason(), "compare-gap"));
        var rows = showsEqual ? comparison.rows() : comparison.notable();
        if (!rows.isEmpty()) {
            body.getChildren()
                    .add(
                            new ComparisonGrid(comparison.columns(), messages)
                                    .of(rows, row -> link(row, comparison)));
        }
        comparison.updateNotes().forEach(note -> addNote(note, "quiet-text"));
        if (!result.hasHostAccess()) {
            body.getChildren()
                    .add(
                            Widgets.row(
                                    12,
                                    Widgets.uncut(messages.text("compare.noAccess"), "quiet-text"),
                                    Widgets.link(
                                            "compare-hosts",
                                            messages.text("services.hosts"),
                                            () -> actions.run("services.hosts"))));
        }
    }

    private void addNote(Phrase note, String style) {
        body.getChildren().add(Widgets.paragraph(messages.text(note), style));
    }

    /// Returns the link from pending work to the rolling maintenance that does it.
    private Optional<Button> link(ComparisonRow row, Comparison comparison) {
        var members = row.deviating();
        if (members.isEmpty()) {
            return Optional.empty();
        }
        return switch (row.trait().kind()) {
            case REBOOT ->
                    link(
                            "compare-reboot",
                            "compare.run.reboot",
                            new PendingWork(PendingWork.Kind.REBOOT, members));
            case UPDATES ->
                    comparison.updatesDaemon()
                            ? link(
                                    "compare-update",
                                    "compare.run.updateAll",
                                    new PendingWork(PendingWork.Kind.DAEMON, members))
                            : link(
                                    "compare-update",
                                    "compare.run.update",
                                    new PendingWork(PendingWork.Kind.PACKAGES, members));
            default -> Optional.empty();
        };
    }

    private Optional<Button> link(String id, String key, PendingWork work) {
        return Optional.of(
                Widgets.link(
                        id, messages.text(key, work.members().size()), () -> rolling.accept(work)));
    }
}
