package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The stock client replaces the certificate of a cluster that a console has pinned.
@ExtendWith(Desktop.class)
class SecondConsoleCertificateIT {
    /// Far less than the minutes for which old connections can be kept in use.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path directory;

    @Test
    @RealIncus
    void isComparedAndAcceptedOnIncus(IncusCluster cluster) throws Exception {
        isComparedAndAccepted(cluster);
    }

    @Test
    @RealLxd
    void isComparedAndAcceptedOnLxd(LxdCluster cluster) throws Exception {
        isComparedAndAccepted(cluster);
    }

    @Test
    @RealPileus
    void isComparedAndAcceptedOnPileus(PileusCluster cluster) throws Exception {
        isComparedAndAccepted(cluster);
    }

    private void isComparedAndAccepted(RealCluster cluster) throws Exception {
        var settings = directory.resolve("console");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.issueTrustToken("second"), "prod");
            inTheOpenWindow(window, cluster);
        }
        cluster.awaitOnline();
        var third = replace(cluster, "third");
        Files.writeString(
                settings.resolve("settings.json"), "{\"cluster\": {\"last\": \"saved:prod\"}}");
        try (var window = new LiveConsole(settings)) {
            Desktop.act(window.console()::reopen);
            window.awaitSaid("prod presents a different certificate than before.");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.photographInAllLooks("certificate-changed-start");
            window.type("#connect-expected", third.hex());
            window.click("#wizard-next");
            window.awaitImage("the members", TIMEOUT, image -> !image.members().isEmpty());
            assertThat(window.services().book().connections())
                    .singleElement()
                    .satisfies(saved -> assertThat(saved.pin()).contains(third));
        }
    }

    private void inTheOpenWindow(LiveConsole window, RealCluster cluster) throws IOException {
        var first = new Fingerprint(cluster.fingerprint());
        var second = replace(cluster, "second");
        window.awaitImage(
                "the unknown certificate",
                TIMEOUT,
                image -> image.link() instanceof Link.Interrupted(Trouble.UnknownCertificate _, _));
        var links = new CopyOnWriteArrayList<Link>();
        var images = window.console().cluster().image();
        var watch = FxThread.ask(() -> images.subscribe(image -> links.add(image.link())));
        window.awaitSaid("Compare and accept");
        window.photographInAllLooks("certificate-changed-notice");

        window.run("connect.accept");
        window.awaitSaid("paste the new fingerprint");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#connect-expected", first.hex());
        window.awaitSaid("The fingerprints differ");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#connect-expected", second.hex());
        window.photographInAllLooks("certificate-changed-accept");
        Desktop.act(watch::unsubscribe);
        assertThat(links).allMatch(Link.Interrupted.class::isInstance);
        assertThat(window.services().book().named("prod").orElseThrow().pin()).contains(first);

        window.click("#wizard-next");
        window.awaitImage("the link", TIMEOUT, image -> image.link() instanceof Link.Connected);
        assertThat(window.services().book().named("prod").orElseThrow().pin()).contains(second);
    }

    private Fingerprint replace(RealCluster cluster, String name) throws IOException {
        var pair =
                new ServerCertificates(InstantSource.system(), new SecureRandom())
                        .create(List.of("m1", "m2", "m3"), Set.of("127.0.0.1"));
        var files = IdentityFiles.named(directory.resolve(name), "cluster");
        files.save(pair);
        cluster.client(
                "cluster",
                "update-certificate",
                files.certificate().toString(),
                files.key().toString());
        return pair.fingerprint();
    }
}
