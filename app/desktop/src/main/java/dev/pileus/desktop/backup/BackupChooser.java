package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.files.FileBrowser;
import dev.pileus.desktop.files.FileSource;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.putback.InstanceCopy;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Lets the Files tab of an instance show one of its backups in place of its present files. Looks
/// for backups only when the list is opened, since a store may be slow.
public final class BackupChooser {
    private static final Phrase SEARCHING = Phrase.of("putback.searching");

    private final ClusterContext context;
    private final FileBrowser browser;
    private final InstanceKey instance;
    private final Messages messages;
    private final Lifetime shown;
    private final Optional<FileSource> live;
    private final ArchiveView view;
    private final ComboBox<Optional<InstanceCopy>> choice = new ComboBox<>();
    private final Label said = Widgets.wrapped("", "quiet-text");

    /// What there is to say of a store, by location: that it is being read, or why it gave nothing.
    private final Map<String, Phrase> notes = new LinkedHashMap<>();

    /// Creates the choice for a browser that shows an instance.
    public BackupChooser(
            ClusterContext context, FileBrowser browser, InstanceKey instance, Lifetime shown) {
        this.context = context;
        this.browser = browser;
        this.instance = instance;
        this.shown = shown;
        messages = context.shell().messages().get();
        live = browser.source().get();
        view = new ArchiveView(context, browser, Optional.of(instance), messages, shown);
    }

    /// Adds the choice above the browser.
    public void install() {
        choice.setId("files-source");
        choice.setMinWidth(Region.USE_PREF_SIZE);
        Widgets.setTitles(choice, one -> messages.text(title(one)));
        choice.getItems().add(Optional.empty());
        choice.setValue(Optional.empty());
        choice.valueProperty().subscribe(this::show);
        choice.setOnShowing(_ -> searchKnown());
        var label = Widgets.label(messages.text("putback.show"));
        label.setLabelFor(choice);
        label.setMinWidth(Region.USE_PREF_SIZE);
        var other = Widgets.link("files-other", messages.text("putback.other"), this::askForStore);
        other.setMinWidth(Region.USE_PREF_SIZE);
        said.setId("files-stores");
        Widgets.stretch(said);
        browser.node()
                .getChildren()
                .addFirst(new VBox(8, Widgets.row(8, label, choice, other, said), view.node()));
    }

    private Optional<DataIdentity> identity() {
        return context.image().instance(instance).map(DataIdentity::of);
    }

    private Phrase title(Optional<InstanceCopy> copy) {
        return copy.map(one -> one.words(identity().orElse(one.identity())))
                .orElse(Phrase.of("putback.now"));
    }

    private void show() {
        choice.getValue()
                .ifPresentOrElse(
                        copy -> view.open(copy, () -> choice.setValue(Optional.empty())),
                        () -> {
                            view.close();
                            browser.source().set(live);
                        });
    }

    private void searchKnown() {
        var locations =
                BackupStatus.of(context.image()).stream()
                        .flatMap(status ->
                                Stream.concat(
                                        status.schedules().stream()
                                                .map(one -> one.setup().orElseThrow().folder()),
                                        status.runs().stream()
                                                .filter(run -> !run.backup().isEmpty())
                                                .map(run -> run.folder())))
                        .distinct()
                        .toList();
        if (locations.isEmpty() && choice.getItems().size() == 1 && notes.isEmpty()) {
            said.setText(messages.text("putback.unknown"));
        }
        locations.forEach(text -> search(text, false));
    }

    private Path configuration() {
        return context.plans().sources().book().directory();
    }

    private void askForStore() {
        context.shell().unfinished().reveal();
        WizardDialog.open(
                context.shell(),
                shown,
                close ->
                        new BackupFolderWorkflow(
                                context.tasks(),
                                configuration(),
                                text -> {
                                    close.run();
                                    search(text, true);
                                }));
    }

    /// Adds the copies in a store to the list.
    ///
    /// @param open whether to show the newest of them
    private void search(String location, boolean open) {
        var wanted = identity();
        if (wanted.isEmpty() || SEARCHING.equals(notes.put(location, SEARCHING))) {
            return;
        }
        sayNotes();
        var configuration = configuration();
        context.tasks()
                .start(
                        "find the backups of an instance",
                        shown,
                        () ->
                                InstanceCopy.find(
                                        BackupStores.of(location, configuration), wanted.get()),
                        copies -> {
                            notes.compute(
                                    location,
                                    (_, _) ->
                                            copies.isEmpty()
                                                    ? Phrase.of("putback.none", location)
                                                    : null);
                            sayNotes();
                            copies.forEach(this::add);
                            if (open && !copies.isEmpty()) {
                                choice.setValue(Optional.of(copies.getFirst()));
                            }
                        },
                        failure -> {
                            notes.put(location, ErrorTexts.of(failure));
                            sayNotes();
                        });
    }

    /// Inserts a copy at its time, which leaves the selection as it is.
    private void add(InstanceCopy copy) {
        var items = choice.getItems();
        if (!items.contains(Optional.of(copy))) {
            long newer =
                    items.stream()
                            .filter(one ->
                                    one.isEmpty()
                                            || !one.get().startedAt().isBefore(copy.startedAt()))
                            .count();
            items.add((int) newer, Optional.of(copy));
        }
    }

    private void sayNotes() {
        said.setText(
                messages.text(new Phrase.Joined(" ", notes.values().stream().distinct().toList())));
    }
}
