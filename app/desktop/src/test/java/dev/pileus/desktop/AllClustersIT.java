package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.StandInProvider;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The list of all clusters, with a real Incus beside connections that fail in different ways.
@RealIncus
@ExtendWith(Desktop.class)
class AllClustersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir private Path settings;

    @Test
    void showsEachClusterWhateverTheOthersDo(IncusCluster tokyo) throws Exception {
        try (var osaka = IncusCluster.start(ClusterOptions.size(1));
                var silent = listen();
                var window = open()) {
            var book = window.services().book();
            book.save(at("silent", "127.0.0.1:" + silent.getLocalPort()));
            window.connect(tokyo.issueTrustToken("console"), "tokyo");
            window.connect(osaka.issueTrustToken("console"), "osaka");
            Desktop.act(window.console()::leave);
            tokyo.client("create", "--empty", "web", "-c", "security.privileged=false");

            var address = tokyo.member("m1").hostAndPort();
            book.save(at("rebuilt", address).pinned(Fingerprint.of(osaka.clusterCertificate())));
            book.save(
                    at("locked", address)
                            .presenting(
                                    new IdentityChoice.Files(
                                            LockedKeys.in(Desktop.fresh(settings)))));

            window.pick("#welcome-more", "way-fleet-show");
            awaitRow(window, "tokyo", "Healthy", "3 of 3", "Incus 7", "directly");
            awaitRow(window, "osaka", "only 1 voter");
            awaitRow(window, "rebuilt", "Unknown since", "certificate has changed");
            awaitRow(window, "locked", "needs a passphrase");
            window.photograph("all-clusters");

            osaka.killDaemon("m1");
            window.click("#fleet-again");
            awaitRow(window, "osaka", "Unknown since", "Nothing listens", "Incus 7");
            window.click("#fleet-row-tokyo .link");
            window.awaitImage("tokyo", TIMEOUT, image -> image.instances().size() == 1);

            window.resize(1100, 700);
            window.pick("#picker", "picker-fleet-show");
            awaitRow(window, "silent", "Unknown since", "does not answer");
            awaitRow(window, "tokyo", "Healthy");
            window.assertNothingCut("#fleet");
            window.photograph("all-clusters-small");
            Desktop.act(() -> {
                window.console().shell().look().show(Theme.DARK);
                window.console().shell().speak(Language.JAPANESE);
            });
            awaitRow(window, "tokyo", "正常");
            window.assertNothingCut("#fleet");
            window.photograph("all-clusters-dark-ja");
        }
    }

    @Test
    void beginsALoginOnlyOnRequest(@OwnCluster("m1") IncusCluster incus) throws Exception {
        try (var provider = StandInProvider.start();
                var window = open()) {
            incus.client(
                    "config", "set", "oidc.issuer=" + provider.issuer(), "oidc.client.id=incus");
            window.services()
                    .book()
                    .save(
                            Logins.using(
                                    at("lab", incus.member("m1").hostAndPort())
                                            .pinned(Fingerprint.of(incus.clusterCertificate()))));

            window.run("fleet.show");
            awaitRow(window, "lab", "Unknown since", "the login has ended", "by OIDC", "Log in");
            assertThat(window.shows("#sign-on-code")).isFalse();

            window.click("#fleet-row-lab .link");
            window.awaitSaid("Waiting for your login.");
        }
    }

    @Test
    void opensFromTheSearchAndHangsUpWhenClosed() throws Exception {
        try (var silent = listen();
                var window = open()) {
            window.click("#search");
            window.type("#search", "all clusters");
            window.click("#search-hits .list-cell");
            window.awaitSaid("No cluster is known");
            window.click("#fleet-close");

            window.services().book().save(at("silent", "127.0.0.1:" + silent.getLocalPort()));
            window.run("fleet.show");
            try (var accepted = silent.accept()) {
                accepted.setSoTimeout((int) TIMEOUT.toMillis());
                var received = accepted.getInputStream();
                assertThat(received.read()).isNotNegative();
                window.click("#fleet-add");
                window.awaitClickable("#connect-way-address");
                assertThat(received.readAllBytes())
                        .as("the handshake, up to the end of the stream")
                        .isNotEmpty();
            }
        }
    }

    @Test
    void fiftyClustersFitASmallWindow() throws Exception {
        try (var window = open()) {
            for (int number = 1; number <= 50; number++) {
                window.services()
                        .book()
                        .save(
                                at(
                                        "production-frankfurt-" + number,
                                        "unix:" + settings.resolve("s" + number)));
            }
            window.resize(1100, 700);

            window.run("fleet.show");

            awaitRow(window, "production-frankfurt-50", "Unknown since", "on this computer");
            window.photograph("all-clusters-fifty");
            window.assertNothingCut("#fleet");
            assertThat(window.dialogFits()).isTrue();
        }
    }

    private static void awaitRow(LiveConsole window, String name, String... texts) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(String.join(" ", window.saidIn("#fleet-row-" + name)))
                                .contains(texts));
    }

    private LiveConsole open() throws IOException {
        return new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()));
    }

    private static ServerSocket listen() throws IOException {
        var socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    private static SavedConnection at(String name, String address) {
        return new SavedConnection(
                name,
                List.of(Endpoint.parse(address)),
                Optional.empty(),
                new IdentityChoice.Own(),
                "");
    }
}
