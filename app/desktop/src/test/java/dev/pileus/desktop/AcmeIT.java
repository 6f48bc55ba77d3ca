package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Link;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealAcme;
import dev.pileus.testkit.RealIncus;
import dev.pileus.trust.Authority;
import dev.pileus.trust.Fingerprint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The members have no route beyond their subnet, and thus reach no public authority.
@ExtendWith(Desktop.class)
@RealIncus
@RealAcme
class AcmeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir private Path directory;

    @Test
    void isSetUpFollowedThroughARenewalAndSwitchedOff() throws Exception {
        var folder = directory.resolve("pebble");
        var options = ClusterOptions.size(3).inNamespaces().environment(Pebble.environment(folder));
        try (var cluster = IncusCluster.start(options);
                var pebble = new Pebble(hostAddress(cluster), folder);
                var window = new LiveConsole(directory.resolve("console"))) {
            window.connect(cluster.issueTrustToken("acme"), "prod");
            window.awaitShown("the authority", pebble::fetchRoot);

            var files = filesOf(window);
            setUp(window, pebble);
            assertThat(cluster.clusterCertificate().getIssuerX500Principal().getName())
                    .contains("Pebble");
            assertThat(saved(window).pin()).contains(new Fingerprint(cluster.fingerprint()));
            assertThat(saved(window).authority())
                    .isEqualTo(new Authority(Optional.of(pebble.root()), "prod.test"));

            // Members miss a heartbeat after a replacement, and may count as offline until the
            // next.
            cluster.awaitHeartbeats();
            followsARenewal(window, cluster);
            assertThat(filesOf(window)).isEqualTo(files);
            cluster.awaitHeartbeats();
            switchOff(window);
            assertThat(cluster.client("config", "get", "acme.agree_tos")).isBlank();
            assertThat(saved(window).pin()).contains(new Fingerprint(cluster.fingerprint()));
            assertThat(saved(window).authority()).isEqualTo(Authority.SYSTEM);
        }
    }

    private static void setUp(LiveConsole window, Pebble pebble) {
        window.run("cluster.certificate");
        window.click("#certificate-way-acme");
        window.type("#acme-directory", pebble.directory());
        window.type("#acme-domain", "prod.test");
        window.type("#acme-email", "ann@prod.test");
        window.type("#acme-authority", pebble.root().toString());
        window.click("#wizard-next");
        window.awaitSaid("I agree to the terms of service of " + pebble.directory());
        window.photographInAllLooks("acme-plan");
        window.tick("#plan-acknowledgement");
        window.click("#plan-run");
        window.awaitNotice("Pass its fingerprint on");
        window.photographInAllLooks("acme-done");
        window.dismissNotices();
    }

    /// A change of any ACME key makes the server renew at once.
    private static void followsARenewal(LiveConsole window, IncusCluster cluster) {
        var issued = cluster.fingerprint();
        cluster.client("config", "set", "acme.email=bob@prod.test");
        var renewed = cluster.fingerprint();
        assertThat(renewed).isNotEqualTo(issued);
        window.awaitImage(
                "the renewed certificate",
                TIMEOUT,
                image -> image.server().environment().certificateFingerprint().equals(renewed));
        cluster.client("cluster", "group", "create", "afterwards");
        window.awaitImage("a new group", TIMEOUT, image -> image.groups().size() == 2);
        assertThat(window.image().link()).isInstanceOf(Link.Connected.class);
        assertThat(window.services().connector().open(saved(window)))
                .isInstanceOfSatisfying(Opening.Opened.class, opened -> opened.cluster().close());

        var start = cluster.clusterCertificate().getNotBefore().toInstant();
        var due = AcmeStatus.of(window.image()).flatMap(AcmeStatus::renewal).orElseThrow();
        assertThat(Duration.between(start, due).plusHours(1).toDays()).isEqualTo(72);
    }

    private static void switchOff(LiveConsole window) {
        window.run("cluster.certificate");
        window.awaitSaid("The next renewal is due on");
        window.photographInAllLooks("acme-on");
        window.click("#certificate-way-new");
        window.click("#wizard-next");
        window.awaitSaid("ACME will be switched off.");
        window.photographInAllLooks("acme-off");
        window.awaitClickable("#wizard-next");
        window.click("#wizard-next");
        window.awaitSaid("All members present the new certificate.");
    }

    /// Returns the names under which a new connection finds the cluster's files.
    private static List<String> filesOf(LiveConsole window) {
        var opened = (Opening.Opened) window.services().connector().open(saved(window));
        try (var connection = opened.cluster()) {
            var cluster = connection.cluster();
            return List.of(cluster.id(), cluster.history(), cluster.journals().getFirst());
        }
    }

    private static SavedConnection saved(LiveConsole window) {
        return window.services().book().named("prod").orElseThrow();
    }

    private static String hostAddress(IncusCluster cluster) {
        return cluster.member("m1").hostAndPort().replaceFirst("\\.\\d+:\\d+$", ".1");
    }
}
