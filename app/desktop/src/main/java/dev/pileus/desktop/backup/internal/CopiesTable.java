package dev.pileus.desktop.backup.internal;

import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.desktop.views.PlainTable;
import dev.pileus.model.internal.backup.proof.NewestCopy;
import dev.pileus.model.internal.backup.store.StoredBackup;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Draws for each instance its newest copy, how that was read, and its last restore test.
final class CopiesTable {
    private final Messages messages;
    private final PlainTable<NewestCopy> table;
    private final Label remedy;
    private final Label fault = Widgets.uncut("", "quiet-text");
    private final VBox root;

    CopiesTable(BackupActions actions, Messages messages) {
        this.messages = messages;
        table =
                new PlainTable<>(
                        "backup-copies",
                        columns(),
                        Phrase.of("backups.restore"),
                        copy -> actions.restore(copy.backup(), Optional.of(copy.item())),
                        messages);
        table.addLink(
                "files",
                messages.text("putback.browse"),
                copy -> ArchiveView.browse(actions.context(), copy.backup(), copy.item()));
        table.node().setAccessibleText(messages.text("proof.copies"));
        table.node().getStyleClass().remove("keyboard-home");
        remedy = Widgets.uncut(messages.text("proof.capture.remedy"), "quiet-text");
        remedy.setGraphic(Widgets.dot(Tone.CAUTION));
        fault.setGraphic(Widgets.dot(Tone.DANGER));
        root = Widgets.styled(new VBox(6, table.node(), remedy, fault), "backup-copies");
        VBox.setVgrow(root, Priority.ALWAYS);
    }

    Node node() {
        return root;
    }

    /// Shows the copies, or hides the table if there is none.
    ///
    /// @param unread why the results of the tests are missing
    void show(List<NewestCopy> copies, Optional<Phrase> unread) {
        table.show(copies);
        fault.setText(unread.map(messages::text).orElse(""));
        Widgets.show(fault, unread.isPresent());
        Widgets.show(remedy, !copies.stream().allMatch(CopiesTable::isOneMoment));
        Widgets.show(root, !copies.isEmpty());
    }

    private static List<Column<NewestCopy>> columns() {
        return List.of(
                Column.word("name", one -> one.item().title(), one -> one.item().label()),
                Column.word("copy", CopiesTable::taken, _ -> ""),
                Column.word("consistency", CopiesTable::capture, _ -> "")
                        .dotted(one -> isOneMoment(one) ? Tone.OK : Tone.CAUTION),
                Column.word("test", NewestCopy::lastTest, _ -> "").dotted(NewestCopy::testTone));
    }

    private static Phrase taken(NewestCopy copy) {
        var time = new Phrase.FullMoment(copy.backup().startedAt());
        return copy.backup().state() == StoredBackup.State.INCOMPLETE
                ? Phrase.of("proof.copy.incomplete", time)
                : time;
    }

    private static Phrase capture(NewestCopy copy) {
        var words = copy.item().capture().words();
        return isOneMoment(copy) ? Phrase.of("proof.capture.one", words) : words;
    }

    private static boolean isOneMoment(NewestCopy copy) {
        return copy.item().capture().isOneMoment();
    }
}
