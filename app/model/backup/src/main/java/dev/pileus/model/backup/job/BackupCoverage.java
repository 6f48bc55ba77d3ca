package dev.pileus.model.backup.job;

import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.DataIdentity;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import tools.jackson.core.JacksonException;

/// The recorded backups that are still on disk, judged by the sizes of their files and by what a
/// verification has found.
///
/// @param last the newest complete backup of the wanted scope
/// @param copies for each thing, the start of the newest backup that holds it
/// @param unanswered the folders that hang, whose backups do not count
/// @param readWhileRunning what was last copied so, in `last` or since
public record BackupCoverage(
        Optional<RecordedRun> last,
        Map<DataIdentity, Instant> copies,
        List<String> unanswered,
        List<DataIdentity> readWhileRunning) {
    static final BackupCoverage EMPTY =
            new BackupCoverage(Optional.empty(), Map.of(), List.of(), List.of());

    public BackupCoverage {
        copies = Map.copyOf(copies);
        unanswered = List.copyOf(unanswered);
        readWhileRunning = List.copyOf(readWhileRunning);
    }

    static BackupCoverage take(
            Function<String, BackupStore> stores,
            JournalFile file,
            List<RecordedRun> runs,
            Optional<BackupSetup> setup) {
        var live = new ArrayList<DataIdentity>();
        Optional<RecordedRun> last = Optional.empty();
        var copies = new HashMap<DataIdentity, Instant>();
        var unanswered = new ArrayList<String>();
        for (var run : runs) {
            if (run.backup().isEmpty() || unanswered.contains(run.folder())) {
                continue;
            }
            boolean candidate =
                    last.isEmpty()
                            && run.result() == RecordedRun.Result.COMPLETE
                            && setup.map(one -> servesFor(one, run))
                                    .orElse(run.scope().isEverything());
            try {
                var wanted =
                        file.holdings(run.number()).stream()
                                .filter(one -> candidate || !copies.containsKey(one.data()))
                                .toList();
                if ((candidate || !wanted.isEmpty())
                        && isIntact(stores.apply(run.folder()), run, wanted)) {
                    for (var one : wanted) {
                        boolean newest = copies.putIfAbsent(one.data(), run.startedAt()) == null;
                        if (newest && last.isEmpty() && one.readWhileRunning()) {
                            live.add(one.data());
                        }
                    }
                    last = candidate ? Optional.of(run) : last;
                }
            } catch (TimeoutException | InvalidPathException unusable) {
                unanswered.add(run.folder());
            } catch (IOException | JacksonException unlisted) {
                // A backup of unknown content does not count.
            }
        }
        return new BackupCoverage(last, copies, unanswered, live);
    }

    /// A run by hand makes up for a schedule, but not another schedule's run into another folder.
    private static boolean servesFor(BackupSetup setup, RecordedRun run) {
        return run.covers(setup.scope())
                && (!run.scheduled() || run.isOf(setup) || run.folder().equals(setup.folder()));
    }

    private static boolean isIntact(
            BackupStore store, RecordedRun run, List<JournalFile.Holding> wanted)
            throws TimeoutException {

        var checks = new ArrayList<Callable<Boolean>>();
        checks.add(() -> store.holds(run.backup()));
        wanted.forEach(one -> checks.add(() -> store.holds(run.backup(), one.file(), one.bytes())));
        return FolderProbe.SHARED.passes(run.folder(), checks);
    }
}
