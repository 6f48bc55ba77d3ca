package dev.pileus.model.backup.restic;

import dev.pileus.api.Json;
import dev.pileus.base.VersionNumber;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// The commands of the installed restic for one repository. Methods block. Thread-safe.
record Restic(ResticLocation location, ResticAccess access) {
    private static final Logger LOG = LoggerFactory.getLogger(Restic.class);
    private static final Set<Path> RECENT_ENOUGH = ConcurrentHashMap.newKeySet();
    private static final Pattern SKIPPED = Pattern.compile("could not load snapshot|Ignoring \"");

    /// A snapshot that was skipped although it may be whole, as after a fault of the network.
    private static final Pattern UNREAD =
            Pattern.compile("(" + SKIPPED + ")(?!.*invalid data returned)");

    /// Before 0.19, restic reports success after this.
    private static final Pattern UNDELETED = Pattern.compile("unable to remove");

    /// Fits the command line of Windows.
    private static final int IDS_AT_ONCE = 300;

    /// Returns the program, once it is known to be usable.
    ///
    /// @throws StoreException if it is missing or too old, or if no password is set
    Path program() {
        var variables = access.variables();
        var path = variables.getOrDefault("PATH", variables.getOrDefault("Path", ""));
        var program =
                Pattern.compile(File.pathSeparator)
                        .splitAsStream(path)
                        .flatMap(folder ->
                                Stream.of(
                                        new File(folder, "restic"), new File(folder, "restic.exe")))
                        .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
                        .findFirst()
                        .orElseThrow(() -> new StoreException(Phrase.of("restic.missing")))
                        .toPath();
        if (!RECENT_ENOUGH.contains(program)) {
            var answer = version(program);
            if (VersionNumber.find(answer).filter(one -> one.isAtLeast(0, 14)).isEmpty()) {
                throw new StoreException(Phrase.of("restic.old", program.toString(), answer));
            }
            RECENT_ENOUGH.add(program);
        }
        // Without one, restic 0.14 would take the archive's first line for the password.
        if (!access.hasPassword()) {
            throw new StoreException(Phrase.of("restic.noPassword", location.toString()));
        }
        return program;
    }

    private String version(Path program) {
        // Has no variables, since even this command would run that for the password.
        var builder = new ProcessBuilder(program.toString(), "version");
        builder.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
        try (var process = start(builder).keepingResult()) {
            return process.finish();
        } catch (ResticFault.Failure e) {
            throw e.at(location);
        }
    }

    ProcessBuilder command(List<String> arguments) {
        var builder = new ProcessBuilder(program().toString());
        builder.command().addAll(arguments);
        builder.environment().clear();
        builder.environment().putAll(access.variables());
        return builder;
    }

    ResticProcess start(ProcessBuilder command) {
        LOG.debug("Running {} on {}", command.command(), location);
        try {
            return new ResticProcess(command);
        } catch (IOException e) {
            throw new ResticFault.Failure(ResticFault.OTHER, String.valueOf(e.getMessage()))
                    .at(location);
        }
    }

    /// Lists the snapshots of Pileus. Takes no lock, so that it also works beside a prune and on a
    /// read-only disk.
    ResticListing snapshots() throws ResticFault.Failure {
        var list = command(List.of("snapshots", "--json", "--no-lock", "--tag", Snapshot.TAG));
        try (var process = start(list).keepingResult()) {
            var found = Json.mapper().readTree(process.finish());
            if (!found.isArray() && !found.isNull()) {
                throw process.failure();
            }
            return new ResticListing(
                    found.valueStream().flatMap(one -> Snapshot.read(one).stream()).toList(),
                    !process.hasWarned(SKIPPED),
                    process.hasWarned(UNREAD) ? process.failure().at(location).words() : null);
        } catch (JacksonException e) {
            throw new ResticFault.Failure(ResticFault.OTHER, e.getOriginalMessage());
        }
    }

    /// Runs a command that takes a lock, and returns the last line of its output.
    String run(ProcessBuilder command) {
        for (boolean first = true; ; first = false) {
            var process = start(command).keepingResult();
            try (process) {
                var result = process.finish();
                if (process.hasWarned(UNDELETED)) {
                    throw process.failure();
                }
                return result;
            } catch (ResticFault.Failure e) {
                if (e.fault != ResticFault.LOCKED || !first) {
                    throw e.at(location);
                }
            } finally {
                if (process.wasKilled()) {
                    unlock();
                }
            }
            unlock();
        }
    }

    /// Removes the locks that restic finds stale, and never a live one. Ignores failures, and works
    /// on an interrupted thread.
    void unlock() {
        boolean interrupted = Thread.interrupted();
        try (var process = start(command(List.of("unlock"))).keepingResult()) {
            process.finish();
        } catch (ResticFault.Failure | StoreException e) {
            LOG.info("Cannot remove stale locks of {}: {}", location, e.getMessage());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Forgets snapshots by their IDs. Only a listing proves that they are gone.
    void forget(List<Snapshot> snapshots) {
        for (int from = 0; from < snapshots.size(); from += IDS_AT_ONCE) {
            var ids = snapshots.stream().skip(from).limit(IDS_AT_ONCE).map(Snapshot::id);
            run(command(Stream.concat(Stream.of("forget"), ids).toList()));
        }
    }
}
