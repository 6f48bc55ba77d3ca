package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.files.FileBrowser;
import dev.pileus.desktop.files.TransferLine;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.backup.files.FileIndex;
import dev.pileus.model.backup.files.ItemArchive;
import dev.pileus.model.backup.putback.InstanceCopy;
import dev.pileus.model.backup.putback.PutBackRequest;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows an archive in a [FileBrowser]: reads its index, marks it as a backup, and offers to put
/// files back, or to restore a disk image.
final class ArchiveView {
    private final ClusterContext context;
    private final FileBrowser browser;
    private final Messages messages;
    private final Lifetime shown;
    private final VBox mark = new VBox(8);
    private final Button putBack;
    private final boolean hasTarget;
    private Lifetime reading;

    /// The index that was read last, so that a look at the instance does not cost another scan.
    private Optional<FileIndex> kept = Optional.empty();

    /// Adds its button to a browser.
    ///
    /// @param target the instance that files can be put back into
    ArchiveView(
            ClusterContext context,
            FileBrowser browser,
            Optional<InstanceKey> target,
            Messages messages,
            Lifetime shown) {
        this.context = context;
        this.browser = browser;
        this.messages = messages;
        this.shown = shown;
        reading = shown.child();
        hasTarget = target.isPresent();
        putBack =
                Widgets.button(
                        "files-put-back",
                        messages.text("putback.do"),
                        () ->
                                putBack(
                                        kept.orElseThrow(),
                                        target.orElseThrow(),
                                        browser.allSelected()));
        putBack.setMinWidth(Region.USE_PREF_SIZE);
        browser.tools().add(browser.ofSelected(putBack));
        mark.setId("files-backup");
        mark.getStylesheets().add(Widgets.styleSheet("/css/plan.css"));
        close();
    }

    /// Opens a dialog with the files of an archive.
    static void browse(ClusterContext context, StoredBackup backup, BackupItem item) {
        var copy = InstanceCopy.of(backup, item);
        var shell = context.shell();
        var target =
                context.image().instances().stream()
                        .filter(one -> copy.isOf(DataIdentity.of(one)))
                        .max(
                                Comparator.comparing(
                                        one -> DataIdentity.of(one).equals(copy.identity())))
                        .map(InstanceKey::of);
        Content dialog =
                (messages, shown) -> {
                    var line =
                            new TransferLine(
                                    context.tasks(),
                                    messages,
                                    shown,
                                    context.lifetime(),
                                    context::report);
                    var browser = new FileBrowser(context.tasks(), messages, shown, line);
                    var view = new ArchiveView(context, browser, target, messages, shown);
                    view.open(copy, () -> {});
                    var title = messages.text("putback.browse.title", copy.identity().name());
                    var card =
                            new VBox(
                                    12,
                                    Widgets.label(title, "dialog-title"),
                                    view.node(),
                                    browser.node(),
                                    line.node());
                    var close =
                            Widgets.button(
                                    "files-close",
                                    messages.text("putback.close"),
                                    shell::closeDialog);
                    close.setCancelButton(true);
                    VBox.setVgrow(browser.node(), Priority.ALWAYS);
                    card.setPrefHeight(620);
                    return Widgets.dialog(card, 940, close);
                };
        shell.dialog().set(Optional.of(dialog));
    }

    Node node() {
        return mark;
    }

    /// Ends the reading, and removes the mark and the button.
    void close() {
        reading.close();
        Widgets.show(mark, false);
        Widgets.show(putBack, false);
    }

    /// Reads a copy in the background, and shows it.
    ///
    /// @param cancelled runs if the user cancels the reading
    void open(InstanceCopy copy, Runnable cancelled) {
        close();
        reading = shown.child();
        browser.source().set(Optional.empty());
        var detail =
                Phrase.of(
                        "putback.mark.detail",
                        new Phrase.FullMoment(copy.startedAt()),
                        copy.identity().name(),
                        copy.store().location());
        mark.getChildren()
                .setAll(
                        RemarkBox.of(
                                new Remark(Tone.CAUTION, Phrase.of("putback.mark"), detail),
                                messages));
        Widgets.show(mark, true);
        Widgets.show(putBack, hasTarget);
        var known = kept.filter(index -> copy.equals(copyOf(index.source())));
        if (known.isPresent()) {
            show(known.get(), cancelled);
            return;
        }
        kept = Optional.empty();
        var line = browser.line();
        line.say(Phrase.of("putback.reading"));
        line.read(
                reading,
                copy::open,
                archive -> scan(archive, cancelled),
                browser::failed,
                cancelled);
    }

    private static InstanceCopy copyOf(ItemArchive archive) {
        return InstanceCopy.of(archive.backup(), archive.item());
    }

    private void scan(ItemArchive archive, Runnable cancelled) {
        var line = browser.line();
        var item = archive.item();
        if (archive.refusal().isPresent()) {
            line.say(Phrase.verbatim(""));
            mark.getChildren()
                    .addAll(
                            Widgets.wrapped(messages.text(archive.refusal().get())),
                            Widgets.button(
                                    "files-restore",
                                    messages.text("putback.restore"),
                                    () -> restore(archive)));
            return;
        }
        line.read(
                reading,
                () ->
                        FileIndex.scan(
                                archive,
                                line.progress(item.title(), OptionalLong.of(item.bytes()))),
                index -> show(index, cancelled),
                browser::failed,
                cancelled);
    }

    /// Shows the files, below a warning if the archive has failed its test.
    private void show(FileIndex index, Runnable cancelled) {
        kept = Optional.of(index);
        var configuration = context.plans().sources().book().directory();
        browser.line()
                .read(
                        reading,
                        () -> index.source().failedTests(configuration),
                        failures -> {
                            failures.forEach(failure ->
                                    mark.getChildren().add(RemarkBox.of(failure, messages)));
                            browser.source()
                                    .set(Optional.of(new BackupFileSource(index, browser.line())));
                        },
                        browser::failed,
                        cancelled);
    }

    private void restore(ItemArchive archive) {
        context.shell().unfinished().reveal();
        context.<Proposal>ask(
                done ->
                        new RestoreWorkflow(
                                context, archive.backup(), Optional.of(archive.item()), done),
                (proposal, again) -> context.plans().propose(proposal.retriedBy(again)));
    }

    private void putBack(FileIndex index, InstanceKey instance, List<String> paths) {
        if (context.plans().refuseIfReadOnly()) {
            context.shell().unfinished().reveal();
            return;
        }
        var archive = index.source();
        var request =
                new PutBackRequest(
                        BackupLocation.of(archive.backup().store(), archive.backup().name()),
                        archive.item().label(),
                        instance,
                        paths);
        var image = context.image();
        var sources = context.plans().sources();
        var line = browser.line();
        line.say(Phrase.of("putback.comparing"));
        line.read(
                context.lifetime(),
                () -> PlanFacts.of(image, "").with(request, request.read(index, sources, image)),
                facts -> {
                    line.say(Phrase.verbatim(""));
                    context.shell().unfinished().reveal();
                    context.plans()
                            .propose(
                                    Proposal.of(request)
                                            .with(facts)
                                            .retriedBy(() -> putBack(index, instance, paths)));
                },
                browser::failed,
                () -> {});
    }
}
