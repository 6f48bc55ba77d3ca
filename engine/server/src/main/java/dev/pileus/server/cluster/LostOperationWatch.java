package dev.pileus.server.cluster;

import dev.pileus.base.Retry;
import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.operations.LostOperations;
import dev.pileus.server.peers.CoalescingTask;
import java.time.Duration;
import java.util.Set;

/// Runs the check of [LostOperations] when the operations table changes, and every 2 seconds while
/// other members have operations, since a member going offline does not change that table.
public final class LostOperationWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /// The least time between two checks, each of which reads the whole table; shorter than a
    /// member's restart, which deletes its rows.
    private static final Duration SPACING = Duration.ofMillis(250);

    private final LostOperations operations;
    private final CoalescingTask task;
    private final ChangeSubscription table;

    private LostOperationWatch(Database database, LostOperations operations) {
        this.operations = operations;
        this.task = CoalescingTask.start("last-words", this::publishLost);
        this.table = database.watch(TableListener.of(Set.of("operations"), task::ask));
    }

    /// Starts the watch. Closing it also closes the given [LostOperations].
    public static LostOperationWatch start(Database database, LostOperations operations) {
        var words = new LostOperationWatch(database, operations);
        words.task.ask();
        return words;
    }

    private void publishLost() {
        try {
            if (operations.publishLost()) {
                task.askAfter(PAUSE);
            }
        } catch (DatabaseException e) {
            task.askAfter(PAUSE);
        }
        Retry.pause(SPACING);
    }

    @Override
    public void close() {
        table.close();
        task.close();
        operations.close();
    }
}
