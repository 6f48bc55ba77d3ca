package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The bridge of a server that has its host to itself.
@StockClients
@RealContainers
class BridgesIT {
    private static final String BRIDGE = "pltbr6";
    private static final Path LINK = Path.of("/sys/class/net", BRIDGE);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir Path folder;

    @Test
    void existsAtOnceAndLeasesStaticAddresses() throws IOException {
        try (var server = LoneServer.start(folder)) {
            server.incus(
                    "network",
                    "create",
                    BRIDGE,
                    "ipv4.address=10.211.13.1/24",
                    "ipv6.address=fd42:211:13::1/64",
                    "ipv6.dhcp=false");
            assertThat(Command.of("ip", "address", "show", BRIDGE).output())
                    .contains("10.211.13.1/24");
            server.member.restartWithHost();
            assertThat(LINK).exists();

            server.incus("init", "busybox", "c1", "-q");
            server.incus(
                    "config",
                    "device",
                    "add",
                    "c1",
                    "eth0",
                    "nic",
                    "network=" + BRIDGE,
                    "ipv4.address=10.211.13.77");
            server.incus("start", "c1");
            assertThat(lease(server, "c1")).contains("lease of 10.211.13.77 obtained");
            assertThat(server.incus("network", "list-leases", BRIDGE, "-f", "csv"))
                    .containsOnlyOnce("10.211.13.77")
                    .contains("STATIC");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(server.incus("list", "c1", "-f", "csv", "-c", "6"))
                                    .contains("fd42:211:13:"));

            // the copy gets the address once the original is gone, although its lease has not
            // expired
            server.incus("copy", "c1", "c2");
            server.refuses("IP address \"10.211.13.77\" already defined", "start", "c2");
            server.incus("delete", "c1", "--force");
            server.incus("network", "set", BRIDGE, "ipv6.dhcp=true", "ipv6.dhcp.stateful=true");
            server.incus("config", "device", "set", "c2", "eth0", "ipv6.address=fd42:211:13::77");
            server.incus("start", "c2");
            assertThat(lease(server, "c2")).contains("lease of 10.211.13.77 obtained");

            refusesKeysThatWouldTakeItDown(server);
            announcesNamesAndRoutes(server);
            warnsOfAKeyThatAnEarlierReleaseStored(server);

            server.incus("delete", "c2", "--force");
            server.incus("network", "delete", BRIDGE);
            assertThat(LINK).doesNotExist();
        }
    }

    private static void refusesKeysThatWouldTakeItDown(LoneServer server) {
        server.refuses(
                "\"security.acls\" is not supported",
                "network",
                "set",
                BRIDGE,
                "security.acls=web");
        server.refuses("in \"nonsense\"", "network", "set", BRIDGE, "raw.dnsmasq=nonsense");
        server.refuses("soon", "network", "set", BRIDGE, "ipv6.dhcp.expiry=soon");
        server.refuses("no room", "network", "set", BRIDGE, "ipv4.address=10.211.13.1/32");
    }

    private static void announcesNamesAndRoutes(LoneServer server) {
        server.incus(
                "network",
                "set",
                BRIDGE,
                "dns.search=a.test, b.test",
                "dns.nameservers=10.211.13.53,fd42:211:13::53",
                "ipv4.dhcp.routes=0.0.0.0/0,10.211.13.1",
                "ipv4.routes=10.211.113.0/24",
                "ipv6.routes=fd42:211:113::/64");
        server.incus("restart", "c2", "--force");
        var printOptions =
                "printf '#!/bin/sh\\nbusybox env' >/show; busybox chmod +x /show; busybox udhcpc -n -q -t 20 -i eth0 -s /show";
        assertThat(server.incus("exec", "c2", "--", "sh", "-c", printOptions).lines())
                .contains(
                        "search=a.test b.test",
                        "dns=10.211.13.53",
                        "staticroutes=0.0.0.0/0 10.211.13.1");
        assertThat(routes()).contains("10.211.113.0/24", "fd42:211:113::/64");

        server.incus("network", "set", BRIDGE, "ipv4.routes=", "ipv6.routes=");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(routes())
                                .doesNotContain("10.211.113.0/24", "fd42:211:113::/64"));
    }

    private static void warnsOfAKeyThatAnEarlierReleaseStored(LoneServer server) {
        server.incus(
                "admin",
                "sql",
                "global",
                "INSERT INTO networks_config (network_id, key, value) SELECT id, 'dns.zone.forward', 'old' FROM networks");
        server.incus("network", "set", BRIDGE, "dns.domain=lab");
        server.incus("restart", "c2", "--force");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(server.incus("warning", "list"))
                                .contains("Network key has no effect"));
    }

    private static String routes() {
        return Command.of("ip", "route", "show", "table", "all", "dev", BRIDGE).output();
    }

    private static String lease(LoneServer server, String instance) {
        return server.incus(
                "exec", instance, "--", "sh", "-c", "busybox udhcpc -n -q -t 20 -i eth0 2>&1");
    }
}
