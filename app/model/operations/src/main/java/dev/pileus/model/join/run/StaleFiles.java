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
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.data.InstanceFile;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Replaces the `backup.yaml` of instances at which the scan of an old pool gives up, since one
/// such file keeps all instances from coming back. Methods block.
///
/// @param server the joining server, reached by its socket
record StaleFiles(JoinRun run, ClusterConnection server) {
    private static final String WRITE =
            PackagedText.read(StaleFiles.class, "write-instance-file.sh");
    private static final String REMOVE =
            PackagedText.read(StaleFiles.class, "remove-instance-files.sh");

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
                            Topic.of("pool", pool)
                                    .obstacle("staleFile", pool, stale.title(), failure.reason())
                                    .remark()
                                    .sentences());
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

    /// Returns false if the cluster does not tell the instance's records.
    private boolean write(String pool, InstanceKey key) {
        var content =
                run.intent()
                        .records()
                        .instance(key, pool)
                        .flatMap(item ->
                                InstanceFile.compose(
                                        run.sources().connection().api(),
                                        run.cluster(),
                                        run.name(),
                                        item));
        if (content.isEmpty()) {
            return false;
        }
        var own = server.api().storagePools().getAt("", pool);
        var kind =
                run.cluster().instance(key).orElseThrow().isVirtualMachine()
                        ? "virtual-machines/"
                        : "containers/";
        var prefix = key.project().equals(Project.DEFAULT) ? "" : key.project() + "_";
        onHost(
                        WRITE,
                        pool,
                        own.driver(),
                        PoolSources.source(own.config()),
                        kind + prefix + key.name(),
                        content.get())
                .ifPresent(reason -> {
                    throw new FailedException(
                            Phrase.of("joining.run.notMended", key.title(), reason));
                });
        return true;
    }

    /// Removes the files that stand in for those in a pool's volumes, once the cluster has the
    /// records. A later recovery would take them for current. Returns why that has failed.
    Optional<Phrase> removeStandIns(String pool) {
        return onHost(REMOVE, pool, InstanceFile.FIRST_LINE);
    }

    /// Runs a script with the state directory and the other arguments; returns why it has failed.
    private Optional<Phrase> onHost(String script, String... arguments) {
        var shell = HostShell.ofServer(run.sources().hostSettings(), server, run.name());
        var directory = shell.view(List.of(), List.of()).directory();
        if (directory.isEmpty()) {
            return shell.failure().or(() -> Optional.of(Phrase.of("diagnosis.host.noAccess")));
        }
        var all = Stream.concat(directory.stream(), Stream.of(arguments)).toList();
        return shell.run(script, all) instanceof HostReply.Failure failure
                ? Optional.of(failure.summary())
                : Optional.empty();
    }
}
