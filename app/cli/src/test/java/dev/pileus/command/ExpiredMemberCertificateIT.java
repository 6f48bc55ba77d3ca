package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.SeparateHosts;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityPem;
import dev.pileus.trust.ServerCertificates;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Brings back members whose certificates have expired, on hosts with systemd.
@RealHosts
class ExpiredMemberCertificateIT {
    @TempDir private Path home;

    @Test
    @InIsolatedNetwork
    void theRunningLeaderOfIncus() throws Exception {
        var daemon = BareDaemon.INCUS;
        try (var hosts = SeparateHosts.withSystemd(daemon, host -> limitFounder(host, daemon))) {
            var drill = new RenewalDrill(hosts, daemon, home);
            drill.saveAccess(home);
            RenewalDrill.eventually(() ->
                    assertThat(drill.c.incus("cluster", "show", "srv-b").output())
                            .contains("status: Offline"));

            drill.renew(drill.a, drill.plan(drill.a), drill.fingerprint(drill.a));
        }
    }

    private static void limitFounder(BareHost host, BareDaemon daemon) {
        if (host.name().equals("srv-a")) {
            install(endingIn(Duration.ofSeconds(90)), host, daemon);
        }
    }

    @Test
    @InIsolatedNetwork
    @RealPileus
    void aRestartedMemberOfTheEngine() throws Exception {
        bringsBackARestartedMember(BareDaemon.ENGINE, home);
    }

    static void bringsBackARestartedMember(BareDaemon daemon, Path home) throws Exception {
        try (var hosts = SeparateHosts.withSystemd(daemon)) {
            var drill = new RenewalDrill(hosts, daemon, home);
            drill.saveAccess(home);
            var host = drill.b;
            var first = drill.fingerprint(host);
            var brief = endingIn(Duration.ofSeconds(6));
            var der = Base64.getEncoder().encodeToString(brief.certificate().getEncoded());
            var entry = Map.of("type", "server", "name", host.name(), "certificate", der);
            var body = Json.mapper().writeValueAsString(entry);
            drill.c.incus("query", "-X", "POST", "/1.0/certificates", "-d", body).output();
            install(brief, host, daemon);
            RenewalDrill.eventually(
                    () -> assertThat(brief.certificate().getNotAfter()).isInThePast());
            drill.c.incus("query", "-X", "DELETE", "/1.0/certificates/" + first).output();
            host.run("systemctl", "kill", "--kill-who=main", "--signal=KILL", daemon.unit());

            drill.renew(host, drill.plan(host), brief.fingerprint().hex());
        }
    }

    private static ClientIdentity endingIn(Duration rest) {
        var now = Instant.now();
        var lifetime = Duration.between(now, issued(now).certificate().getNotAfter().toInstant());
        return issued(now.plus(rest).minus(lifetime));
    }

    private static ClientIdentity issued(Instant at) {
        return new ServerCertificates(() -> at, new SecureRandom())
                .create(List.of("host"), Set.of());
    }

    private static void install(ClientIdentity identity, BareHost host, BareDaemon daemon) {
        var pem = IdentityPem.of(identity);
        host.write(daemon.directory() + "/server.crt", pem.certificate());
        host.write(daemon.directory() + "/server.key", pem.key());
    }
}
