package dev.pileus.desktop.backup;

import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.ShellWindow;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.views.PlainTable;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupSummary;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// Draws one backup: its state, what it lacks, and its archives.
record BackupPage(
        StoredBackup backup, BackupSummary summary, List<Remark> failedTests, Messages messages) {
    private static final int MOST_REMARKS = 200;

    Node open(BackupBrowser browser, BackupVerification verification, BackupActions actions) {
        var state = Widgets.label(messages.text(summary.state().words()), "backup-fact");
        state.setId("backup-state");
        state.setGraphic(Widgets.dot(summary.tone()));
        var heading =
                Widgets.row(
                        12,
                        Widgets.link(
                                "backup-back",
                                messages.text("backups.title") + " ›",
                                browser::backToList),
                        Widgets.label(messages.moments().full(summary.startedAt()), "view-title"),
                        state,
                        Widgets.gap());
        var page = new VBox(12, heading);
        var remarks = Stream.concat(failedTests.stream(), summary.remarks().stream()).toList();
        if (!remarks.isEmpty()) {
            page.getChildren().add(remarks(remarks, messages));
        }
        backup.manifest()
                .ifPresent(manifest -> {
                    var verify =
                            Widgets.button(
                                    "backup-verify",
                                    messages.text("backups.verify"),
                                    () -> verification.start(backup, summary));
                    verify.disableProperty().bind(verification.isRunning());
                    var restore =
                            Widgets.button(
                                    "backup-restore",
                                    messages.text("backups.restore"),
                                    () -> actions.restore(backup, Optional.empty()));
                    var test =
                            Widgets.button(
                                    "backup-test",
                                    messages.text("backups.do.test"),
                                    () -> actions.test(summary));
                    heading.getChildren().addAll(verify, test, Widgets.styled(restore, "accent"));
                    page.getChildren().addAll(contents(manifest, actions));
                });
        return page;
    }

    /// Draws remarks in an area that scrolls instead of displacing the table.
    static Node remarks(List<Remark> all, Messages messages) {
        var boxes = new VBox(8);
        boxes.getChildren()
                .setAll(RemarkBox.byTone(all.stream().limit(MOST_REMARKS).toList(), messages));
        if (all.size() > MOST_REMARKS) {
            boxes.getChildren()
                    .add(
                            Widgets.label(
                                    messages.text(Phrase.more(all.size() - MOST_REMARKS)),
                                    "quiet-text"));
        }
        var scroll = Widgets.styled(new ScrollPane(boxes), "backup-remarks");
        scroll.setFitToWidth(true);
        ShellWindow.DialogScroll.fit(scroll);
        return scroll;
    }

    private List<Node> contents(BackupManifest manifest, BackupActions actions) {
        var table =
                new PlainTable<>(
                        "backup-items",
                        columns(),
                        Phrase.of("backups.restore"),
                        item -> actions.restore(backup, Optional.of(item)),
                        messages);
        table.addLink(
                "files",
                messages.text("putback.browse"),
                item -> ArchiveView.browse(actions.context(), backup, item));
        table.node()
                .setPlaceholder(Widgets.label(messages.text("backups.items.none"), "quiet-text"));

        var filter = new TextField();
        filter.setId("backup-filter");
        filter.setPromptText(messages.text("backups.filter"));
        filter.setAccessibleText(filter.getPromptText());
        filter.textProperty()
                .subscribe(typed -> table.show(matching(typed.strip().toLowerCase(Locale.ROOT))));
        var facts =
                Widgets.uncut(
                        messages.text(
                                Phrase.of(
                                        "backups.facts",
                                        summary.cluster(),
                                        manifest.cluster().product()
                                                + " "
                                                + manifest.cluster().version(),
                                        Phrase.of(
                                                "backups.holds",
                                                manifest.scope().words(),
                                                summary.archives()),
                                        new Phrase.Bytes(summary.bytes()))),
                        "quiet-text");
        Widgets.stretch(facts);
        table.node().setAccessibleText(facts.getText());
        return List.of(Widgets.row(12, facts, filter), table.node());
    }

    private List<BackupItem> matching(String text) {
        return backup.items().stream()
                .filter(item -> item.label().toLowerCase(Locale.ROOT).contains(text))
                .toList();
    }

    private static List<Column<BackupItem>> columns() {
        return List.of(
                Column.of("name", BackupItem::name),
                Column.word(
                        "type",
                        item ->
                                Phrase.of(
                                        "backups.kind."
                                                + item.kind().name().toLowerCase(Locale.ROOT)),
                        _ -> ""),
                Column.of("project", BackupItem::project),
                Column.of("pool", BackupItem::pool),
                Column.of("location", BackupItem::member),
                Column.bytes("size", BackupItem::bytes));
    }
}
