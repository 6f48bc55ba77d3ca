package dev.pileus.server.cluster;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.members.ClusterChange;
import dev.pileus.domain.members.JoinService;
import dev.pileus.domain.members.JoinService.JoinRequest;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.server.cluster.JoinRoutes.JoinDocument;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.DatabaseOpener;
import dev.pileus.server.peers.HeartbeatDocument.HolderDocument;
import dev.pileus.trust.IdentityPem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs the joining server's side of a join; each step registers its undo action. The last
/// step, the confirmation, is a single write to the cluster's database and is the commit point.
final class JoinProcedure {
    private final ClusterPeers peers;
    private final MemberEndpoints endpoints;
    private final JoinService joins;
    private final List<MemberHooks> hooks;
    private final ClusterChange.Join join;
    private final JoinRequest request;
    private final UndoStack undo = new UndoStack();

    JoinProcedure(
            ClusterPeers peers,
            MemberEndpoints endpoints,
            JoinService joins,
            List<MemberHooks> hooks,
            ClusterChange.Join join,
            JoinRequest request) {
        this.peers = peers;
        this.endpoints = endpoints;
        this.joins = joins;
        this.hooks = hooks;
        this.join = join;
        this.request = request;
    }

    /// Joins the cluster, or undoes all steps on failure.
    void run() {
        try (var target = TargetCluster.of(join, peers.tls().own())) {
            try {
                target.trust();
                undo.by(target::giveUp);
                var place = target.reserve(request);
                configureEndpoints(place);
                enter(place);
                joins.confirm(place.id(), request.with(prepare()));
            } catch (RuntimeException e) {
                undo.run();
                throw e;
            }
        }
        peers.databases().folders().forgetOld();
        peers.here().changed();
        peers.changed();
    }

    /// Listens on the cluster address and presents the cluster certificate.
    private void configureEndpoints(JoinDocument place) {
        var https = endpoints.httpsAddress();
        var cluster = endpoints.clusterAddress();
        undo.by(() -> endpoints.restore(https, cluster));
        endpoints.listen(join.address());
        var before = peers.presented();
        undo.by(() -> {
            peers.identity().delete();
            endpoints.present(before);
            peers.tls().expect(before.fingerprint());
        });
        var identity = new IdentityPem(place.certificate(), place.key()).identity();
        peers.identity().save(identity);
        endpoints.present(identity);
        peers.tls().expect(identity.fingerprint());
    }

    /// Replaces the server's own database with the cluster's.
    private void enter(JoinDocument place) {
        var databases = peers.databases();
        var holders = place.database().stream().map(HolderDocument::holder).toList();
        undo.by(this::restoreStandaloneDatabase);
        peers.database()
                .change(() -> {
                    databases.folders().setAside();
                    peers.local().become(place.id(), holders);
                    peers.book().renew(holders);
                    return databases.join(place.id(), place.group());
                });
        // Reads the latest state, since the replica that answers may still lack the reservation.
        var known =
                peers.database()
                        .readLatest(reader ->
                                reader.select("SELECT name FROM nodes WHERE id = ?", place.id()));
        if (known.isEmpty()) {
            throw new DatabaseException("the cluster's database does not know this server");
        }
        peers.here().changed();
    }

    private List<MemberConfigKey> prepare() {
        var prepared = new ArrayList<MemberConfigKey>();
        for (var owner : hooks) {
            prepared.addAll(owner.prepare(request.memberConfig(), undo::by));
        }
        return prepared;
    }

    private void restoreStandaloneDatabase() {
        var databases = peers.databases();
        peers.database()
                .change(() -> {
                    databases.folders().bringBack();
                    peers.local().become(DatabaseOpener.FIRST, List.of());
                    peers.book().renew(List.of());
                    return databases.reopen();
                });
        peers.here().changed();
    }

    /// The undo actions to run on failure, in reverse order.
    static final class UndoStack {
        private static final Logger LOG = LoggerFactory.getLogger(UndoStack.class);

        private final Deque<Runnable> steps = new ArrayDeque<>();

        /// Registers an undo action.
        void by(Runnable step) {
            steps.push(step);
        }

        /// Runs all undo actions; one that fails is logged and does not stop the others.
        void run() {
            while (!steps.isEmpty()) {
                try {
                    steps.pop().run();
                } catch (RuntimeException e) {
                    LOG.warn("Cannot take back a step of a failed change: {}", e.getMessage());
                }
            }
        }
    }
}
