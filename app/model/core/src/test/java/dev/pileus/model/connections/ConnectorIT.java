package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectorIT {
    abstract static class Contract {
        final RealCluster cluster;
        final boolean passwords;

        @TempDir Path directory;
        Connector connector;

        Contract(RealCluster cluster, boolean passwords) {
            this.cluster = cluster;
            this.passwords = passwords;
        }

        @BeforeEach
        void make() throws IOException {
            connector = connector(directory);
        }

        @Test
        void opensASocketAtOnce() {
            var socket = "unix:" + cluster.socket("m1");
            try (var opened = opened(connector.open(resolved(socket)))) {
                assertThat(opened.server().environment().serverName()).isEqualTo("m1");
                assertThat(ClientName.of(opened)).isEqualTo(ConsoleProcess.current().owner());
            }
        }

        @Test
        void leadsFromAnAddressToTrustByAToken() throws IOException {
            var unknown = (Opening.CertificateUnknown) connector.open(resolved(address("m1")));
            var fingerprint = Fingerprint.of(unknown.presented());
            assertThat(fingerprint.hex()).isEqualTo(cluster.fingerprint());

            var stranger =
                    (Opening.NotTrusted) connector.open(unknown.connection().pinned(fingerprint));
            assertThat(stranger.passwordMayHelp()).isEqualTo(passwords);
            assertThat(stranger.isIncus()).isEqualTo(cluster instanceof IncusCluster);

            var token = cluster.issueTrustToken("wizard");
            try (var opened =
                    opened(connector.openWithToken(stranger.connection(), "\n " + token))) {
                assertThat(opened.server().isTrusted()).isTrue();
                assertThat(opened.connection().pin()).contains(fingerprint);
                // LXD 5.0 does not tell which of its clients asks.
                assertThat(ClientName.of(opened))
                        .isEqualTo(
                                opened.server().authUserName().isEmpty()
                                        ? ConsoleProcess.current().owner()
                                        : "wizard");
            }
            usedTokenIsRefused(stranger.connection(), token);
            opened(connector.open(stranger.connection())).close();
        }

        private void usedTokenIsRefused(SavedConnection connection, String token)
                throws IOException {
            var other = connector(directory.resolve("other"));
            assertThat(other.openWithToken(connection, token))
                    .isInstanceOf(Opening.SecretRefused.class);
        }

        @Test
        void opensWithNothingButAToken() throws InterruptedException {
            var token = cluster.issueTrustToken("token-only");
            var connection = Connector.connection(token).orElseThrow();
            try (var opened = opened(connector.openWithToken(connection, token));
                    var live = opened.live(Intervals.standard(), InstantSource.system())) {
                assertThat(live.awaitFirst(Duration.ofSeconds(20))).isTrue();
                assertThat(live.image().members()).hasSize(cluster.members().size());
                assertThat(opened.withLearnedAddresses().endpoints())
                        .containsExactlyInAnyOrderElementsOf(everyAddress());
            }
        }

        @Test
        void stopsAtACertificateThatIsNotThePinnedOne() {
            var pinned = resolved(address("m1")).pinned(new Fingerprint("ab".repeat(32)));
            assertThat(connector.open(pinned))
                    .isInstanceOfSatisfying(
                            Opening.CertificateChanged.class,
                            changed -> {
                                assertThat(changed.pinned()).isEqualTo(pinned.pin().orElseThrow());
                                assertThat(Fingerprint.of(changed.presented()).hex())
                                        .isEqualTo(cluster.fingerprint());
                            });
        }

        SavedConnection pinned() {
            return resolved(address("m1")).pinned(new Fingerprint(cluster.fingerprint()));
        }

        private SavedConnection resolved(String target) {
            return ((Resolution.Found) connector.find(Target.parse(target))).connection();
        }

        private String address(String member) {
            return cluster.member(member).address().toString();
        }

        private List<Endpoint> everyAddress() {
            return cluster.members().stream()
                    .map(PeerMember::address)
                    .map(address -> Endpoint.parse(address.toString()))
                    .toList();
        }

        private static Connector connector(Path directory) throws IOException {
            var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
            return new Connector(
                    ConnectionBook.in(directory),
                    () -> new FoundRemotes(List.of(), List.of()),
                    new OwnIdentity(directory, maker, "test"),
                    InstantSource.system());
        }

        static ClusterConnection opened(Opening opening) {
            assertThat(opening).isInstanceOf(Opening.Opened.class);
            return ((Opening.Opened) opening).cluster();
        }
    }

    @Nested
    @RealIncus
    class OnIncus extends Contract {
        OnIncus(IncusCluster cluster) {
            super(cluster, false);
        }
    }

    /// Unlike Incus 7, it shows its extensions to untrusted clients.
    @Nested
    @RealIncus6
    class OnIncus6 extends Contract {
        OnIncus6(Incus6Cluster cluster) {
            super(cluster, false);
        }
    }

    @Nested
    @RealPileus
    class OnPileus extends Contract {
        OnPileus(PileusCluster cluster) {
            super(cluster, false);
        }
    }

    @Nested
    @RealLxd
    class OnLxd extends Contract {
        OnLxd(LxdCluster cluster) {
            super(cluster, cluster.hasTrustPassword());
        }

        @Test
        void becomesTrustedByThePassword() {
            assertThat(connector.openWithPassword(pinned(), "me", "wrong"))
                    .isInstanceOf(Opening.SecretRefused.class);
            var opening = connector.openWithPassword(pinned(), "me", LxdCluster.TRUST_PASSWORD);
            if (passwords) {
                opened(opening).close();
            } else {
                assertThat(opening).isInstanceOf(Opening.SecretRefused.class);
            }
        }
    }
}
