package dev.pileus.server;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.database.sqlite.SqliteFile.SqliteLibrary;
import dev.pileus.domain.Schema;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.domain.certificates.Admission;
import dev.pileus.domain.certificates.TrustStore;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.server.BaseWiring.Sources;
import dev.pileus.server.cluster.GatedRoutes;
import dev.pileus.server.cluster.UpgradeGate;
import dev.pileus.server.http.Authentication;
import dev.pileus.server.http.ConnectionPeer;
import dev.pileus.server.http.HttpServer;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.RouteTable.Route;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.UnixListener;
import dev.pileus.server.http.routes.AllVolumesRoutes;
import dev.pileus.server.http.routes.CertificateRoutes;
import dev.pileus.server.http.routes.EventRoutes;
import dev.pileus.server.http.routes.InternalRoutes;
import dev.pileus.server.http.routes.MetadataRoutes;
import dev.pileus.server.http.routes.ServerRoutes;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.EventMesh;
import dev.pileus.server.peers.NewestState;
import dev.pileus.server.peers.PeerClient;
import dev.pileus.server.peers.PeerRoutes;
import dev.pileus.server.sql.SqlRoutes;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running member; creates and starts all its components. Closing it stops them in reverse order,
/// and leaves the instances running.
public final class Daemon implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);

    private final StateDirectory directory;
    private RouteTable table = RouteTable.of(List.of());
    private final ShutdownRequest shutdown = new ShutdownRequest();
    private final StopSequence stopping = new StopSequence(shutdown, this::endInstances);
    private Runnable endInstances = () -> {};

    /// The started components, the newest first, which is the order in which they are closed.
    private final Deque<AutoCloseable> running = new ConcurrentLinkedDeque<>();

    private Daemon(StateDirectory directory) {
        this.directory = directory;
        running.push(directory);
    }

    /// Starts a member; when this returns, its socket answers.
    ///
    /// @throws IOException if the directory, a file in it or the socket cannot be used
    public static Daemon start(DaemonOptions options) throws IOException {
        var daemon = new Daemon(StateDirectory.open(options.stateDir()));
        try {
            daemon.run(options);
            return daemon;
        } catch (IOException | RuntimeException e) {
            daemon.close();
            throw e;
        }
    }

    /// Blocks until a shutdown is requested.
    public void awaitShutdown() throws InterruptedException {
        shutdown.awaitRequest();
    }

    /// Requests a shutdown, which releases [#awaitShutdown].
    void shutDown() {
        try {
            shutdown.request(false);
        } catch (ApiException tooLate) {
            LOG.warn("{}", tooLate.text());
        }
    }

    /// Performs the steps of a requested shutdown that precede closing the daemon: evacuates this
    /// member if so configured, waits for running operations, and stops the remaining instances.
    void leaveHost() {
        stopping.run();
    }

    /// Waits for running operations and closes the daemon. If a shutdown by [#leaveHost] is in
    /// progress, waits for it first.
    void stop() {
        try {
            stopping.run();
        } finally {
            close();
        }
    }

    /// Stops this member's instances, which otherwise outlive the daemon. They are restarted when
    /// the daemon next starts.
    void endInstances() {
        endInstances.run();
    }

    public Path socket() {
        return directory.socket();
    }

    /// Returns all routes that the daemon serves.
    List<Route> routes() {
        return table.routes();
    }

    private void run(DaemonOptions options) throws IOException {
        var lxcVersion =
                CompletableFuture.supplyAsync(HostFacts::lxcVersion, Thread::startVirtualThread);
        var scratch = directory.scratch();
        SqliteLibrary.unpack(scratch);
        var sources = Sources.ofThisHost();
        var local = started(openLocal());
        var facts = HostFacts.read(lxcVersion.join());
        var identity =
                ServerKey.in(
                        directory.path(),
                        facts.hostName(),
                        new ServerCertificates(sources.time(), sources.random()));

        var clusterPeers =
                started(
                        ClusterPeers.open(
                                directory.path(),
                                directory.databases(),
                                local,
                                identity,
                                sources.random()));
        var base =
                new BaseWiring(
                        clusterPeers.database(),
                        local,
                        clusterPeers.here(),
                        sources,
                        facts,
                        clusterPeers.presented(),
                        scratch);
        var peers = new PeerClient(clusterPeers, base.liveness, base.cluster);
        var definitions = new DefinitionWiring(base, directory.path(), peers);
        var host = new ContainerWiring(base, directory.path(), definitions.pools());
        var storage =
                new ImageAndVolumeWiring(
                        base, directory.path(), definitions.pools(), host.freezer, peers);
        var clusterWiring = new ClusterWiring(base, clusterPeers, peers, definitions, storage);
        var instances =
                started(
                        new InstanceWiring(
                                base,
                                directory.path(),
                                definitions,
                                host,
                                clusterWiring.members(),
                                peers,
                                storage));
        var moves = new MoveWiring(base, definitions, instances, peers);
        var backups = new BackupWiring(base, directory.path(), instances, storage, moves.moves());
        started(base.operations);
        started(EventAppender.attach(base.events));
        var mesh = started(clusterWiring.follow());
        started(clusterWiring.watchOperations());
        var trust =
                new TrustStore(
                        base.global,
                        sources.time(),
                        new AuthorityFiles(directory.path(), base.clusterSettings));
        var gate = started(UpgradeGate.start(clusterPeers, sources.time()));
        table =
                RouteTable.of(
                        routes(
                                base,
                                gate,
                                definitions,
                                storage,
                                clusterWiring,
                                instances,
                                moves,
                                backups,
                                mesh,
                                trust));
        gate.whenOpen(definitions.networkHost()::start);
        started(base.http)
                .serve(
                        GatedRoutes.of(table, gate),
                        new Authenticator(trust),
                        new NewestState(base.global));
        started(ListenerStart.begin(base.memberSettings, base.listeners));
        UnixListener.open(base.http, directory.socket(), options.group());
        gate.migrateIfStandalone();

        started(clusterWiring.start(gate, moves.chores()));
        // Defers the services that read tables other than the membership tables until the database
        // has this release's schema.
        gate.whenOpen(() -> started(instances.start(moves, storage)));
        gate.whenOpen(() -> started(backups.start()));
        endInstances =
                () -> {
                    gate.close(); // so that nothing starts them again
                    instances.end();
                    definitions.pools().deactivate();
                };
        gate.whenOpen(() -> stopping.prepareWith(moves.shutdown()));
        LOG.info("Serves {}", directory.socket());
    }

    private List<Routes> routes(
            BaseWiring base,
            UpgradeGate gate,
            DefinitionWiring definitions,
            ImageAndVolumeWiring storage,
            ClusterWiring clusterWiring,
            InstanceWiring instances,
            MoveWiring moves,
            BackupWiring backups,
            EventMesh mesh,
            TrustStore trust) {
        var forwarder = clusterWiring.forwarder();
        var forwarding = new TargetForwarding(base.here, forwarder);
        var admission =
                new Admission(
                        base.certificates,
                        clusterWiring.joinTokens(),
                        base.clusterSettings,
                        base.sources.time());
        var handlers = new MessageHandlers();
        var routes = new ArrayList<Routes>();
        routes.add(
                new ServerRoutes(
                        base.facts,
                        base.here,
                        base.network,
                        base.config,
                        mesh::mode,
                        definitions.resources(),
                        definitions.pools(),
                        forwarding));
        routes.add(new MetadataRoutes());
        routes.add(new CertificateRoutes(base.certificates, admission));
        routes.add(new EventRoutes(base.events, trust::isStill));
        // A spare that cannot reach the database has no networks to wait for.
        routes.add(
                new InternalRoutes(
                        shutdown, () -> !gate.isOpen() || definitions.networkHost().hasStarted()));
        routes.add(new SqlRoutes(base.global, base.local));
        var purge = definitions.purge(instances.instances, storage);
        purge.answer(handlers);
        routes.addAll(definitions.routes(forwarding, purge));
        routes.add(new MetricsWiring(base, definitions, instances).routes(trust, forwarding));
        var uploads = backups.uploads(forwarding);
        routes.add(backups.routes(forwarder));
        var copies = CopyWiring.requests(base, instances, storage, moves.moves(), forwarder);
        routes.addAll(storage.routes(forwarding, forwarder, instances, uploads, copies));
        routes.add(new AllVolumesRoutes(definitions.pools(), storage.volumes));
        routes.addAll(
                instances.routes(
                        forwarder,
                        moves.moves(),
                        moves.shared.offlineMoves,
                        backups.backups,
                        uploads,
                        copies));
        routes.addAll(
                clusterWiring.routes(
                        moves.evacuations(),
                        instances.containers,
                        definitions.resources(),
                        forwarding,
                        handlers,
                        trust::isStill));
        definitions.answer(handlers);
        storage.answer(handlers);
        instances.answer(handlers, moves.moves());
        moves.answer(handlers);
        routes.add(new PeerRoutes(handlers, gate::requireOpen));
        return routes;
    }

    private Database openLocal() throws IOException {
        return LocalDatabase.open(directory.databases().resolve("local.db"), Schema.local());
    }

    private <T extends AutoCloseable> T started(T part) {
        running.push(part);
        return part;
    }

    /// Stops all components in reverse order of their start. Closes the HTTP server last, so that
    /// it can still answer the clients that requested the shutdown.
    @Override
    public synchronized void close() {
        var servers = new ArrayList<HttpServer>();
        while (!running.isEmpty()) {
            var part = running.pop();
            if (part instanceof HttpServer server) {
                servers.add(server);
                close(server::drain);
            } else {
                close(part);
            }
        }
        shutdown.stopped();
        servers.forEach(Daemon::close);
    }

    private static void close(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            LOG.error("Cannot stop {}", part.getClass().getSimpleName(), e);
        }
    }

    /// Trusts every Unix socket peer fully, and TLS peers according to the trust store.
    record Authenticator(TrustStore trust) implements Authentication {
        @Override
        public Caller identify(ConnectionPeer peer) {
            return switch (peer) {
                case ConnectionPeer.Local(var username) -> Caller.local(username);
                case ConnectionPeer.Remote(var address, var certificate) ->
                        certificate
                                .map(shown -> identify(address, shown))
                                .orElseGet(() -> Caller.stranger(address));
            };
        }

        private Caller identify(String address, X509Certificate shown) {
            var fingerprint = Fingerprint.of(shown).hex();
            return switch (trust.trust(shown)) {
                case Trust.None none -> Caller.stranger(address);
                case Trust.Member member -> new Caller(fingerprint, "cluster", address, member);
                case Trust client -> new Caller(fingerprint, "tls", address, client);
            };
        }
    }
}
