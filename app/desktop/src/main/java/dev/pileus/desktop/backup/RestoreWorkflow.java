package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.restore.MappingChoice;
import dev.pileus.model.backup.restore.RestoreNames;
import dev.pileus.model.backup.restore.RestorePlanner;
import dev.pileus.model.backup.restore.RestoreRequest;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/// Asks what to restore from a backup and where to put it, then hands over to the plan.
final class RestoreWorkflow extends WizardWorkflow<RestoreWorkflow.Page> {
    private static final Phrase WHAT = Phrase.of("backups.restore.what");
    private static final Phrase WHERE = Phrase.of("backups.restore.where");

    private final ClusterContext context;

    private final StoredBackup backup;
    private final Optional<BackupItem> item;
    private final Consumer<Proposal> finished;
    private final List<String> projects;
    private final ObjectProperty<Extent> extent = new SimpleObjectProperty<>();
    private final StringProperty project = new SimpleStringProperty();
    private final StringProperty name = new SimpleStringProperty("");
    private final BooleanProperty starts = new SimpleBooleanProperty();
    private final BooleanProperty settings = new SimpleBooleanProperty();
    private final BooleanProperty acceptsFailure = new SimpleBooleanProperty();
    private final MappingInputs mapping = new MappingInputs();

    private enum Extent {
        ITEM,
        PROJECT,
        EVERYTHING
    }

    /// A page of the wizard.
    sealed interface Page {
        record What() implements Page {}

        record Where(List<MappingChoice> choices, List<Remark> failedTests) implements Page {}
    }

    /// Creates the wizard.
    ///
    /// @param item the archive in whose row the wizard was opened
    RestoreWorkflow(
            ClusterContext context,
            StoredBackup backup,
            Optional<BackupItem> item,
            Consumer<Proposal> finished) {
        super(context.tasks(), new Page.What());
        this.context = context;

        this.backup = backup;
        this.item = item;
        this.finished = finished;
        projects = backup.items().stream().map(BackupItem::project).distinct().sorted().toList();
        project.set(
                item.map(BackupItem::project).or(() -> projects.stream().findFirst()).orElse(""));
        item.map(saved -> RestoreNames.propose(saved, context.image())).ifPresent(name::set);
        extent.set(item.isPresent() ? Extent.ITEM : Extent.EVERYTHING);
        watch(List.of(extent, project, name, starts, settings, acceptsFailure));
    }

    @Override
    public Phrase title() {
        return Phrase.of("backups.restore.title", context.clusterName());
    }

    @Override
    protected List<Phrase> steps() {
        return List.of(WHAT, WHERE, Phrase.of("definitions.review"));
    }

    @Override
    protected Phrase step(Page page) {
        return page instanceof Page.What ? WHAT : WHERE;
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        var form = new Form(messages, shown);
        switch (page) {
            case Page.What _ -> fillSelection(form);
            case Page.Where(var choices, var failedTests) -> {
                failedTests.forEach(failure -> form.block(RemarkBox.of(failure, messages)));
                if (!failedTests.isEmpty()) {
                    form.tick("restore-failed", Phrase.of("proof.accept"), acceptsFailure);
                }
                mapping.addTo(form, choices);
            }
        }
        return form.node();
    }

    private void fillSelection(Form form) {
        var choices = new ArrayList<Form.Choice<Extent>>();
        var all = form.part().note(Phrase.of("backups.restore.all.note"));
        choices.add(
                new Form.Choice<>(
                        Extent.EVERYTHING, "restore-all", Phrase.of("backups.scope.all"), all));
        var some =
                form.part()
                        .section(Phrase.of("definitions.project"))
                        .select("restore-project", project, projects);
        choices.add(
                new Form.Choice<>(
                        Extent.PROJECT,
                        "restore-some",
                        Phrase.of("backups.restore.project"),
                        some));
        if (item.isPresent()) {
            var one =
                    form.part()
                            .section(Phrase.of("backups.restore.name", item.get().title()))
                            .text("restore-name", name, Phrase.verbatim(item.get().name()))
                            .note(() -> nameNote(item.get()), name);
            if (item.get().kind() == BackupItem.Kind.INSTANCE) {
                one.tick("restore-start", Phrase.of("backups.restore.start.one"), starts);
            }
            choices.add(
                    new Form.Choice<>(
                            Extent.ITEM, "restore-item", Phrase.of("backups.restore.item"), one));
        } else {
            all.note(Phrase.of("backups.restore.item.note"));
        }
        form.explanation(
                        Phrase.of(
                                "backups.restore.detail",
                                new Phrase.FullMoment(backup.startedAt())))
                .choice(extent, choices);
        all.tick("restore-start", Phrase.of("backups.restore.start"), starts);
        if (SavedSettings.isIn(backup)) {
            all.tick("restore-settings", Phrase.of("backupsettings.option"), settings);
        } else {
            all.note(Phrase.of("backupsettings.option.absent"));
        }
        some.tick("restore-start", Phrase.of("backups.restore.start"), starts);
    }

    private Note nameNote(BackupItem saved) {
        var wanted = name.get().isBlank() ? saved.name() : name.get().strip();
        if (RestoreNames.isTaken(wanted, saved, context.image())) {
            return new Note(Tone.CAUTION, Phrase.of("backups.restore.name.taken", wanted));
        }
        return RestoreNames.isTaken(saved.name(), saved, context.image())
                ? new Note(Tone.NEUTRAL, Phrase.of("backups.restore.name.note", saved.name()))
                : Note.NONE;
    }

    private Optional<RestoreSelection> selection() {
        return switch (extent.get()) {
            case EVERYTHING -> Optional.of(RestoreSelection.EVERYTHING);
            case PROJECT ->
                    Optional.of(project.get())
                            .filter(projects::contains)
                            .map(RestoreSelection::project);
            case ITEM ->
                    item.map(one ->
                            switch (one.kind()) {
                                case INSTANCE ->
                                        RestoreSelection.instance(one.project(), one.name());
                                case BUCKET -> RestoreSelection.of(one);
                                case VOLUME ->
                                        RestoreSelection.volume(
                                                one.project(),
                                                one.pool(),
                                                one.name(),
                                                one.member());
                            });
        };
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return Optional.of(Phrase.of(page instanceof Page.What ? "backups.next" : "wizard.plan"));
    }

    @Override
    protected boolean isComplete(Page page) {
        return page instanceof Page.Where where
                ? where.failedTests().isEmpty() || acceptsFailure.get()
                : selection().isPresent();
    }

    @Override
    protected void advance(Page page) {
        var selection = selection().orElseThrow();
        var from = BackupLocation.of(backup.store(), backup.name());
        var waiting = Phrase.of("backups.planning");
        // Reads the cluster anew for each step, since a failed restore returns to the last page.
        var reader = RequestReader.of(context);
        switch (page) {
            case Page.What _ ->
                    await(
                            waiting,
                            () -> {
                                var planner =
                                        RestorePlanner.read(
                                                from, selection, reader.sources(), reader.image());
                                return new Page.Where(
                                        planner.choices(selection), planner.failedTests(selection));
                            },
                            where -> {
                                acceptsFailure.set(false);
                                show(where);
                            });
            case Page.Where(var choices, var _) -> {
                boolean whole = settings.get() && extent.get() == Extent.EVERYTHING;
                var request =
                        new RestoreRequest(
                                from,
                                selection,
                                mapping.changes(choices),
                                newName(),
                                starts.get(),
                                whole);

                await(waiting, () -> reader.apply(request), finished);
            }
        }
    }

    /// Returns the name of a single item; empty if it keeps its own.
    private String newName() {
        var typed = name.get().strip();
        return extent.get() == Extent.ITEM && !typed.equals(item.orElseThrow().name()) ? typed : "";
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
