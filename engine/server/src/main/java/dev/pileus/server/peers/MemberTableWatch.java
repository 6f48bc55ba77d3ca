package dev.pileus.server.peers;

import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Notifies the tasks that follow the members' table, such as the leader's round. A change of a
/// name, address, state, version, role or failure domain is reported at once. Other edits are
/// reported together after a delay, because each report makes the leader call every member.
final class MemberTableWatch implements AutoCloseable {
    private static final Set<String> COSMETIC = Set.of("description", "revision");

    private final Database database;
    private final Duration delay;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final CoalescingTask report;
    private final CoalescingTask compare;
    private final ChangeSubscription tables;

    /// The values last read from the members' tables, to compare the next read with; empty if the
    /// last read failed. Used only by the thread of [#compare].
    private Optional<List<@Nullable Object>> last = Optional.empty();

    /// Starts watching the tables `nodes` and `nodes_roles`.
    ///
    /// @param delay how long to wait before reporting a cosmetic edit, such as a new description.
    ///   It is still reported, since a listener may have read an intermediate state that this class
    ///   has missed
    MemberTableWatch(Database database, Duration delay) {
        this.database = database;
        this.delay = delay;
        this.report = CoalescingTask.start("member-report", () -> listeners.forEach(Runnable::run));
        this.compare = CoalescingTask.start("member-changes", this::compare);
        this.tables =
                database.watch(TableListener.of(Set.of("nodes", "nodes_roles"), compare::ask));
    }

    /// Registers a listener, which must not block.
    ChangeSubscription watch(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void compare() {
        var before = last;
        try {
            last = Optional.of(database.readStale(MemberTableWatch::essentials));
        } catch (DatabaseException e) {
            last = Optional.empty();
        }
        if (last.isPresent() && last.equals(before)) {
            report.askAfter(delay);
        } else {
            report.ask();
        }
    }

    /// Returns the values of the tables `nodes` and `nodes_roles` without the columns `description`
    /// and `revision`. Selects `*` from `nodes`, so that it works with every schema version.
    static List<@Nullable Object> essentials(Reader reader) {
        var values = new ArrayList<@Nullable Object>();
        var nodes = reader.select("SELECT * FROM nodes ORDER BY id");
        for (var row : nodes.values()) {
            for (var i = 0; i < row.size(); i++) {
                if (!COSMETIC.contains(nodes.columns().get(i))) {
                    values.add(row.get(i));
                }
            }
        }
        values.addAll(
                reader.select("SELECT node_id, role FROM nodes_roles ORDER BY node_id, role")
                        .values());
        return values;
    }

    @Override
    public void close() {
        tables.close();
        compare.close();
        report.close();
    }
}
