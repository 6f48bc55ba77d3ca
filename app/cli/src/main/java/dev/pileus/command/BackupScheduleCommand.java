package dev.pileus.command;

import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupSchedule;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.text.Phrase;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus backup schedule`: saves one of a cluster's schedules, and writes out the system's job.
@Command(
        name = "schedule",
        description = {
            "Sets up regular backups: writes a systemd timer, launchd job or Windows task, and prints how to enable it.",
            "With --to, adds a schedule, or replaces the one with that folder, projects, tags and names. Without it, writes out a saved one again."
        })
final class BackupScheduleCommand extends ConsoleCommand {
    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Option(
            names = "--to",
            paramLabel = BackupLocationOptions.LABEL,
            description = "the folder or repository of the backups, which must exist")
    @Nullable String to;

    @Option(
            names = "--test",
            paramLabel = BackupLocationOptions.LABEL,
            description =
                    "instead, schedule backup test of these backups on the cluster; its options and names follow --")
    @Nullable String test;

    @Option(
            names = "--name",
            paramLabel = "SCHEDULE",
            description =
                    "the schedule to add, replace, write out or remove, if the cluster has several")
    @Nullable String name;

    @Option(names = "--at", paramLabel = "HH:MM", description = "the time on this computer (02:00)")
    @Nullable String at;

    @Option(
            names = "--on",
            paramLabel = "WEEKDAY",
            description = "only on this day, such as sunday (else: every day)")
    @Nullable DayOfWeek on;

    @Mixin private final BackupOptions content = new BackupOptions();
    @Mixin private final RetentionOptions keep = new RetentionOptions();

    @Option(names = "--remove", description = "forget the set-up, and print how to disable the job")
    boolean remove;

    @Option(
            names = "--start-afresh",
            description = "accept a folder that has lost the backups that were written to it")
    boolean afresh;

    @Override
    protected int run(Invocation invocation) {
        var wanted = wanted(invocation);
        var chosen = Optional.ofNullable(name);
        try (var cluster = connect.open(invocation)) {
            var job =
                    new BackupJob(invocation.directory(), cluster.connection(), invocation.clock());
            if (remove) {
                print("backupjob.cli.removed", job.unschedule(chosen), invocation);
                return 0;
            }
            var journal = job.journal();
            var setup =
                    wanted.map(one -> chosen.map(one::named).orElseGet(() -> journal.withName(one)))
                            .orElseGet(() -> journal.select(chosen));
            if (afresh) {
                journal.startAfresh(job.store(setup.folder()));
            } else if (wanted.isEmpty()) {
                setup.requireFolder();
            }
            var written = job.schedule(setup, connect.target(), connect.passphraseFile());
            invocation.println(Phrase.of("backupjob.cli.saved", cluster.name(), setup.words()));
            print("backupjob.cli.files", written.files(), invocation);
            print("backupjob.cli.enable", written.enable(), invocation);
            print("backupjob.cli.trial", List.of(written.trial()), invocation);
            PlanText.remarks(written.cautions(), invocation.messages())
                    .forEach(invocation::println);
            return 0;
        }
    }

    private Optional<BackupSetup> wanted(Invocation invocation) {
        boolean detailed =
                at != null || on != null || content.isGiven() || !keep.policy().keepsAll();
        if (name != null && !BackupSetup.isName(name)) {
            throw new CommandFailure(Phrase.of("backupjob.cli.name"), CommandFailure.USAGE);
        }
        boolean adds = to != null || test != null;
        if ((adds ? remove : detailed) || (afresh && remove)) {
            throw new CommandFailure(Phrase.of("backupjob.cli.options"), CommandFailure.USAGE);
        }
        var time =
                at == null
                        ? BackupSchedule.NIGHTLY.time()
                        : BackupSchedule.parseTime(at)
                                .orElseThrow(() ->
                                        new CommandFailure(
                                                Phrase.of("backupjob.cli.time"),
                                                CommandFailure.USAGE));
        var schedule = new BackupSchedule(time, Optional.ofNullable(on));
        if (test != null) {
            var settings = content.settings(test, invocation);
            requireNoBackupOptions(settings);
            var setup = BackupSetup.ofTest(settings.folder(), content.names, schedule);
            var _ = new ScheduledProof(setup);
            return Optional.of(setup);
        }
        return Optional.ofNullable(to)
                .map(folder ->
                        BackupSetup.of(
                                content.settings(folder, invocation), keep.policy(), schedule));
    }

    private void requireNoBackupOptions(BackupSettings settings) {
        var plain =
                new BackupSettings(
                        settings.folder(),
                        new BackupScope(List.of(), content.names),
                        "",
                        Consistency.DEFAULT);
        if (to != null || afresh || !keep.policy().keepsAll() || !settings.equals(plain)) {
            throw new CommandFailure(Phrase.of("backupjob.cli.test.options"), CommandFailure.USAGE);
        }
    }

    private static void print(String heading, List<?> lines, Invocation invocation) {
        invocation.println(Phrase.of(heading));
        lines.forEach(line -> invocation.println("  " + line));
    }
}
