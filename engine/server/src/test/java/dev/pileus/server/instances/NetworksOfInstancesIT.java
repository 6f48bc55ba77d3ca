package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Containers reach each other, and the host, over the networks of their cluster. All members of
/// this one live on the same host: they share its bridges.
@RealPileus
@RealContainers
class NetworksOfInstancesIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void instancesGetAddressesAndNames(PileusCluster cluster) {
        define(
                cluster,
                "pltbr0",
                "ipv4.address=10.211.7.1/24",
                "ipv4.nat=true",
                "ipv6.address=fd42:211:7::1/64");
        try {
            launch(cluster, "n1", "m1", "pltbr0");
            launch(cluster, "n2", "m2", "pltbr0");
            cluster.takeAddress("n1");
            cluster.takeAddress("n2");
            assertThat(address(cluster, "n1")).startsWith("10.211.7.");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(cluster.client("list", "n1", "-f", "csv", "-c", "6"))
                                    .contains("fd42:211:7:"));
            assertThat(cluster.client("exec", "n2", "--", "busybox", "ping", "-4", "-c", "1", "n1"))
                    .contains("bytes from " + address(cluster, "n1"));
            for (var member : MEMBERS) {
                assertThat(
                                cluster.clientAt(
                                        member, "network", "list-leases", "pltbr0", "-f", "csv"))
                        .contains("n1,", address(cluster, "n1"), "n2,", address(cluster, "n2"));
            }
            assertThat(rules()).contains("ip saddr 10.211.7.0/24 ip daddr != 10.211.7.0/24 masq");

            // the member that serves the bridge is gone for a while: what is up goes on
            cluster.killDaemon("m1");
            cluster.startDaemon("m1");
            cluster.awaitOnline();
            assertThat(cluster.client("exec", "n2", "--", "busybox", "ping", "-4", "-c", "1", "n1"))
                    .contains("bytes from");

            cluster.client("network", "set", "pltbr0", "ipv4.address=10.211.8.1/24");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(cluster.client("network", "info", "pltbr0"))
                                    .contains("10.211.8.1")
                                    .doesNotContain("10.211.7.1"));
        } finally {
            cluster.tidy();
            cluster.client("network", "delete", "pltbr0");
        }
        await().atMost(TIMEOUT).until(() -> Files.notExists(link("pltbr0")));
        assertThat(rules()).doesNotContain("pltbr0");
        assertThat(ProcessHandle.allProcesses())
                .noneMatch(process ->
                        process.info().commandLine().orElse("").contains("networks/pltbr0/"));
    }

    /// An instance that calls itself like another does not get what is meant for that.
    @Test
    void namesCannotBeTaken(PileusCluster cluster) {
        define(cluster, "pltbr5", "ipv4.address=10.211.12.1/24", "ipv6.address=none");
        try {
            launch(cluster, "n7", "m1", "pltbr5");
            launch(cluster, "n8", "m1", "pltbr5");
            cluster.takeAddress("n7");
            cluster.takeAddress("n8", "n7");
            assertThat(cluster.client("network", "list-leases", "pltbr5", "-f", "csv"))
                    .contains("n7,", "n8,");
            assertThat(ping(cluster, "n8", "n7")).contains("bytes from " + address(cluster, "n7"));

            cluster.client("network", "set", "pltbr5", "dns.mode=dynamic");
            cluster.takeAddress("n8", "other");
            assertThat(cluster.client("network", "list-leases", "pltbr5", "-f", "csv"))
                    .contains("other,");
        } finally {
            cluster.tidy();
            cluster.client("network", "delete", "pltbr5");
        }
    }

    /// Until it may route again, whose change is refused as a whole where it cannot be made.
    @Test
    void instancesOfAClosedNetworkReachNobodyElse(PileusCluster cluster) {
        define(
                cluster,
                "pltbr3",
                "ipv4.address=10.211.10.1/24",
                "ipv6.address=none",
                "ipv4.routing=false");
        define(cluster, "pltbr4", "ipv4.address=10.211.11.1/24", "ipv6.address=none");
        try {
            launch(cluster, "n5", "m1", "pltbr3");
            launch(cluster, "n6", "m1", "pltbr4");
            cluster.takeAddress("n5");
            cluster.takeAddress("n6");
            var inside = address(cluster, "n5");
            assertThatThrownBy(() -> ping(cluster, "n6", inside))
                    .isInstanceOf(CommandFailedException.class);

            var port = "bridge.external_interfaces=nope";
            assertThatThrownBy(() ->
                            cluster.client("network", "set", "pltbr3", port, "--target", "m1"))
                    .hasMessageContaining("no interface \"nope\"");
            cluster.takeAddress("n5");

            cluster.client("network", "set", "pltbr3", "ipv4.routing=true");
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(CommandFailedException.class)
                    .until(() -> ping(cluster, "n6", inside).contains("bytes from"));
        } finally {
            cluster.tidy();
            cluster.client("network", "delete", "pltbr3");
            cluster.client("network", "delete", "pltbr4");
        }
    }

    private static String ping(PileusCluster cluster, String from, String to) {
        return cluster.client("exec", from, "--", "busybox", "ping", "-c", "1", "-W", "2", to);
    }

    @Test
    void aBridgeOfTheAdminIsUsedAsItIs(PileusCluster cluster) {
        Command.of("ip", "link", "add", "name", "pltbr1", "type", "bridge").output();
        try {
            define(cluster, "pltbr1", "ipv4.address=10.211.9.1/24", "ipv6.address=none");
            launch(cluster, "n3", "m3", "pltbr1");
            assertThat(Command.of("ip", "-brief", "address", "show", "pltbr1").output())
                    .doesNotContain("10.211.9.1");
            assertThat(link("pltbr1").resolve("brif")).isNotEmptyDirectory();
            cluster.tidy();
            cluster.client("network", "delete", "pltbr1");
            assertThat(link("pltbr1")).exists();
        } finally {
            Command.of("ip", "link", "delete", "pltbr1").output();
        }
    }

    private static void define(PileusCluster cluster, String network, String... config) {
        for (var member : MEMBERS) {
            cluster.client("network", "create", network, "--target", member);
        }
        var words = new String[config.length + 3];
        List.of("network", "create", network).toArray(words);
        System.arraycopy(config, 0, words, 3, config.length);
        cluster.client(words);
    }

    private static void launch(PileusCluster cluster, String name, String member, String network) {
        cluster.client(
                "launch", PileusCluster.IMAGE, name, "-q", "--target", member, "-n", network);
    }

    private static String address(PileusCluster cluster, String name) {
        return cluster.client("list", name, "-f", "csv", "-c", "4").split(" ", 2)[0];
    }

    private static String rules() {
        return Command.of("nft", "list", "ruleset").output();
    }

    private static Path link(String name) {
        return Path.of("/sys/class/net", name);
    }
}
