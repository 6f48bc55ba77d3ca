package dev.pileus.model.internal.join.run;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.join.data.DataReturn;
import dev.pileus.model.internal.join.server.OwnKeys;
import dev.pileus.model.internal.join.server.ServerSurvey;
import dev.pileus.model.internal.server.InternalCapabilities;
import dev.pileus.model.internal.steps.StepContext;
import dev.pileus.model.join.JoinPlacement;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes back what a failed join has made, on both sides. The components are the names that the
/// server had just before it.
///
/// @param settings the keys of the server's configuration
record JoinCleanup(
        JoinRun run,
        Set<String> pools,
        Set<String> networks,
        Set<String> projects,
        Set<String> settings) {
    private static final Logger LOG = LoggerFactory.getLogger(JoinCleanup.class);

    static JoinCleanup before(JoinRun run, ServerApi server) {
        return new JoinCleanup(
                run,
                server.storagePools().list().stream()
                        .map(StoragePool::name)
                        .collect(Collectors.toSet()),
                managedNetworks(server),
                server.projects().list().stream().map(Project::name).collect(Collectors.toSet()),
                server.server().get().config().keySet());
    }

    /// Cleans up, and returns the sentences that tell what is left.
    List<Phrase> afterFailure(StepContext there) {
        try {
            if (run.listed().isPresent()) {
                return List.of(Phrase.of("joining.cleanup.listed", run.name()));
            }
            boolean standalone =
                    run.intent().target().server().isStandalone(there.server().server().get());
            var unstarted =
                    standalone && run.intent().hasOwnDatabase()
                            ? startAgain(there)
                            : List.<Phrase>of();
            inCluster();
            if (!standalone) {
                return List.of(
                        Phrase.of("joining.check.halfJoined", run.name()),
                        Phrase.of("joining.check.halfJoined.advice"));
            }
            var told = new ArrayList<>(List.of(Phrase.of("joining.cleanup.done")));
            told.addAll(onServer(there.server()));
            told.addAll(unstarted);
            // The journal lets the next attempt start them.
            if (run.intent().hasOwnDatabase() && unstarted.isEmpty()) {
                run.journal().close();
            }
            return told;
        } catch (ClientException | FailedException failure) {
            return List.of(Phrase.of("joining.cleanup.failed", FailedException.wordsOf(failure)));
        }
    }

    /// Starts what ran, and returns a sentence for each instance that does not start.
    private List<Phrase> startAgain(StepContext there) {
        var failures = new ArrayList<Phrase>();
        for (var data : run.intent().data().stream().filter(DataReturn::starts).toList()) {
            try {
                there.run(new InstanceReturn.Start(data.item().key()));
            } catch (ClientException | FailedException failure) {
                failures.add(
                        Phrase.of(
                                "joining.cleanup.notStarted",
                                data.item().title(),
                                FailedException.wordsOf(failure)));
            }
        }
        return failures;
    }

    /// Revokes the token, and deletes the server's certificate and its unlisted member record. Does
    /// nothing once a member has the name.
    void inCluster() {
        var cluster = run.sources().connection().api();
        if (run.listed().isPresent()) {
            return;
        }
        cluster.joinTokens().revoke(run.name());
        var certificate = run.intent().target().server().certificate();
        if (JoinPlacement.certificates(cluster.certificates().list(), run.name())
                .anyMatch(trusted -> trusted.fingerprint().equals(certificate))) {
            cluster.certificates().delete(certificate);
        }
        if (new InternalCapabilities(run.cluster().server()).hidesPendingMembers()
                && run.listed().isEmpty()) {
            try {
                cluster.members().removePending(run.name());
            } catch (ClientException none) {
                LOG.debug("No pending member was removed: {}", none.getMessage());
            }
        }
    }

    private List<Phrase> onServer(ServerApi server) {
        var definitions = run.cluster().definitions();
        var kept = new ArrayList<Phrase>();
        for (var network : managedNetworks(server)) {
            if (!networks.contains(network)
                    && definitions.network(Project.DEFAULT, network).isPresent()) {
                server.networks().delete(Project.DEFAULT, network);
            }
        }
        for (var project : server.projects().list()) {
            if (!projects.contains(project.name())
                    && definitions.project(project.name()).isPresent()) {
                server.projects().delete(project.name());
            }
        }
        for (var pool : server.storagePools().list()) {
            if (pools.contains(pool.name()) || definitions.pool(pool.name()).isEmpty()) {
                continue;
            }
            if (run.cluster().capabilities().isShared(pool)) {
                kept.add(Phrase.of("joining.cleanup.shared", pool.name()));
            } else if (wasEmpty(pool, run.intent().keys())) {
                server.storagePools().delete(pool.name());
            } else {
                kept.add(Phrase.of("joining.cleanup.kept", pool.name()));
            }
        }
        unsetAdded(server);
        // Incus shows the settings that it has copied from the cluster only after a first change.
        unsetAdded(server);
        return kept;
    }

    private void unsetAdded(ServerApi server) {
        var added = new HashMap<>(server.server().get().config());
        added.keySet().removeAll(settings);
        // A standalone server drops the connection at a change of these, which have no effect on
        // it.
        added.keySet()
                .removeIf(key ->
                        key.startsWith("cluster.") && !key.equals(ServerSurvey.CLUSTER_ADDRESS));
        added.replaceAll((_, _) -> "");
        server.server().set(added);
    }

    /// Returns whether deleting a pool that the join has created can delete nothing else. Servers
    /// create a `dir` pool only in an empty folder. The deletion of other pools would also take the
    /// user's zpool, volume group or subvolume.
    static boolean wasEmpty(StoragePool pool, OwnKeys keys) {
        boolean onLoopFile =
                keys.of(OwnKeys.Owner.POOL, pool.name()).getOrDefault(OwnKeys.SOURCE, "").isEmpty();
        return pool.status().equals(StoragePool.CREATED)
                && (pool.driver().equals("dir")
                        || (onLoopFile && pool.driver().matches("btrfs|lvm|zfs")));
    }

    private static Set<String> managedNetworks(ServerApi server) {
        return server.networks().list(Project.DEFAULT).stream()
                .filter(Network::managed)
                .map(Network::name)
                .collect(Collectors.toSet());
    }
}
