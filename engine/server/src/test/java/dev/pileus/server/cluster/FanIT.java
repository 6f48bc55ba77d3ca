package dev.pileus.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.StockClients;
import dev.pileus.testkit.StockHome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life of a fan on members in network namespaces, driven by the stock `lxc`.
@RealPileus
@RealContainers
@StockClients
class FanIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

    /// Requests a lease and applies it, as the images of distributions do.
    private static final String DHCP =
            """
            echo '#!/bin/sh
            [ "$1" = bound ] || exit 0
            busybox ip address flush dev eth0
            busybox ip address add $ip/$mask dev eth0
            busybox ip route add default via $router
            echo nameserver $dns > /etc/resolv.conf
            echo search $domain >> /etc/resolv.conf
            echo $ip > /etc/address' > /etc/dhcp.sh
            busybox chmod 755 /etc/dhcp.sh
            busybox udhcpc -n -q -t 20 -i eth0 -s /etc/dhcp.sh >/dev/null 2>&1
            busybox cat /etc/address\
            """;

    /// A VXLAN header with the fan's identifier, and an Ethernet frame of an experimental type.
    private static final String PACKET =
            "\\x08\\0\\0\\0\\xf0\\0\\0\\0\\xff\\xff\\xff\\xff\\xff\\xff\\x02\\0\\0\\0\\0\\x01\\x88\\xb5test";

    private final PileusCluster cluster =
            PileusCluster.start(ClusterOptions.size(3).inNamespaces());

    private final Map<String, String> leases = new ConcurrentHashMap<>();

    @TempDir Path folder;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void connectsInstancesOfAllMembers() {
        cluster.startNewcomer("m4");
        create();
        admitsOnlyMembers();
        reachesByAddressAndName();
        translatesOnlyWhatLeavesTheOverlay();
        survivesRestarts();
        followsAMove();
        changesItsUnderlay();
        followsAJoin();
        followsAnAddressChange();
        followsARemoval();
        leavesNothing();
    }

    private void create() {
        MEMBERS.forEach(member -> lxc("network", "create", "fan0", "--target", member));
        assertThatThrownBy(() -> lxc("network", "create", "fan0", "bridge.mode=fan"))
                .hasMessageContaining("No default gateway for IPv4; set fan.underlay_subnet");
        // no host has this address, so the route leads nowhere
        run("m1", "ip route add default via " + cluster.subnet().replace("0/24", "254"));
        lxc("network", "create", "fan0", "bridge.mode=fan", "fan.underlay_subnet=auto");
        run("m1", "ip route delete default");
        assertThat(lxc("network", "get", "fan0", "fan.underlay_subnet"))
                .isEqualTo(cluster.subnet());
        assertThat(lxc("network", "info", "fan0", "--target", "m2"))
                .contains("240.12.0.1/24", "MTU: 1450");
        for (var member : MEMBERS) {
            eventually(() -> assertThat(routes(member)).hasSize(2));
        }
    }

    private void admitsOnlyMembers() {
        var send = "printf '%s' > /dev/udp/%s/8472".formatted(PACKET, host("m1"));
        var count = "cat /sys/class/net/fan0-fan/statistics/rx_packets";
        assertThat(run("m1", count)).isEqualTo("0");
        run("m4", send);
        run("m2", send);
        eventually(() -> assertThat(run("m1", count)).isNotEqualTo("0"));
        assertThat(run("m1", count)).isEqualTo("1");
    }

    private void reachesByAddressAndName() {
        for (var n = 1; n <= 3; n++) {
            cluster.launch("c" + n, "m" + n, "--network", "fan0");
            assertThat(lease("c" + n)).startsWith("240.1" + n + ".0.");
        }
        assertReaches("c1", "c2");
        assertReaches("c2", "c3");
        assertReaches("c3", "c1");
        assertThat(sh("c1", "busybox ip address show eth0")).contains("mtu 1450", "/24");
        eventually(() -> sh("c1", "busybox ping -c 1 -W 2 -s 1422 c3"));
        assertThat(lxc("network", "list-leases", "fan0"))
                .contains(address("c1"), address("c2"), address("c3"));
    }

    private void translatesOnlyWhatLeavesTheOverlay() {
        run(
                "m2",
                "nft 'add table ip test; add chain ip test c { type filter hook forward priority 0; };"
                        + " add rule ip test c iifname fan0-fan ip saddr != %s drop'"
                                .formatted(address("c1")));
        assertReaches("c1", "c2");
        run("m2", "nft delete table ip test");
        // m4 has no route to the overlay
        sh("c1", "busybox ping -c 1 -W 30 " + host("m4"));
    }

    private void survivesRestarts() {
        cluster.killDaemon("m3");
        assertReaches("c1", "c3");
        cluster.powerOff("m3");
        // repeated, since the cluster may have lost its leader and refuse the command
        eventually(() -> assertThat(lookUp("c1", "c2")).contains(address("c2")));
        eventually(() -> assertThat(lookUp("c1", "missing")).contains("NXDOMAIN"));
        run("m3", "ip link delete fan0-fan; ip link delete fan0; nft flush ruleset");
        cluster.reconnect("m3");
        cluster.startDaemon("m3");
        cluster.awaitOnline();
        eventually(() -> lease("c3"));
        assertReaches("c3", "c1");
        assertReaches("c1", "c3");
    }

    private void followsAMove() {
        lxc("stop", "--force", "c2");
        lxc("move", "c2", "--target", "m3");
        lxc("start", "c2");
        assertThat(lease("c2")).startsWith("240.13.0.");
        assertReaches("c1", "c2");
        assertReaches("c3", "c2");
        assertThat(lookUp("c1", "c2")).doesNotContain("240.12.");
        lxc("delete", "--force", "c2");
        eventually(() -> assertThat(lookUp("c1", "c2")).contains("NXDOMAIN"));
    }

    /// Afterwards the underlay is not the subnet of the cluster addresses.
    private void changesItsUnderlay() {
        run("m1", "ip address add 192.0.2.1/24 dev eth0");
        run("m2", "ip address add 192.0.2.2/24 dev eth0");
        assertThatThrownBy(() -> lxc("network", "set", "fan0", "fan.underlay_subnet=192.0.2.0/24"))
                .hasMessageContainingAll("m3", "no address in the fan underlay 192.0.2.0/24");
        run("m3", "ip address add 192.0.2.3/24 dev eth0");
        lxc("network", "set", "fan0", "fan.underlay_subnet=192.0.2.0/24");
        eventually(() -> assertThat(lease("c1")).startsWith("240.1.0."));
        eventually(() -> assertThat(lease("c3")).startsWith("240.3.0."));
        assertReaches("c1", "c3");
    }

    private void followsAJoin() {
        var joins = new Joins(cluster, cluster.member("m4"));
        var request = joins.request("m4", cluster.joinToken("m4"));
        assertThatThrownBy(() -> joins.send(request))
                .hasMessageContaining("no address in the fan underlay 192.0.2.0/24");
        run("m4", "ip address add 192.0.2.4/24 dev eth0");
        joins.send(request);
        cluster.launch("c4", "m4", "--network", "fan0");
        assertThat(lease("c4")).startsWith("240.4.0.");
        assertReaches("c1", "c4");
        assertReaches("c4", "c3");
    }

    private void followsAnAddressChange() {
        run("m4", "ip address delete 192.0.2.4/24 dev eth0; ip address add 192.0.2.44/24 dev eth0");
        eventually(() ->
                assertThat(routes("m1"))
                        .containsExactly("240.2.0.0/24", "240.3.0.0/24", "240.44.0.0/24"));
        eventually(() -> assertThat(lease("c4")).startsWith("240.44.0."));
        assertReaches("c1", "c4");
    }

    private void followsARemoval() {
        lxc("delete", "--force", "c4");
        lxc("cluster", "remove", "m4");
        for (var member : MEMBERS) {
            eventually(() -> assertThat(traces(member)).doesNotContain("192.0.2.44", "240.44.0.0"));
        }
        eventually(() -> assertThat(traces("m4")).doesNotContain("fan0", "240.0.0.0"));
        assertReaches("c1", "c3");
    }

    private void leavesNothing() {
        lxc("delete", "--force", "c1", "c3");
        lxc("network", "delete", "fan0");
        for (var member : MEMBERS) {
            assertThat(traces(member)).doesNotContain("fan0", "240.0.0.0");
            assertThat(cluster.member(member).stateDir().resolve("networks/fan0")).doesNotExist();
        }
    }

    private void assertReaches(String from, String to) {
        var address = address(to);
        eventually(() -> sh(from, "busybox ping -c 1 -W 2 " + address));
        eventually(() ->
                assertThat(sh(from, "busybox ping -c 1 -W 2 " + to + ".incus"))
                        .contains("(" + address + ")"));
    }

    private String lookUp(String from, String name) {
        return sh(from, "busybox nslookup -type=a " + name + ".incus 2>&1 || true");
    }

    private String address(String instance) {
        return Objects.requireNonNull(leases.get(instance));
    }

    private String lease(String instance) {
        leases.put(instance, sh(instance, DHCP));
        return address(instance);
    }

    private List<String> routes(String member) {
        return run(member, "ip route show dev fan0-fan proto static")
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    private String traces(String member) {
        return run(
                member,
                "ip link; ip route show table all; ip neighbour show nud permanent; bridge fdb; nft list ruleset");
    }

    private String host(String member) {
        return cluster.member(member).address().getHost();
    }

    private String run(String member, String script) {
        return cluster.inside(member, "bash", "-ec", script).output();
    }

    private String sh(String instance, String script) {
        return lxc("exec", instance, "--", "sh", "-ec", script);
    }

    private String lxc(String... arguments) {
        var home = new StockHome(folder.resolve("home"), cluster.member("m1").stateDir());
        return home.lxc(arguments).output();
    }

    private static void eventually(ThrowingCallable assertion) {
        await().atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> assertThatCode(assertion).doesNotThrowAnyException());
    }
}
