package dev.pileus.server;

import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.certificates.AdvertisedAddresses;
import dev.pileus.domain.certificates.CertificatesService;
import dev.pileus.domain.config.ConfigService;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.members.ClusterSettings.ConfiguredCluster;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.TokenOperations;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.runtime.transfer.TreeDifferences;
import dev.pileus.server.http.HttpServer;
import dev.pileus.server.http.MemberListeners;
import dev.pileus.server.http.ServerFacts;
import dev.pileus.server.http.TlsContext;
import dev.pileus.server.http.TlsListener;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PasswordHash;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/// Creates the services that all features depend on: HTTP, events, operations and configuration.
final class BaseWiring {
    final Database global;
    final Database local;
    final ThisMember here;
    final Sources sources;
    final ServerFacts facts;
    final HttpServer http;
    final TlsContext tls;
    final MemberListeners listeners;
    final TlsNetwork network;
    final EventHub events;
    final TokenOperations tokens;
    final OperationsService operations;
    final ConfigValues clusterSettings;
    final ConfigValues memberSettings;
    final ConfiguredCluster cluster;
    final Liveness liveness;
    final ConfigService config;
    final CertificatesService certificates;
    final VolumeDifferences differences;

    BaseWiring(
            Database global,
            Database local,
            ThisMember here,
            Sources sources,
            ServerFacts facts,
            ClientIdentity identity,
            Path scratch) {
        this.global = global;
        this.local = local;
        this.here = here;
        this.sources = sources;
        this.facts = facts;
        differences = new VolumeDifferences(new TreeDifferences(scratch, Clock.systemUTC()));
        http = new HttpServer();
        tls = new TlsContext(identity);
        var clients = new TlsListener(http, tls);
        listeners = new MemberListeners(clients, new TlsListener(http, tls));
        network = new TlsNetwork(clients, tls);
        events = new EventHub(here, sources.time());
        tokens = new TokenOperations(here, events, sources.time(), sources.ids());
        operations =
                new OperationsService(global, here, events, sources.time(), sources.ids(), tokens);
        clusterSettings = new ConfigValues(global);
        memberSettings = new ConfigValues(local);
        cluster = new ConfiguredCluster(clusterSettings);
        liveness = new Liveness(sources.time(), member -> member == here.id());
        config =
                new ConfigService(
                        clusterSettings,
                        memberSettings,
                        here,
                        listeners,
                        password -> PasswordHash.of(password, sources.random()),
                        List.of(),
                        events);
        certificates =
                new CertificatesService(
                        global,
                        tokens,
                        clusterSettings,
                        network,
                        events,
                        sources.time(),
                        sources.random());
    }

    /// The sources of time, randomness and IDs, which tests replace.
    ///
    /// @param ids generates the IDs of operations and warnings
    record Sources(InstantSource time, SecureRandom random, Supplier<UUID> ids) {
        static Sources ofThisHost() {
            return new Sources(InstantSource.system(), new SecureRandom(), UUID::randomUUID);
        }
    }

    /// Reports the addresses and certificate of the clients' TLS listener.
    record TlsNetwork(TlsListener listener, TlsContext tls) implements AdvertisedAddresses {
        @Override
        public List<String> addresses() {
            return listener.addresses();
        }

        @Override
        public Fingerprint fingerprint() {
            return tls.fingerprint();
        }

        @Override
        public String certificate() {
            return tls.certificate();
        }
    }

    /// Returns the clock in the server's time zone, which is used for snapshot schedules and
    /// snapshot names.
    Clock localClock() {
        return sources.time().withZone(ZoneId.systemDefault());
    }
}
