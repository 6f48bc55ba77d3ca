package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupSchedule;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.ScheduleInstructions;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.layout.HBox;

/// Sets up scheduled backups, or ends them, and enables the job of the system's scheduler.
final class BackupSetupWorkflow extends WizardWorkflow<BackupSetupWorkflow.Page> {
    private static final Phrase TARGET = Phrase.of("backups.setup.target");
    private static final Phrase TIMES = Phrase.of("backups.setup.times");
    private static final Phrase SCHEDULER = Phrase.of("backups.setup.scheduler");

    private final BackupJob job;
    private final ClusterContext context;
    private final List<BackupSetup> existing;
    private final BackupBrowser browser;
    private final StoreInput store;

    /// The name of the schedule that is changed; empty for a new one.
    private final ObjectProperty<String> chosen = new SimpleObjectProperty<>("");

    private ScopeInputs scope;
    private RetentionInputs retention;
    private ConsistencyInputs consistency;
    private final StringProperty compression = new SimpleStringProperty();
    private final StringProperty time = new SimpleStringProperty();

    /// The number of the weekday, from 1 for Monday; 0 for every day.
    private final ObjectProperty<Integer> day = new SimpleObjectProperty<>();

    /// A page of the wizard.
    sealed interface Page {
        record Choose() implements Page {}

        record Target() implements Page {}

        record Times(String location) implements Page {}

        record Written(String name, ScheduleInstructions instructions, boolean enabled)
                implements Page {}

        record Removed(List<String> commands) implements Page {}
    }

    /// Creates the wizard, which first asks which schedule is meant if there is one.
    ///
    /// @param existing the cluster's schedules of backups
    /// @param browser shows the store of the new set-up
    BackupSetupWorkflow(
            ClusterContext context,
            BackupJob job,
            List<BackupSetup> existing,
            String suggestedFolder,
            BackupBrowser browser) {
        super(context.tasks(), existing.isEmpty() ? new Page.Target() : new Page.Choose());
        this.context = context;
        this.job = job;
        this.existing = existing;
        this.browser = browser;
        store = new StoreInput(job.configuration(), StoreInput.Purpose.SCHEDULE, suggestedFolder);
        chosen.set(existing.stream().map(BackupSetup::name).findFirst().orElse(""));
        watch(List.of(chosen, compression, time, day));
        watch(store.inputs());
        load();
    }

    private Optional<BackupSetup> current() {
        return existing.stream().filter(one -> one.name().equals(chosen.get())).findFirst();
    }

    /// Fills the fields with the values of the chosen schedule.
    private void load() {
        var current = current();
        if (!existing.isEmpty()) {
            store.set(current.map(BackupSetup::folder).orElse(""));
        }
        scope =
                new ScopeInputs(
                        current.map(BackupSetup::scope).orElse(BackupScope.EVERYTHING),
                        context.image());
        retention = new RetentionInputs(current);
        consistency =
                new ConsistencyInputs(
                        current.map(BackupSetup::consistency).orElse(Consistency.DEFAULT));
        compression.set(
                current.map(BackupSetup::compression)
                        .orElse(BackupSettings.COMPRESSIONS.getFirst()));
        var schedule = current.map(BackupSetup::schedule).orElse(BackupSchedule.NIGHTLY);
        time.set(schedule.time().toString());
        day.set(schedule.day().map(DayOfWeek::getValue).orElse(0));
        watch(consistency.inputs());
        watch(scope.inputs());
        watch(retention.inputs());
    }

    @Override
    public Phrase title() {
        return Phrase.of("backups.setup.title");
    }

    @Override
    protected List<Phrase> steps() {
        return List.of(TARGET, TIMES, SCHEDULER);
    }

    @Override
    protected Phrase step(Page page) {
        return switch (page) {
            case Page.Choose _, Page.Target _ -> TARGET;
            case Page.Times _ -> TIMES;
            case Page.Written _, Page.Removed _ -> SCHEDULER;
        };
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        var form = new Form(messages, shown);
        switch (page) {
            case Page.Choose _ -> fillChoice(form);
            case Page.Target _ -> {
                store.addTo(form);
                scope.addTo(form);
                var compressions =
                        form.part()
                                .section(Phrase.of("backups.compression"))
                                .select(
                                        "backup-compression",
                                        compression,
                                        BackupSettings.COMPRESSIONS);
                shown.follow(
                        store.isRestic(), restic -> Widgets.show(compressions.node(), !restic));
                form.block(compressions.node());
                consistency.addTo(form);
            }
            case Page.Times _ -> fillTimes(form);
            case Page.Written written -> fillInstructions(form, written);
            case Page.Removed(var commands) ->
                    form.heading(
                                    Phrase.of("backups.setup.removed"),
                                    Phrase.of("backups.setup.removed.detail"))
                            .add(CopyBox.of(messages, String.join("\n", commands)));
        }
        return form.node();
    }

    private void fillChoice(Form form) {
        var options = new ArrayList<Form.Option<String>>();
        existing.forEach(one ->
                options.add(
                        new Form.Option<>(
                                one.name(),
                                "backup-schedule-" + one.name(),
                                Phrase.of("backupjob.wizard.change", one.name()),
                                one.words())));
        options.add(
                new Form.Option<>(
                        "",
                        "backup-add",
                        Phrase.of("backupjob.wizard.add"),
                        Phrase.of("backupjob.wizard.add.detail")));
        form.options(chosen, options);
    }

    private void fillTimes(Form form) {
        var days =
                form.part()
                        .section(Phrase.of("backups.schedule"))
                        .select(
                                "backup-day",
                                day,
                                IntStream.rangeClosed(0, 7).boxed().toList(),
                                number -> Phrase.of("backups.day", number));
        var clock =
                form.part()
                        .section(Phrase.of("backups.time"))
                        .text("backup-time", time, Phrase.verbatim("02:00"));
        form.add(new HBox(12, days.node(), clock.node()))
                .note(
                        () ->
                                schedule().isPresent()
                                        ? Note.neutral("backups.time.note")
                                        : Note.danger("backups.time.invalid"),
                        time);
        retention.addTo(form);
    }

    private static void fillInstructions(Form form, Page.Written page) {
        var instructions = page.instructions();
        if (page.enabled()) {
            form.heading(
                    Phrase.of("backups.setup.enabled"), Phrase.of("backups.setup.enabled.detail"));
        } else {
            form.heading(
                    Phrase.of("backups.setup.written"), Phrase.of("backups.setup.written.detail"));
            form.add(CopyBox.of(form.messages(), String.join("\n", instructions.enable())));
        }
        instructions
                .cautions()
                .forEach(one -> form.note(() -> new Note(one.tone(), one.sentences())));
        form.section(Phrase.of("backups.setup.trial"))
                .command(instructions.trial())
                .section(Phrase.of("backups.setup.files"));
        instructions.files().forEach(file -> form.note(Phrase.verbatim(file.toString())));
    }

    private Optional<BackupSchedule> schedule() {
        var weekday = Optional.of(day.get()).filter(number -> number > 0).map(DayOfWeek::of);
        return BackupSchedule.parseTime(time.get()).map(at -> new BackupSchedule(at, weekday));
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return switch (page) {
            case Page.Choose _, Page.Target _ -> Optional.of(Phrase.of("backups.next"));
            case Page.Times _ -> Optional.of(Phrase.of("backups.setup.save"));
            case Page.Written written when !written.enabled() ->
                    Optional.of(Phrase.of("backups.setup.enable"));
            case Page.Written _, Page.Removed _ -> Optional.empty();
        };
    }

    @Override
    protected boolean isComplete(Page page) {
        return switch (page) {
            case Page.Choose _ -> true;
            case Page.Target _ ->
                    store.isComplete()
                            && scope.scope().isPresent()
                            && consistency.value().isPresent();
            case Page.Times _ -> schedule().isPresent() && retention.policy().isPresent();
            case Page.Written written -> !written.enabled();
            case Page.Removed _ -> false;
        };
    }

    @Override
    protected void advance(Page page) {
        switch (page) {
            case Page.Choose _ -> {
                load();
                show(new Page.Target());
            }
            case Page.Target _ ->
                    store.check(
                            this::await, this::fail, location -> show(new Page.Times(location)));
            case Page.Written written -> enable(written);
            case Page.Removed _ -> {}
            case Page.Times(var location) -> {
                await(
                        Phrase.of("backups.setup.saving"),
                        () -> job.journal().hasLostBackups(job.store(location)),
                        lost -> {
                            if (lost) {
                                askToStartAfresh(location);
                            } else {
                                save(location, false);
                            }
                        });
            }
        }
    }

    private void enable(Page.Written page) {
        await(
                Phrase.of("backups.setup.enabling"),
                () -> {
                    job.systemJob(page.name()).enable();
                    return new Page.Written(page.name(), page.instructions(), true);
                },
                enabled -> {
                    browser.refresh();
                    show(enabled);
                });
    }

    private void askToStartAfresh(String location) {
        fail(
                new WizardError(
                        Phrase.of("backupjob.wizard.lost", location),
                        Phrase.verbatim(""),
                        Phrase.of("backupjob.wizard.lost.detail"),
                        Optional.of(
                                new WizardError.Remedy(
                                        Phrase.of("backupjob.wizard.afresh"),
                                        () -> save(location, true),
                                        true))));
    }

    private void save(String location, boolean afresh) {
        var name = current().map(BackupSetup::name);
        var setup =
                BackupSetup.of(
                        new BackupSettings(
                                location,
                                scope.scope().orElseThrow(),
                                store.isRestic().get() ? "" : compression.get(),
                                consistency.value().orElseThrow()),
                        retention.policy().orElseThrow(),
                        schedule().orElseThrow());
        await(
                Phrase.of("backups.setup.saving"),
                () -> {
                    var journal = job.journal();
                    if (afresh) {
                        journal.startAfresh(job.store(setup.folder()));
                    }
                    var chosenName = name.orElseGet(() -> journal.freeName(setup.name()));
                    return new Page.Written(
                            chosenName, job.schedule(setup.named(chosenName)), false);
                },
                written -> {
                    browser.list(location);
                    show(written);
                });
    }

    @Override
    protected Optional<WizardError.Remedy> extra(Page page) {
        boolean exists =
                current().isPresent()
                        || BackupStatus.of(context.image())
                                .filter(BackupStatus::replaced)
                                .isPresent();
        return Optional.of(
                        new WizardError.Remedy(
                                Phrase.of("backups.setup.remove"), this::askToRemove))
                .filter(_ -> exists && step(page).equals(TARGET));
    }

    private void askToRemove() {
        var name = current().map(BackupSetup::name);
        Runnable remove =
                () ->
                        await(
                                Phrase.of("backups.setup.saving"),
                                () -> job.unschedule(name),
                                commands -> show(new Page.Removed(commands)));
        fail(
                new WizardError(
                        Phrase.of("backups.setup.remove.question"),
                        Phrase.verbatim(""),
                        Phrase.of("backups.setup.remove.detail"),
                        Optional.of(
                                new WizardError.Remedy(
                                        Phrase.of("backups.setup.remove.confirm"), remove, true))));
    }

    @Override
    protected boolean isWide() {
        return true;
    }

    @Override
    protected boolean isEnd(Page page) {
        return step(page).equals(SCHEDULER);
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
