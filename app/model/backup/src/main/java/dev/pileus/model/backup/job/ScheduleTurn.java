package dev.pileus.model.backup.job;

import dev.pileus.base.Retry;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Makes the scheduled runs of one cluster, and those of one folder, run one after the other. The
/// system releases the locks when a process ends. All take the cluster's first, so none deadlock.
public final class ScheduleTurn implements AutoCloseable {
    private final List<WriterLock> locks;

    private ScheduleTurn(List<WriterLock> locks) {
        this.locks = locks;
    }

    /// Blocks until it is a schedule's turn, and no run by hand writes to its folder.
    ///
    /// @param waiting called once if it is not at once
    /// @throws FailedException if that takes longer than `patience`
    public static ScheduleTurn await(
            BackupJournal journal, BackupSetup setup, Duration patience, Runnable waiting) {
        var files = new ArrayList<>(List.of(journal.file().directory().resolve("turn.lock")));
        var store = journal.journals().store(setup.folder());
        boolean mounted = setup.isMarked();
        if (mounted) {
            files.add(store.workspace().resolve(".pileus.turn"));
        }
        var locks = files.stream().map(WriterLock::new).toList();
        var turn = new ScheduleTurn(locks);
        BooleanSupplier taken =
                () ->
                        locks.stream().allMatch(ScheduleTurn::acquire)
                                && !(mounted && store.isLocked());
        if (!taken.getAsBoolean()) {
            waiting.run();
            if (!Retry.every(Duration.ofSeconds(1)).within(patience).until(taken)) {
                turn.close();
                throw new FailedException(Phrase.of("backupjob.turn.missed", patience));
            }
        }
        return turn;
    }

    /// Goes on without a lock that is unavailable, as on a read-only disk.
    private static boolean acquire(WriterLock lock) {
        try {
            return lock.acquire();
        } catch (IOException unavailable) {
            return true;
        }
    }

    @Override
    public void close() {
        locks.forEach(WriterLock::close);
    }
}
