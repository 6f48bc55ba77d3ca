package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.settings.access.TokenCertificates;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The certificate of real clusters is replaced under a console that is connected by it.
@ExtendWith(Desktop.class)
class CertificateIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path directory;

    @Test
    @RealIncus
    void isReplacedUnderTheConsoleOnIncus(IncusCluster incus) throws Exception {
        isReplacedUnderTheConsole(incus);
    }

    @Test
    @RealPileus
    @DefaultRun
    void isReplacedUnderTheConsoleOnPileus(PileusCluster pileus) throws Exception {
        isReplacedUnderTheConsole(pileus);
    }

    @Test
    @RealPileus
    void aMembersMenuPlansTheRenewalOfItsOwn(PileusCluster cluster) throws Exception {
        try (var window = new LiveConsole(directory.resolve("console"))) {
            window.connect(cluster.issueTrustToken("renewal"), "prod");

            window.act("member.certificate", new Entity.Member("m2"));

            window.awaitSaid("The renewal needs access to the host of m2.");
            window.photograph("certificate-member");
        }
    }

    private void isReplacedUnderTheConsole(RealCluster cluster) throws Exception {
        var product = cluster.getClass().getSimpleName();
        var before = cluster.fingerprint();
        var stock = StockHome.trustedBy(cluster, Files.createDirectory(directory.resolve("home")));
        try (var window = new LiveConsole(directory.resolve("console"), stock::remotes)) {
            window.connect(cluster.issueTrustToken("certificate"), "prod");
            cluster.issueTrustToken("alice");
            cluster.joinToken("m9");
            window.awaitImage(
                    "the tokens",
                    TIMEOUT,
                    image -> TokenCertificates.holders(image).containsAll(List.of("alice", "m9")));
            window.run("cluster.certificate");
            window.photograph("certificate-choose-" + product);

            window.click("#certificate-way-files");
            var mixed = mixedPair();
            window.type("#certificate-file", mixed.certificate().toString());
            window.type("#certificate-key", mixed.key().toString());
            window.click("#wizard-next");
            window.awaitSaid("Key and certificate do not belong together.");
            var locked = directory.resolve("locked.key");
            Files.writeString(
                    locked,
                    "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n");
            window.type("#certificate-key", locked.toString());
            window.click("#wizard-next");
            window.awaitSaid("The key is protected by a passphrase.");

            window.click("#certificate-way-new");
            window.click("#wizard-next");
            window.awaitSaid("Every member is online");
            window.awaitSaid("A stock client on this computer expects the old one");
            window.awaitSaid("The unused tokens for alice, m9 will stop working.");
            window.photograph("certificate-checks-" + product);
            window.click("#wizard-next");
            window.awaitSaid("All members present the new certificate.");
            window.photograph("certificate-done-" + product);
            window.awaitSaid(cluster.fingerprint());
            window.type("#certificate-save-file", mixed.key().toString());
            window.click("#certificate-save");
            window.awaitSaid("This file exists.");
            var passedOn = directory.resolve("passed-on.crt");
            window.type("#certificate-save-file", passedOn.toString());
            window.click("#certificate-save");
            window.awaitSaid("The certificate is saved as");
            window.photographInAllLooks("certificate-pass-on");
            assertThat(PemCertificates.read(passedOn))
                    .containsExactly(cluster.clusterCertificate());
            assertThat(passedOn).content().doesNotContain("PRIVATE KEY");
            assertThat(stock.members().exitCode()).isNotZero();
            window.click("#certificate-repin-" + StockHome.REMOTE);
            assertThat(stock.members().output()).contains("m1", "m2", "m3");
            window.click("#wizard-cancel");

            assertThat(cluster.fingerprint()).isNotEqualTo(before);
            assertThat(window.services().book().named("prod").orElseThrow().pin())
                    .contains(new Fingerprint(cluster.fingerprint()));
            // the connection goes on: what happens from now on is seen
            cluster.client("cluster", "group", "create", "afterwards");
            window.awaitImage(
                    "a new group",
                    TIMEOUT,
                    image ->
                            image.groups().stream()
                                    .anyMatch(group -> group.name().equals("afterwards")));
            marksTheOutdatedTokens(window, cluster);
        } finally {
            cluster.client("cluster", "group", "delete", "afterwards");
        }
    }

    private static void marksTheOutdatedTokens(LiveConsole window, RealCluster cluster) {
        cluster.issueTrustToken("bob");
        window.awaitImage(
                "only the new token",
                TIMEOUT,
                image -> TokenCertificates.holders(image).equals(List.of("bob")));
        window.awaitSaid("Its token is for an old certificate, and no longer works");
        window.photograph("certificate-outdated-map");
        var actions = window.console().shell().actions();
        var expected = new Entity.ExpectedMember("m9");
        assertThat(FxThread.ask(() -> actions.isEnabled("expected.copy", expected))).isFalse();
        assertThat(FxThread.ask(() -> actions.isEnabled("expected.revoke", expected))).isTrue();
        window.click("#nav-certificates");
        window.awaitSaid("token for an old certificate");
        window.photograph("certificate-outdated-table");
        window.click("#nav-settings");
        window.click("#settings-tab-access");
        window.awaitSaid("Clients refuse it, since the cluster certificate has changed.");
        window.photographInAllLooks("certificate-outdated-tokens");
        assertThat(window.saidIn("#access-tokens")).containsOnlyOnce("Copy token");
    }

    @Test
    @RealIncus
    void isReplacedByAPairOfOnesOwnOnIncus(IncusCluster incus) throws Exception {
        isReplacedByAPairOfOnesOwn(incus);
    }

    @Test
    @RealPileus
    void isReplacedByAPairOfOnesOwnOnPileus(PileusCluster pileus) throws Exception {
        isReplacedByAPairOfOnesOwn(pileus);
    }

    private void isReplacedByAPairOfOnesOwn(RealCluster cluster) throws Exception {
        var files = IdentityFiles.named(directory.resolve("own"), "cluster");
        var own = maker().create(List.of("m1", "m2", "m3"), Set.of("127.0.0.1"));
        files.save(own);
        try (var window = new LiveConsole(directory.resolve("console"))) {
            window.connect(cluster.issueTrustToken("own"), "prod");
            window.run("cluster.certificate");
            window.click("#certificate-way-files");
            window.type("#certificate-file", files.certificate().toString());
            window.type("#certificate-key", "\"" + files.key() + "\"");
            window.photographInAllLooks("certificate-own");
            window.click("#wizard-next");
            window.awaitSaid("cluster update-certificate");
            window.awaitSaid(files.certificate() + " " + files.key());
            window.awaitClickable("#wizard-next");
            window.click("#wizard-next");
            window.awaitSaid("All members present the new certificate.");
            assertThat(new Fingerprint(cluster.fingerprint())).isEqualTo(own.fingerprint());
        }
    }

    @Test
    @RealIncus
    void isRefusedToLimitedClients(IncusCluster cluster) throws Exception {
        var before = cluster.fingerprint();
        var added =
                cluster.client(
                        "config", "trust", "add", "limited", "--restricted", "--projects=default");
        try (var window = new LiveConsole(directory)) {
            window.connect(added.lines().reduce("", (_, line) -> line), "prod");
            window.run("cluster.certificate");
            window.click("#wizard-next");
            window.awaitSaid("Every member is online");
            window.awaitSaid(
                    "Your certificate is restricted to certain projects and cannot make this change.");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.photograph("certificate-refused");
            assertThat(cluster.fingerprint()).isEqualTo(before);
        }
    }

    @Test
    @RealIncus
    void survivesSilenceOnIncus(IncusCluster incus) throws Exception {
        survivesSilence(incus, "There was no answer");
    }

    @Test
    @RealPileus
    void survivesSilenceOnPileus(PileusCluster pileus) throws Exception {
        survivesSilence(pileus, "\" is offline");
    }

    /// Incus sends the certificate to a member that hangs; who takes it over is not known then.
    private void survivesSilence(RealCluster cluster, String said) throws Exception {
        try (var window = new LiveConsole(directory)) {
            window.connect(cluster.issueTrustToken("silence"), "prod");
            var before = cluster.fingerprint();
            window.run("cluster.certificate");
            window.click("#wizard-next");
            window.awaitSaid("Every member is online");
            window.click("#wizard-cancel");
            assertThat(cluster.fingerprint()).isEqualTo(before);
            window.run("cluster.certificate");
            window.click("#wizard-next");
            window.awaitSaid("Every member is online");
            // members are offline for a moment after a replacement, which another test may have
            // made
            window.awaitClickable("#wizard-next");
            try (var _ = cluster.pause(notAsked(window, cluster))) {
                window.click("#wizard-next");
                window.awaitSaid(said);
                window.photograph("certificate-silence-" + cluster.getClass().getSimpleName());
            }
            cluster.awaitOnline();
            // Incus finishes the first attempt once the member is back.
            window.awaitImage(
                    "the present certificate",
                    Duration.ofMinutes(2),
                    image ->
                            image.server()
                                    .environment()
                                    .certificateFingerprint()
                                    .equals(cluster.fingerprint()));
            window.click("#wizard-next");
            window.awaitSaid("All members present the new certificate.");
            assertThat(window.services().book().named("prod").orElseThrow().pin())
                    .contains(new Fingerprint(cluster.fingerprint()));
        }
    }

    /// A member that the console does not talk to.
    private static String notAsked(LiveConsole window, RealCluster cluster) {
        var asked = ((Link.Connected) window.image().link()).endpoint();
        return cluster.members().stream()
                .filter(member -> !member.address().toString().equals(asked))
                .map(PeerMember::name)
                .findFirst()
                .orElseThrow();
    }

    private static ServerCertificates maker() {
        return new ServerCertificates(InstantSource.system(), new SecureRandom());
    }

    /// A key beside somebody else's certificate.
    private IdentityFiles mixedPair() throws IOException {
        var files = IdentityFiles.named(directory.resolve("one"), "cluster");
        files.save(maker().create(List.of("one"), Set.of()));
        var others = IdentityFiles.named(directory.resolve("other"), "cluster");
        others.save(maker().create(List.of("other"), Set.of()));
        return new IdentityFiles(files.certificate(), others.key());
    }
}
