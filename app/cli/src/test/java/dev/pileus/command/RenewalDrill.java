package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Certificate;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.SeparateHosts;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/// An administrator who renews members' certificates on separate hosts, through `srv-c`. A
/// container runs on `srv-a`, and a shutdown of a daemon would evacuate it.
final class RenewalDrill {
    final BareHost a;
    final BareHost b;
    final BareHost c;

    private final SeparateHosts hosts;
    private final BareDaemon daemon;
    private final Path home;
    private final String container;

    /// Connects a console, which has no host access yet.
    RenewalDrill(SeparateHosts hosts, BareDaemon daemon, Path home) {
        this.hosts = hosts;
        this.daemon = daemon;
        this.home = home;
        a = hosts.host("srv-a");
        b = hosts.host("srv-b");
        c = hosts.host("srv-c");
        if (daemon != BareDaemon.LXD) {
            c.incus("config", "set", "core.shutdown_action=evacuate").output();
        }
        c.incus("launch", "busybox", "web", "--target", a.name()).output();
        container = container();
        connect(home);
    }

    void connect(Path console) {
        var name = daemon == BareDaemon.LXD ? "--name=drill" : "drill";
        var token = c.incus("config", "trust", "add", name).output().lines().toList().getLast();
        var planned = pileus(console, "plan", "evacuate", b.name(), "--token=" + token);
        assertThat(planned.out()).as("%s", planned).contains(b.name());
    }

    void saveAccess(Path console) {
        var saved = pileus(console, "maintain", "hosts", "--ssh=" + hosts.destination("{address}"));
        assertThat(saved.status()).as("%s", saved).isZero();
    }

    InProcessCommand.Result pileus(Path console, String... words) {
        var connect = "--connect=https://" + c.address() + ":8443";
        return InProcessCommand.in(console)
                .run(Stream.concat(Stream.of(words), Stream.of(connect)).toArray(String[]::new));
    }

    /// Saves the plan once the cluster allows it, and returns its file.
    String plan(BareHost host) {
        var file = home.resolve("renew-" + System.nanoTime() + ".yaml").toString();
        eventually(() -> {
            var planned = pileus(home, "plan", "member-certificate", host.name(), "-o", file);
            assertThat(planned.status()).as("%s", planned).isZero();
        });
        return file;
    }

    InProcessCommand.Result apply(String file) {
        return pileus(home, "apply", file, "--yes");
    }

    /// Applies a plan, and asserts that the host has a new certificate and nothing else.
    void renew(BareHost host, String file, String before) throws CertificateException {
        var applied = apply(file);
        assertThat(applied.status()).as("%s", applied).isZero();
        assertThat(fingerprint(host)).isNotEqualTo(before);
        assertSettled(host);
    }

    void assertSettled(BareHost host) throws CertificateException {
        assertThat(trusted())
                .filteredOn(entry -> entry.name().equals(host.name()))
                .map(Certificate::fingerprint)
                .containsExactly(fingerprint(host));
        assertThat(host.run("ls", daemon.directory())).doesNotContain("pileus-renewal");
        assertWorks(host);
    }

    /// Asserts that the member can write and reach the others, and that the container was left
    /// alone.
    void assertWorks(BareHost host) {
        eventually(() -> {
            host.incus("config", "set", "web", "user.written=" + System.nanoTime()).output();
            for (var other : hosts.servers()) {
                assertThat(host.incus("query", "/1.0?target=" + other.name()).output())
                        .containsPattern("\"server_name\": *\"" + other.name());
            }
            assertThat(container()).isEqualTo(container);
        });
    }

    List<Certificate> trusted() {
        var listed = c.incus("query", "/1.0/certificates?recursion=1").output();
        return Stream.of(Json.mapper().readValue(listed, Certificate[].class))
                .filter(MemberCertificates::isOfServer)
                .toList();
    }

    String fingerprint(BareHost host) throws CertificateException {
        var pem = host.run("cat", daemon.directory() + "/server.crt");
        return Fingerprint.of(PemCertificates.parse(pem).getFirst()).hex();
    }

    private String container() {
        var state = Json.mapper().readTree(a.incus("query", "/1.0/instances/web/state").output());
        assertThat(state.path("status").asString()).isEqualTo("Running");
        return state.path("pid").toString();
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
