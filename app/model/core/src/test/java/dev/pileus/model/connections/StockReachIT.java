package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Event;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.EventStream.EventReceiver;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.ServerClient;
import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.ClientEnvironment.OperatingSystem;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.IdentityPem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console and the stock client use the same configuration and the same environment.
@RealIncus
class StockReachIT {
    private static final String NAME = "rack_2.test";
    private static final String PASSPHRASE = "open sesame";
    private static final ClientCertificates MAKER =
            new ClientCertificates(InstantSource.system(), new SecureRandom());

    private final TestAuthority authority = new TestAuthority();
    @TempDir Path home;

    @Test
    void reachesARemoteWithAProxyAnAuthorityAndAPassphraseAcrossARenewal(
            @OwnCluster("m1") IncusCluster cluster) throws Exception {
        int port =
                ((Endpoint.Https) Endpoint.parse(cluster.member("m1").address().toString())).port();
        try (var admin = ServerClient.open(ClientSettings.unix(cluster.socket("m1")));
                var proxy = new TestProxy(port)) {
            configure(admin);
            var environment =
                    Map.of(
                            "INCUS_CONF",
                            home.toString(),
                            "https_proxy",
                            "http://" + TestProxy.CREDENTIALS + "@" + proxy.address());
            var connector = connector(environment);
            var remote = ((Resolution.Found) connector.find(Target.parse("prod"))).connection();
            assertThat(((Opening.IdentityUnusable) connector.open(remote)).needsPassphrase())
                    .isTrue();
            connector.unlock(remote, PASSPHRASE.toCharArray());

            for (int round = 0; round < 2; round++) {
                var pem = IdentityPem.of(authority.issue(NAME));
                admin.cluster().replaceCertificate(pem.certificate(), pem.key());
                assertThat(listWithStockClient(cluster, environment)).contains("m1,");
                try (var opened = ConnectorIT.Contract.opened(connector.open(remote))) {
                    assertThat(opened.server().environment().serverName()).isEqualTo("m1");
                    awaitWebsocket(opened);
                }
            }
            assertThat(proxy.tunnels()).containsOnly(NAME + ":443");
        }
    }

    /// Runs in `script`, since the stock client asks for a passphrase only on a terminal.
    private static String listWithStockClient(
            IncusCluster cluster, Map<String, String> environment) {
        var list = cluster.clientProgram() + " cluster list prod: -f csv";
        return Command.of("script", "-qec", list, "/dev/null")
                .in(environment)
                .reading(PASSPHRASE + "\n")
                .output();
    }

    private void configure(ServerClient admin) throws IOException {
        var client = MAKER.create("ann");
        admin.certificates().add("ann", client.certificate(), List.of());
        var files = IdentityFiles.in(home);
        files.save(client);
        try (var writer = new JcaPEMWriter(Files.newBufferedWriter(files.key()))) {
            var cipher =
                    new JcePEMEncryptorBuilder("AES-256-CBC")
                            .setProvider(new BouncyCastleProvider());
            writer.writeObject(withCurve(client.key()), cipher.build(PASSPHRASE.toCharArray()));
        }
        authority.writeTo(home.resolve("client.ca"));
        Files.writeString(
                home.resolve("config.yml"),
                "remotes:\n  prod:\n    addr: https://" + NAME + "\n    protocol: incus\n");
    }

    /// The JDK leaves the curve out of the SEC1 structure, where the stock client needs it.
    private static PrivateKey withCurve(PrivateKey key) throws IOException {
        var parameters = PrivateKeyFactory.createKey(key.getEncoded());
        return new JcaPEMKeyConverter()
                .setProvider(new BouncyCastleProvider())
                .getPrivateKey(PrivateKeyInfoFactory.createPrivateKeyInfo(parameters));
    }

    private Connector connector(Map<String, String> environment) throws IOException {
        var own = home.resolve("pileus");
        return new Connector(
                ConnectionBook.in(own),
                () ->
                        FoundRemotes.in(
                                new ClientEnvironment(
                                        environment, home, home, OperatingSystem.LINUX)),
                new OwnIdentity(own, MAKER, "test"),
                InstantSource.system(),
                ProxySettings.from(environment));
    }

    private static void awaitWebsocket(ClusterConnection opened) {
        var connected = new AtomicBoolean();
        var receiver =
                new EventReceiver() {
                    @Override
                    public void connected(Endpoint endpoint) {
                        connected.set(true);
                    }

                    @Override
                    public void resyncNeeded() {}

                    @Override
                    public void event(Event event) {}

                    @Override
                    public void lost(ClientException cause) {}
                };
        try (var _ = opened.api().events(Set.of("lifecycle"), receiver)) {
            await().atMost(Duration.ofSeconds(60)).untilTrue(connected);
        }
    }
}
