package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RunningCommand;
import dev.pileus.trust.IdentityPem;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Joins a server whose host is set up in ways that its API does not show.
class JoinHostIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(2).inNamespaces();
    private static final String DNS_SERVER =
            "import signal, socket; s = socket.create_server(('', 53)); signal.pause()";

    @TempDir Path home;

    @SuppressWarnings("NullAway.Init") // Each test starts its own kind of cluster.
    private JoinSite site;

    @Test
    @RealIncus
    void onIncus() throws IOException {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            checksWhatTheDaemonWillMeet(cluster);
        }
    }

    @Test
    @RealIncus6
    void onIncus6() throws IOException {
        try (var cluster = Incus6Cluster.start(OPTIONS)) {
            checksWhatTheDaemonWillMeet(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws IOException {
        try (var cluster = LxdCluster.start(OPTIONS)) {
            checksWhatTheDaemonWillMeet(cluster);
        }
    }

    private void checksWhatTheDaemonWillMeet(RealCluster cluster) throws IOException {
        site = new JoinSite(cluster, home);
        site.createNetwork("lan", "", "ipv4.address=10.77.0.1/24 ipv6.address=none");
        for (var member : List.of("m1", "m2")) {
            site.client(
                    "storage create files dir source=%s --target %s"
                            .formatted(site.folder(member), member));
        }
        site.client("storage create files dir");
        cluster.startNewcomer("m3");
        try (var server = new GateProxy(home.resolve("server"), cluster.socket("m3"))) {
            assertThat(site.plan(4, "join m3 --server unix:" + home.resolve("server")))
                    .contains("files would go onto the system disk");
            refuses("--address localhost:8443", "localhost means 127.0.0.1");
            refuses("--address 127.0.1.1:8443", "No other host can reach 127.0.1.1");
            subnetAndDns();
            certificateOfAWrongClock();
            folderThatTheUnitHides();
            proxyOfTheDaemon();
            bridgeThatFailsAfterTheCheck(server);
        }
    }

    private void subnetAndDns() {
        inside("ip link add docker0 type bridge; ip address add 10.77.0.9/24 dev docker0");
        refuses("", "docker0 on the server has 10.77.0.0/24");
        inside("ip link delete docker0");
        try (var _ = dnsServer()) {
            refuses("", "python3 on the server listens on port 53");
        }
    }

    private void certificateOfAWrongClock() throws IOException {
        var state = site.cluster().member("m3").stateDir();
        var early =
                IdentityPem.of(
                        new ServerCertificates(
                                        () -> Instant.now().plus(Duration.ofDays(9)),
                                        new SecureRandom())
                                .create(List.of("m3"), Set.of()));
        Files.writeString(state.resolve("server.crt"), early.certificate());
        Files.writeString(state.resolve("server.key"), early.key());
        restart();
        refuses("", "The certificate of the server is valid only from");
        Files.delete(state.resolve("server.crt"));
        Files.delete(state.resolve("server.key"));
    }

    private void folderThatTheUnitHides() {
        restart(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs -o ro none %s; exec \"$0\" \"$@\"".formatted(site.folder("m3")));
        refuses("", "The daemon cannot write to " + site.folder("m3"));
    }

    /// A server that passes the check goes on to join with that proxy.
    private void proxyOfTheDaemon() {
        restart("env", "https_proxy=http://admin:hunter2@127.0.0.1:9");
        var told = Json.mapper().readValue(site.clientAt("m3", "query /1.0"), Server.class);
        if (Capabilities.of(told).cluster().joinsThroughProxy()) {
            assertThat(site.plan(4, request("")))
                    .contains("through the proxy 127.0.0.1:9")
                    .doesNotContain("hunter2");
            var members = site.cluster().member("m1").address().getHost() + "/16";
            restart("env", "https_proxy=http://127.0.0.1:9", "no_proxy=" + members);
        }
    }

    private void bridgeThatFailsAfterTheCheck(GateProxy server) {
        site.plan(0, request(""));
        var dns = new AtomicReference<RunningCommand>();
        try {
            assertThat(site.applyWithBeforeJoin(5, server, () -> dns.set(dnsServer())))
                    .contains("m3 has joined, but cannot use lan", "dnsmasq");
            assertThat(site.pileus(1, "diagnose --connect " + site.socket("m1")))
                    .contains("m3: It cannot use a pool or network");
        } finally {
            Optional.ofNullable(dns.get()).ifPresent(RunningCommand::close);
        }
    }

    private RunningCommand dnsServer() {
        var running =
                RunningCommand.start(site.cluster().inside("m3", "python3", "-c", DNS_SERVER));
        await().until(() -> inside("ss -Hltn sport = :53").contains(":53"));
        return running;
    }

    private String inside(String script) {
        return site.cluster().inside("m3", "sh", "-ec", script).output();
    }

    private void restart(String... wrapper) {
        site.cluster().killDaemon("m3");
        site.cluster().wrapDaemon("m3", wrapper);
        site.cluster().startDaemon("m3");
    }

    private String request(String options) {
        return "join m3 --server unix:%s --set pool:files:source=%s %s"
                .formatted(home.resolve("server"), site.folder("m3"), options)
                .strip();
    }

    private void refuses(String options, String words) {
        assertThat(site.plan(4, request(options))).contains(words);
    }
}
