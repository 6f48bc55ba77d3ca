package dev.pileus.desktop.backup;

import dev.pileus.desktop.backup.BackupBrowser.Shown;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.views.PlainTable;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.proof.InstanceCoverage;
import dev.pileus.model.backup.proof.NewestCopy;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.repair.outage.ClusterOutage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Draws for each instance its newest copy, how that was read, and its last restore test. Those
/// without a backup come first.
final class CopiesTable {
    private final Messages messages;
    private final PlainTable<InstanceCoverage> table;
    private final ClusterContext context;
    private final Label remedy;
    private final Label unlisted;
    private final Label fault = Widgets.uncut("", "quiet-text");
    private final VBox root;
    private Optional<List<NewestCopy>> listed = Optional.empty();

    CopiesTable(BackupActions actions, Messages messages, Lifetime shown) {
        context = actions.context();
        this.messages = messages;
        table =
                new PlainTable<>(
                        "backup-copies",
                        columns(),
                        Phrase.of("backups.restore"),
                        ofCopy(copy -> actions.restore(copy.backup(), Optional.of(copy.item()))),
                        messages);
        table.addLink(
                "files",
                messages.text("putback.browse"),
                ofCopy(copy -> ArchiveView.browse(context, copy.backup(), copy.item())));
        table.wrapFreeText();
        table.linkOnly(row -> row.copy().isPresent());
        table.node().setAccessibleText(messages.text("proof.copies"));
        table.node().getStyleClass().remove("keyboard-home");
        remedy = Widgets.uncut(messages.text("proof.capture.remedy"), "quiet-text");
        remedy.setGraphic(Widgets.dot(Tone.CAUTION));
        fault.setGraphic(Widgets.dot(Tone.DANGER));
        unlisted = Widgets.uncut(messages.text("proof.copies.unlisted"), "quiet-text");
        unlisted.setGraphic(Widgets.dot(Tone.CAUTION));
        root = Widgets.styled(new VBox(6, table.node(), unlisted, remedy, fault), "backup-copies");
        VBox.setVgrow(root, Priority.ALWAYS);
        shown.follow(context.cluster().image().map(ClusterImage::instances), _ -> showRows());
        shown.follow(context.cluster().image().map(OutageFacts::of), _ -> showRows());
        shown.follow(
                context.cluster().image().map(this::knowsNoInstances),
                unknown -> Widgets.show(unlisted, unknown));
    }

    /// Returns whether an outage hides the instances, which at best a recorded map names.
    private boolean knowsNoInstances(ClusterImage image) {
        return image.instances().isEmpty() && ClusterOutage.isShownBy(image, context.connection());
    }

    Node node() {
        return root;
    }

    /// Shows the instances of a store that has been listed, and otherwise hides the table.
    void show(Shown now) {
        var content =
                now instanceof Shown.Listed found
                        ? Optional.of(found)
                        : Optional.<Shown.Listed>empty();
        listed = content.map(Shown.Listed::copies);
        var unread = content.flatMap(Shown.Listed::unread);
        fault.setText(unread.map(messages::text).orElse(""));
        Widgets.show(fault, unread.isPresent());
        Widgets.show(remedy, !listed.orElse(List.of()).stream().allMatch(CopiesTable::isOneMoment));
        showRows();
    }

    private void showRows() {
        var image = context.image();
        var recorded =
                BackupStatus.of(image)
                        .map(status -> status.inventory().copies().keySet())
                        .orElse(Set.of());
        var rows =
                listed.map(copies -> InstanceCoverage.of(image, copies, recorded))
                        .orElse(List.of());
        table.show(rows);
        Widgets.show(root, !rows.isEmpty());
    }

    private static Consumer<InstanceCoverage> ofCopy(Consumer<NewestCopy> action) {
        return row -> row.copy().ifPresent(action);
    }

    private static List<Column<InstanceCoverage>> columns() {
        return List.of(
                Column.word("name", row -> Phrase.verbatim(row.label()), InstanceCoverage::label),
                Column.word("copy", CopiesTable::newest, _ -> "").dotted(CopiesTable::tone),
                detail(
                        "consistency",
                        CopiesTable::capture,
                        copy -> isOneMoment(copy) ? Tone.OK : Tone.CAUTION),
                detail("test", NewestCopy::lastTest, NewestCopy::testTone));
    }

    /// Returns a column that shows a dash for an instance without a copy.
    private static Column<InstanceCoverage> detail(
            String id, Function<NewestCopy, Phrase> text, Function<NewestCopy, Tone> tone) {
        return Column.<InstanceCoverage>word(
                        id, row -> row.copy().map(text).orElse(Phrase.verbatim("—")), _ -> "")
                .dotted(row -> row.copy().map(tone).orElse(Tone.NEUTRAL));
    }

    private static Tone tone(InstanceCoverage row) {
        return row.copy()
                .map(copy -> copy.missedSince() ? Tone.CAUTION : Tone.NEUTRAL)
                .orElse(row.elsewhere() ? Tone.NEUTRAL : Tone.DANGER);
    }

    private static Phrase newest(InstanceCoverage row) {
        return row.copy()
                .map(CopiesTable::taken)
                .orElseGet(() ->
                        Phrase.of(row.elsewhere() ? "proof.copy.elsewhere" : "proof.copy.none"));
    }

    private static Phrase taken(NewestCopy copy) {
        var time = new Phrase.FullMoment(copy.backup().startedAt());
        if (copy.missedSince()) {
            return Phrase.of("proof.copy.missed", time);
        }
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
