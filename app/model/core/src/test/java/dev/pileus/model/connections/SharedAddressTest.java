package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.trust.Authority;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two clusters have one private address, each behind its own bastion. Nothing is contacted.
class SharedAddressTest {
    private static final Endpoint ADDRESS = Endpoint.parse("member.test");
    private static final Target TARGET = new Target.Address(ADDRESS);

    @TempDir private Path directory;
    private ConnectionBook book;
    private Connector connector;

    @BeforeEach
    void createConnector() throws IOException {
        book = ConnectionBook.in(directory);
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        connector =
                new Connector(
                        book,
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(directory, maker, "test"),
                        InstantSource.system(),
                        ProxySettings.NONE);
    }

    @Test
    void onlyTheRouteChoosesBetweenThem() throws IOException {
        remember("east", pinned("a"));
        var west = remember("west", pinned("b"));

        assertThat(connector.find(TARGET)).isInstanceOf(Resolution.Unusable.class);
        assertThat(resolved(via("west"))).isEqualTo(west);
        assertThat(resolved(via("north")).pin()).isEmpty();
    }

    @Test
    void oneClusterKeepsItsPinOnEveryRoute() throws IOException {
        var first = remember("east", pinned("a"));
        remember("west", pinned("a").renamed("again"));

        assertThat(resolved(connector)).isEqualTo(first);
        assertThat(resolved(via("north"))).isEqualTo(first);
    }

    @Test
    void aStockRemoteOfTheLocalNetworkIsAnotherCluster() throws IOException {
        var east = remember("east", pinned("a"));
        var names = new ConnectionNames(book);

        assertThat(names.isSameCluster(east, pinned("b").renamed("remote"))).isFalse();
        assertThat(names.isSameCluster(east, pinned("a").renamed("remote"))).isTrue();
    }

    @Test
    void aNewCertificateOfOneIsNotPinnedForTheOther() throws IOException {
        var east = remember("east", pinned("a"));
        var renewed =
                new ClientCertificates(InstantSource.system(), new SecureRandom()).create("new");
        try (var west = open("west", pinned("b"))) {
            book.expect(pinned("b").pin().orElseThrow(), List.of(renewed.certificate()), west);
        }
        assertThat(book.connections()).containsExactly(east);
    }

    @Test
    void unpinnedOnesKeepTheirOwnEntryAndHistory() throws IOException {
        var east = remember("east", certified("east.test"));
        var west = remember("west", certified("west.test"));
        var image = Scene.of(Software.INCUS_NEWEST, "m1").imageWithCertificate("a".repeat(64));
        var history = connector.registry().register(east, image).history();

        assertThat(book.connections()).containsExactly(east, west);
        assertThat(connector.lastCluster(east).history()).isEqualTo(history);
        assertThat(connector.lastCluster(west).history()).isNotEqualTo(history);
    }

    @Test
    void unpinnedOnesKeepTheirOwnHostAccess() {
        try (var east = open("east", certified("east.test"));
                var west = open("west", certified("west.test"))) {
            new SavedHosts(east, directory)
                    .save(new HostSettings(HostAccess.ssh("me@{address}"), "/srv", Set.of(), ""));
            assertThat(new SavedHosts(west, directory).saved()).isEmpty();
        }
    }

    private static SavedConnection pinned(String digit) {
        return Directory.fresh(ADDRESS, List.of(ADDRESS)).pinned(new Fingerprint(digit.repeat(64)));
    }

    private static SavedConnection certified(String name) {
        return pinned("a").trusting(Optional.empty(), new Authority(Optional.empty(), name));
    }

    private static SavedConnection resolved(Connector connector) {
        return ((Resolution.Found) connector.find(TARGET)).connection();
    }

    private Connector via(String bastion) {
        return connector.via(Route.parse("ssh://" + bastion));
    }

    private ClusterConnection open(String bastion, SavedConnection connection) {
        return ((Opening.Opened) via(bastion).openUnanswered(connection)).cluster();
    }

    private SavedConnection remember(String bastion, SavedConnection connection)
            throws IOException {
        try (var cluster = open(bastion, connection)) {
            return book.remember(cluster, connection.name());
        }
    }
}
