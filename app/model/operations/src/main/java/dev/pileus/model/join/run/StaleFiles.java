package dev.pileus.model.join.run;

import dev.pileus.api.Project;
import dev.pileus.base.PackagedText;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.HostShell;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.data.InstanceFile;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;

/// Replaces the `backup.yaml` of instances at which the scan of an old pool gives up, since one
/// such file keeps all instances from coming back. Methods block.
///
/// @param server the joining server, reached by its socket
record StaleFiles(JoinRun run, ClusterConnection server) {
    private static final String WRITE =
            PackagedText.read(StaleFiles.class, "write-instance-file.sh");

    /// The exit status of that script at another instance of the same name.
    private static final int NAMESAKE = 3;

    /// Scans a pool that the server knows, and mends one file after the other until that succeeds.
    ///
    /// @throws FailedException if a file cannot be mended, or the pool lacks something of the plan
    void mend(String pool) {
        var mended = new HashSet<InstanceKey>();
        while (true) {
            try {
                var scan = RecoveryScan.of(server.api(), List.of(RecoveryScan.known(pool)));
                if (!mended.isEmpty()) {
                    requireWhole(pool, scan);
                }
                return;
            } catch (ClientException failure) {
                var stale = RecoveryScan.staleInstance(failure).orElseThrow(() -> failure);
                if (!mended.add(stale) || !write(pool, stale)) {
                    throw new FailedException(
                            Phrase.of(
                                    "joining.run.stillStale",
                                    stale.title(),
                                    failure.reason(),
                                    Phrase.of("joining.leaveOut", stale.title())));
                }
            }
        }
    }

    /// The plan has taken the content of such a pool from the records.
    private void requireWhole(String pool, RecoveryScan scan) {
        var found = scan.volumes().stream().map(DataItem::of).map(DataItem::id).toList();
        if (run.intent().from(Origin.DISK).stream()
                .anyMatch(item -> item.pool().equals(pool) && !found.contains(item.id()))) {
            throw new FailedException(Phrase.of("joining.run.changed"));
        }
    }

    /// Returns false if the cluster does not tell the instance's records, or there is no way to its
    /// file.
    private boolean write(String pool, InstanceKey key) {
        var item = run.intent().records().instance(key, pool);
        var content =
                item.flatMap(found ->
                        InstanceFile.compose(
                                run.sources().connection().api(),
                                run.cluster(),
                                run.name(),
                                found));
        if (content.isEmpty()) {
            return false;
        }
        var own = server.api().storagePools().getAt("", pool);
        var kind =
                run.cluster().instance(key).orElseThrow().isVirtualMachine()
                        ? "virtual-machines/"
                        : "containers/";
        var prefix = key.project().equals(Project.DEFAULT) ? "" : key.project() + "_";
        var arguments =
                List.of(
                        own.driver(),
                        own.config()
                                .getOrDefault("zfs.pool_name", PoolSources.source(own.config())),
                        kind + prefix + key.name(),
                        key.name(),
                        item.orElseThrow().uuid(),
                        content.get());
        return switch (HostShell.ofServer(run.sources().hostSettings(), server, run.name())
                .run(WRITE, arguments)) {
            case HostReply.Succeeded _ -> true;
            case HostReply.Exited exited when exited.exitCode() == NAMESAKE ->
                    throw new FailedException(
                            Phrase.of(
                                    "joining.run.otherInstance",
                                    key.title(),
                                    Phrase.of("joining.run.otherInstance.beforeJoin")));
            case HostReply.Failure failure ->
                    throw new FailedException(
                            Phrase.of(
                                    "joining.run.stillStale",
                                    key.title(),
                                    failure.summary(),
                                    Phrase.of("joining.leaveOut", key.title())));
        };
    }
}
