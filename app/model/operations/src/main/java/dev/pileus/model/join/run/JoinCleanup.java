package dev.pileus.model.join.run;

import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.ServerSurvey;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes back, on both sides, what the journal says that a failed join has made. Through a member,
/// the same requests would delete the cluster's own objects. The [ServerClaim] keeps other consoles
/// from joining the server meanwhile, and a check before each request notices any other client.
record JoinCleanup(JoinRun run, ServerApi server) {
    private static final Logger LOG = LoggerFactory.getLogger(JoinCleanup.class);

    /// Cleans up, and returns the sentences that tell what is left.
    List<Phrase> afterFailure(StepContext there) {
        try {
            requireNoJoin();
            boolean standalone = isStandalone();
            if (run.listed().isPresent()) {
                return List.of(Phrase.of("joining.cleanup.listed", run.name()));
            }
            if (!standalone) {
                inCluster();
                return List.of(
                        Phrase.of("joining.check.halfJoined", run.name()),
                        Phrase.of("joining.check.halfJoined.advice"));
            }
            var unstarted = run.intent().hasOwnDatabase() ? startAgain(there) : List.<Phrase>of();
            var told = new ArrayList<Phrase>();
            var additions = run.journal().read().map(JoinJournal.Entry::additions);
            if (additions.isPresent()) {
                inCluster();
                told.add(
                        Phrase.of(
                                isTrusted() ? "joining.cleanup.trusted" : "joining.cleanup.done"));
                told.addAll(onServer(additions.get()));
            }
            told.addAll(unstarted);
            // The journal lets the next attempt start them.
            if (run.intent().hasOwnDatabase() && unstarted.isEmpty()) {
                requireStandalone();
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
            requireStandalone();
            try {
                new InstanceReturn.Start(data.item().key()).run(there);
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
        requireNoJoin();
        if (run.listed().isPresent()) {
            return;
        }
        cluster.joinTokens().revoke(run.name());
        if (isTrusted()) {
            distrust(cluster);
        }
        if (Capabilities.of(run.cluster().server()).cluster().hidesPendingMembers()
                && run.listed().isEmpty()) {
            try {
                cluster.members().removePending(run.name());
            } catch (ClientException none) {
                LOG.debug("No pending member was removed: {}", none.getMessage());
            }
        }
    }

    private boolean isTrusted() {
        return JoinPlacement.certificates(
                        run.sources().connection().api().certificates().list(), run.name())
                .anyMatch(trusted ->
                        trusted.fingerprint().equals(run.intent().target().server().certificate()));
    }

    /// LXD refuses this from 6.4 on. The next attempt then joins with the certificate that is
    /// there.
    private void distrust(ServerApi cluster) {
        try {
            cluster.certificates().delete(run.intent().target().server().certificate());
        } catch (ClientException refusal) {
            if (!refusal.isBadRequest()) {
                throw refusal;
            }
        }
    }

    private List<Phrase> onServer(JoinAdditions additions) {
        for (var network : JoinAdditions.managedNetworks(server)) {
            if (additions.networks().contains(network.name())) {
                requireStandalone();
                server.networks().delete(Project.DEFAULT, network.name());
            }
        }
        for (var project : server.projects().list()) {
            if (additions.projects().contains(project.name())) {
                requireStandalone();
                server.projects().delete(project.name());
            }
        }
        var kept = new ArrayList<Phrase>();
        for (var pool : server.storagePools().list()) {
            if (!additions.pools().contains(pool.name())) {
                continue;
            }
            if (run.cluster().capabilities().storage().isShared(pool)) {
                kept.add(Phrase.of("joining.cleanup.shared", pool.name()));
            } else if (wasEmpty(pool, run.intent().keys())) {
                requireStandalone();
                server.storagePools().delete(pool.name());
            } else {
                kept.add(Phrase.of("joining.cleanup.kept", pool.name()));
            }
        }
        unset(additions.settings());
        // Incus shows the settings that it has copied from the cluster only after a first change.
        unset(additions.settings());
        return kept;
    }

    private void unset(Set<String> settings) {
        var added = new HashMap<>(server.server().get().config());
        added.keySet().retainAll(settings);
        // A standalone server drops the connection at a change of these, which have no effect on
        // it.
        added.keySet()
                .removeIf(key ->
                        key.startsWith("cluster.") && !key.equals(ServerSurvey.CLUSTER_ADDRESS));
        added.replaceAll((_, _) -> "");
        requireStandalone();
        server.server().set(added);
    }

    /// Reads the operations first, so that a join which ends between the two readings is seen.
    private void requireStandalone() {
        if (JoinRun.isJoining(server) || !isStandalone()) {
            throw overtaken();
        }
    }

    /// Passes if the operations cannot be listed, as on a server whose join has broken off.
    private void requireNoJoin() {
        if (Reads.attempt(() -> JoinRun.isJoining(server)).orElse(false)) {
            throw overtaken();
        }
    }

    private boolean isStandalone() {
        return run.intent().target().server().isStandalone(server.server().get());
    }

    private static FailedException overtaken() {
        return new FailedException(Phrase.of("joining.run.overtaken"));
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
}
