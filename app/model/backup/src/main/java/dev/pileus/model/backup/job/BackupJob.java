package dev.pileus.model.backup.job;

import dev.pileus.base.DurableFiles;
import dev.pileus.client.ClientException;
import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.ClientEnvironment.OperatingSystem;
import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.retention.Retention;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupPlan;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The backups of an open cluster: runs that record themselves, retention and the schedule. Methods
/// block, and throw a [FailedException] with a text for the user.
///
/// @param configuration the console's configuration directory
public record BackupJob(Path configuration, ClusterConnection connection, Clock clock) {
    public static BackupJob of(Sources sources) {
        return new BackupJob(sources.book().directory(), sources.connection(), sources.clock());
    }

    public BackupJournal journal() {
        return new BackupJournals(configuration).of(connection);
    }

    /// Reads for a backup, and records a failure to do so as a failed run.
    public <T> T attempt(BackupRequest request, Function<PlanRequest, T> reader) {
        try {
            return reader.apply(request);
        } catch (ClientException | FailedException e) {
            journal()
                    .recordFailure(
                            store(request.settings().folder()),
                            request.settings().scope(),
                            ErrorTexts.of(e),
                            clock.instant());
            throw e;
        }
    }

    /// Returns the store at a location, without contacting it.
    public BackupStore store(String location) {
        return BackupStores.of(location, configuration);
    }

    Retention retention(BackupStore store, RetentionPolicy policy) {
        var journal = journal();
        var owners = new BackupOwners(journal);
        return new Retention(
                store,
                configuration,
                policy,
                clock,
                backup -> Optional.of(owners.of(backup)).filter(journal.id()::equals));
    }

    /// Saves a schedule under its name, and writes the files for this system's scheduler. Enables
    /// nothing.
    public ScheduleInstructions schedule(BackupSetup setup) {
        return schedule(setup, Optional.empty(), Optional.empty());
    }

    /// Does the same for a command line.
    ///
    /// @param passphraseFile empty to keep the one that is saved
    public ScheduleInstructions schedule(
            BackupSetup setup, Optional<Target> typed, Optional<Path> passphraseFile) {
        if (connection.mark().readOnly()) {
            throw new FailedException(Phrase.of("plan.readOnly"));
        }
        var journal = journal();
        var process = ClientEnvironment.real();
        var scheduler = scheduler(journal, setup.name());
        var command =
                JobCommand.of(
                        JobCommand.launcher(process.system()),
                        journal.id(),
                        setup.name(),
                        configuration,
                        process);
        var files =
                new TreeMap<>(
                        scheduler.files(
                                command,
                                setup.schedule(),
                                clock.instant().atZone(clock.getZone())));
        if (!setup.scope().isEverything()) {
            BackupPlan.prepare(
                            connection,
                            setup.settings(),
                            BackupListing.of(store(setup.folder())),
                            clock)
                    .preview()
                    .obstacles()
                    .stream()
                    .findFirst()
                    .ifPresent(obstacle -> {
                        throw new FailedException(obstacle.sentences());
                    });
        }
        // A Windows task gets the user's variables, and the other jobs only those in their file.
        var ofJob =
                process.system() == OperatingSystem.WINDOWS
                        ? process.environment()
                        : command.variables();
        var unattended =
                Optional.of(setup)
                        .filter(BackupSetup::usesRepository)
                        .flatMap(one ->
                                new Repositories(configuration).prepareJob(one.folder(), ofJob));
        var earlier = journal.predecessor();
        var replaced = journal.schedule(setup.name());
        try {
            var access =
                    JobAccess.of(
                            connection,
                            ConnectionBook.in(configuration),
                            typed,
                            passphraseFile
                                    .map(file -> file.toAbsolutePath().toString())
                                    .or(() ->
                                            replaced.flatMap(SavedSchedule::access)
                                                    .flatMap(JobAccess::passphraseFile)));
            journal.save(setup, Optional.of(access), clock.instant());
            for (var file : files.entrySet()) {
                // Creates the file for its owner alone, since a proxy's URL may hold a password.
                DurableFiles.writePrivate(file.getKey(), "");
                Files.writeString(file.getKey(), file.getValue(), scheduler.encoding());
            }
            var cautions =
                    new ArrayList<>(access.cautions(connection.current(), connection.route()));
            unattended.ifPresent(cautions::add);
            earlier.ifPresent(one ->
                    cautions.add(
                            Remark.caution(
                                    "backupjob.earlier",
                                    one.schedules().stream()
                                            .flatMap(old ->
                                                    scheduler(one, old.name()).disable().stream())
                                            .collect(Collectors.joining("; ")))));
            replaced.map(SavedSchedule::setup)
                    .filter(old -> !old.equals(setup))
                    .ifPresent(old ->
                            cautions.add(
                                    Remark.caution("backupjob.schedule.replaced", old.words())));
            var all = journal.schedules().stream().map(SavedSchedule::setup).toList();
            if (all.size() > 1) {
                cautions.add(
                        Remark.neutral(
                                "backupjob.schedule.several",
                                all.size(),
                                BackupJournal.lines(all)));
            }
            cautions.add(scheduler.limits());
            return new ScheduleInstructions(
                    List.copyOf(files.keySet()),
                    scheduler.enable(),
                    scheduler.trial(),
                    scheduler.disable(),
                    cautions);
        } catch (IOException e) {
            throw journal.file().failed(e);
        }
    }

    /// Forgets a schedule of this cluster, or else of the one that the connection used to lead to.
    /// Returns the commands that disable it.
    ///
    /// @param name may be empty if there is only one
    public List<String> unschedule(Optional<String> name) {
        var own = journal();
        var journal = own.predecessor().orElse(own);
        var setup = journal.select(name);
        journal.remove(setup.name());
        return scheduler(journal, setup.name()).disable();
    }

    /// Returns the system's job for a schedule that has been saved.
    public SystemJob systemJob(String name) {
        return new SystemJob(scheduler(journal(), name));
    }

    static SystemScheduler scheduler(BackupJournal journal, String name) {
        return SystemScheduler.of(
                ClientEnvironment.real().system(),
                name.equals(BackupSetup.DEFAULT) ? journal.id() : journal.id() + "-" + name,
                journal.file().directory());
    }
}
