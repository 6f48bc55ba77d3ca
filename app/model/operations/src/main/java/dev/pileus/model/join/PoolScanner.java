package dev.pileus.model.join;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostShell;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.server.RecoveryScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Scans the pools of a joining server for one review, and leaves its host as it was. Not
/// thread-safe.
final class PoolScanner {
    private final ServerApi server;
    private final HostShell shell;
    private final HostView before;
    private final Optional<MemberRecords> former;
    private final Predicate<DataItem> isMendable;
    private final List<JoinCheck> checks = new ArrayList<>();

    /// Prepares the scans.
    ///
    /// @param isMendable tells whether the run can replace an instance's `backup.yaml`
    PoolScanner(
            ServerApi server,
            HostShell shell,
            HostView before,
            Optional<MemberRecords> former,
            Predicate<DataItem> isMendable) {
        this.server = server;
        this.shell = shell;
        this.before = before;
        this.former = former;
        this.isMendable = isMendable;
    }

    /// Scans a pool, and removes the mount point that the server makes for one that it lacks.
    RecoveryScan scan(NewStoragePool pool) {
        try {
            return RecoveryScan.of(server, List.of(pool));
        } catch (ClientException failure) {
            return presumed(pool.name(), failure).orElseThrow(() -> failure);
        } finally {
            if (!pool.equals(RecoveryScan.known(pool.name()))) {
                shell.removeScanFolder(before, PoolSources.folder(pool.name()));
            }
        }
    }

    /// Returns what the scans have found about single instances.
    List<JoinCheck> checks() {
        return checks;
    }

    /// A scan gives up at the first stale file, so the records stand in for it. The run mends the
    /// files, and compares a whole scan with the plan before it removes the old member.
    private Optional<RecoveryScan> presumed(String pool, ClientException failure) {
        var stale =
                RecoveryScan.staleInstance(failure)
                        .flatMap(key -> former.flatMap(records -> records.instance(key, pool)))
                        .filter(isMendable);
        if (stale.isEmpty()) {
            return Optional.empty();
        }
        checks.add(Topic.of("pool", pool).warning("fileReplaced", pool, stale.get().title()));
        var recorded =
                former.orElseThrow().items().stream().filter(item -> item.pool().equals(pool));
        return Optional.of(new RecoveryScan(recorded.map(DataItem::asFound).toList(), List.of()));
    }
}
