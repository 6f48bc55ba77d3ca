package dev.pileus.desktop.backup;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupSummary;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/// Registers the actions on backups, and opens their forms and plans.
record BackupActions(ClusterContext context, BackupBrowser browser, BackupJob job) {

    void offer() {
        context.offer(global("backups.do.run", () -> true, this::backUpNow));
        context.offer(global("backups.do.setup", () -> true, this::setUp));
        context.offer(global("backups.do.folder", () -> true, this::chooseFolder));
        context.offer(global("backups.do.restore", () -> true, this::chooseBackup));
        context.offer(
                global(
                        "backups.do.test",
                        () -> true,
                        () ->
                                browser.current()
                                        .ifPresentOrElse(
                                                browser.shown().getValue()
                                                                instanceof
                                                                BackupBrowser.Shown.Opened
                                                        ? this::test
                                                        : this::testNewest,
                                                this::chooseBackup)));
        context.offer(global("backups.do.prune", () -> browser.folder().isPresent(), this::prune));
        context.offer(
                global(
                                "backups.do.guide",
                                this::isShown,
                                () -> context.shell().showGuide("backups.md"))
                        .on("F1"));
        context.offer(
                Action.of(
                                "backups.do.selected",
                                Phrase.of("backups.do.selected"),
                                MaterialDesignA.ARCHIVE_OUTLINE,
                                subject ->
                                        context.image().capabilities().archives().storesBackups()
                                                && scope(subject).isPresent(),
                                subject -> scope(subject).ifPresent(this::backUp))
                        .unless(subject ->
                                subject instanceof Entity.Volume
                                        ? context.whyVolumesAreBusy(subject)
                                        : Optional.empty())
                        .needs(
                                Right.BACKUPS,
                                subject ->
                                        subject instanceof Entity.Project(var name)
                                                ? new Entity.Instance(name, "")
                                                : subject));
    }

    /// Opens the restore wizard, for one archive if there is an `item`.
    void restore(StoredBackup backup, Optional<BackupItem> item) {
        context.<Proposal>ask(
                done -> new RestoreWorkflow(context, backup, item, done), this::propose);
    }

    /// Enables the system's job for a saved schedule.
    void enable(String schedule) {
        if (context.plans().refuseIfReadOnly()) {
            return;
        }
        var waiting = context.lifetime().child();
        waiting.atEnd(context.shell().await(Phrase.of("backups.setup.enabling"))::close);
        context.start(
                "enable a schedule",
                () -> {
                    job.systemJob(schedule).enable();
                    return schedule;
                },
                _ -> {
                    waiting.close();
                    browser.refresh();
                },
                failure -> {
                    waiting.close();
                    context.report(failure);
                });
    }

    void test(BackupSummary backup) {
        var taken = new Phrase.FullMoment(backup.startedAt());
        test(
                BackupLocation.of(backup.store(), backup.name()),
                Phrase.of("proof.detail", taken, backup.cluster()));
    }

    /// Tests the newest archive of each instance, of the cluster that has the newest backup.
    private void testNewest(BackupSummary newest) {
        test(
                new BackupLocation(browser.folder().orElseThrow(), "", newest.certificate()),
                Phrase.of("proof.detail.newest", newest.cluster()));
    }

    private void test(BackupLocation from, Phrase detail) {
        context.<Proposal>ask(
                done -> new ProofWorkflow(context, from, detail, browser::read, done),
                this::propose);
    }

    private Action global(String key, BooleanSupplier applies, Runnable run) {
        return Action.of(
                        key,
                        Phrase.of(key),
                        MaterialDesignA.ARCHIVE_OUTLINE,
                        subject -> subject instanceof Entity.Console && applies.getAsBoolean(),
                        _ -> {
                            context.shell().views().show(View.Place.BACKUPS);
                            run.run();
                        })
                .in(Action.Section.NONE)
                .needs(Right.NONE);
    }

    private boolean isShown() {
        return context.shell()
                .views()
                .shown()
                .get()
                .filter(view -> view.place() == View.Place.BACKUPS)
                .isPresent();
    }

    private static Optional<BackupScope> scope(Subject subject) {
        return switch (subject) {
            case Entity.Project(var name) -> Optional.of(new BackupScope(List.of(name), List.of()));
            case Entity.Instance _, Entity.Volume _ ->
                    Optional.of(
                            new BackupScope(List.of(subject.project()), List.of(subject.name())));
            default -> Optional.empty();
        };
    }

    private Optional<BackupSetup> setup() {
        return BackupStatus.of(context.image()).flatMap(BackupStatus::setup);
    }

    private String suggestedFolder() {
        return setup().map(BackupSetup::folder).or(browser::folder).orElse("");
    }

    private void backUpNow() {
        if (setup().isEmpty()) {
            backUp(BackupScope.EVERYTHING);
        } else if (!context.plans().refuseIfReadOnly()) {
            var waiting = context.lifetime().child();
            waiting.atEnd(context.shell().await(Phrase.of("backups.planning"))::close);
            var reader = RequestReader.of(context);
            context.<Proposal>start(
                    "plan a backup",
                    () -> job.attempt(job.journal().requireSetup().request(), reader),
                    request -> {
                        waiting.close();
                        propose(request, this::backUpNow);
                    },
                    failure -> {
                        waiting.close();
                        context.report(failure);
                    });
        }
    }

    private void backUp(BackupScope scope) {
        var consistency =
                setup().map(one -> one.settings().consistency()).orElse(Consistency.DEFAULT);
        context.<Proposal>ask(
                done ->
                        new BackupWorkflow(
                                context, job, suggestedFolder(), scope, consistency, done),
                this::propose);
    }

    private void setUp() {
        var existing =
                BackupStatus.of(context.image()).stream()
                        .flatMap(status -> status.schedules().stream())
                        .flatMap(one -> one.setup().stream())
                        .filter(one -> !one.isTest())
                        .toList();
        context.open(
                _ -> new BackupSetupWorkflow(context, job, existing, suggestedFolder(), browser));
    }

    private void prune() {
        context.<Proposal>ask(
                done ->
                        new PruneWorkflow(
                                context,
                                browser.folder().orElseThrow(),
                                new RetentionInputs(setup()),
                                done),
                this::propose);
    }

    private void chooseBackup() {
        browser.folder().ifPresentOrElse(browser::list, this::chooseFolder);
    }

    private void chooseFolder() {
        WizardDialog.open(
                context.shell(),
                context.lifetime(),
                close ->
                        new BackupFolderWorkflow(
                                context.tasks(),
                                job.configuration(),
                                folder -> {
                                    close.run();
                                    browser.list(folder);
                                }));
    }

    /// Shows a plan. It rests on files and lists that were read once, so a retry starts afresh.
    private void propose(Proposal proposal, Runnable again) {
        context.plans().propose(proposal.retriedBy(again));
    }
}
