package dev.pileus.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Real traffic over each type of network, between members in network namespaces. Member `mN` has
/// the cards `lanN` and `spareN`, all on one switch, which is a bridge in the namespace of `m1`.
@RealPileus
@RealContainers
class ClusterNetworksIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /// Matches the container's name, but not a byte of a random MAC address or DUID.
    private static final String NAME_C2 = "(?<![:\\w])c2(?![:\\w])";

    private PileusCluster cluster;

    @BeforeEach
    void start() {
        cluster = PileusCluster.start(ClusterOptions.size(2).inNamespaces());
        cluster.startNewcomer("m3");
        on("m1", "ip link add name switch up type bridge");
        for (var member : MEMBERS) {
            for (var card : List.of("lan" + member.charAt(1), "spare" + member.charAt(1))) {
                on(
                        "m1",
                        "ip link add name to-%1$s up master switch type veth peer name %1$s netns %2$d"
                                .formatted(card, cluster.member(member).pid()));
                // a bridge on the switch advertises its prefix, which would give the member a
                // second route
                cluster.inside(member, "tee", "/proc/sys/net/ipv6/conf/" + card + "/accept_ra")
                        .reading("0")
                        .output();
            }
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /// One journey, since each step needs the cluster that the first one completes.
    @Test
    void containersTalkOverEachTypeOfNetwork() {
        aMemberJoinsWithItsOwnParent();
        macvlanSpansMembers();
        aPhysicalCardGoesToOneContainerAndComesBack();
        anExternalInterfaceJoinsABridgeToTheLan();
        aMembersKeyAppliesWhileTheNetworkIsErrored();
        forwardsReachAContainer();
        leasesEndWithTheirInstance();
        aMemberIsReadyOnlyWithItsBridge();
        nothingIsLeft();
    }

    private void aMemberJoinsWithItsOwnParent() {
        for (var member : List.of("1", "2")) {
            incus(
                    "network create lan --type=macvlan parent=lan%1$s --target m%1$s"
                            .formatted(member));
            incus("network create br0 --target m" + member);
        }
        incus("network create lan --type=macvlan mtu=1400");
        incus(
                "network create br0 ipv4.address=10.77.0.1/24 ipv4.nat=true ipv6.address=fd42:77::1/64");

        var joins = new Joins(cluster, cluster.member("m3"));
        var request = joins.request("m3", cluster.joinToken("m3"));
        assertThatThrownBy(() -> joins.send(request))
                .hasMessageContaining("\"parent\" is required");
        request.put(
                "member_config",
                List.of(
                        Map.of(
                                "entity", "network", "name", "lan", "key", "parent", "value",
                                "lan3")));
        joins.send(request);
        assertThat(incus("network get lan parent --target m3")).isEqualTo("lan3");
        eventually(() -> assertThat(on("m3", "ip address")).contains("10.77.0.1/24"));
    }

    private void macvlanSpansMembers() {
        cluster.launch("c1", "m1", "--network", "lan");
        cluster.launch("c2", "m2", "--network", "br0");
        cluster.launch("c3", "m3");
        incus("network attach lan c3 lan eth1");
        in("c1", "ip address add 192.168.77.1/24 dev eth0");
        in("c3", "ip address add 192.168.77.3/24 dev eth1");
        pingsOverTheLan("c3");
        assertThat(in("c3", "ip link show eth1")).contains("mtu 1400");
        assertThat(incus("network info lan --target m3"))
                .contains(on("m3", "cat /sys/class/net/lan3/address"));

        refused("assigns no addresses", "config device set c3 lan ipv4.address=192.168.77.9");
        refused("no interface \"lan1\"", "network set lan parent=lan1 --target m3");
        refused("not supported", "network set lan vlan=7");
        refused("does not support forwards", "network forward create lan 192.0.2.1");
        incus("network detach lan c3");
        assertThat(in("c3", "ip link")).doesNotContain("eth1");
    }

    private void aPhysicalCardGoesToOneContainerAndComesBack() {
        incus("network create card --type=physical parent=switch --target m1");
        incus("network create card --type=physical parent=spare2 --target m2");
        incus("network create card --type=physical parent=spare3 --target m3");
        incus("network create card --type=physical");
        refused("has addresses", "network set card parent=eth0 --target m3");
        var address = on("m3", "cat /sys/class/net/spare3/address");
        ThrowingRunnable isBack =
                () -> assertThat(on("m3", "ip link show spare3")).contains(address, "mtu 1500");

        // under a name that the host has too
        incus(
                "config device add c3 card nic network=card name=eth0 mtu=1300 hwaddr=02:00:00:00:77:03");
        in("c3", "ip address add 192.168.77.3/24 dev eth0");
        pingsOverTheLan("c3");
        refused("in use by another instance", "config device add c3 again nic network=card");
        incus("config device remove c3 card");
        eventually(isBack);

        incus("config device add c3 card nic network=card name=eth0");
        incus("restart c3 --force");
        assertThat(in("c3", "ip link show eth0")).contains(address);
        incus("stop c3 --force");
        eventually(isBack);
        incus("config device remove c3 card");

        // a parent that is a bridge takes ports
        incus("config device add c1 card nic network=card name=eth1");
        assertThat(on("m1", "ls /sys/class/net/switch/brif")).contains("veth");
        incus("config device remove c1 card");
        incus("network delete card");
    }

    private void anExternalInterfaceJoinsABridgeToTheLan() {
        refused("has addresses", "network set br0 bridge.external_interfaces=eth0 --target m2");
        incus("network set br0 bridge.external_interfaces=spare2 --target m2");
        in("c2", "ip address add 192.168.77.2/24 dev eth0");
        pingsOverTheLan("c2");
        incus("network unset br0 bridge.external_interfaces --target m2");
        eventually(() -> assertThat(on("m2", "ip link show spare2")).doesNotContain("master"));
    }

    private void aMembersKeyAppliesWhileTheNetworkIsErrored() {
        incus("network create half --target m1");
        incus("network create half --target m2");
        incus("network create half bridge.external_interfaces=nope --target m3");
        refused("Errored", "network create half ipv4.address=none ipv6.address=none");
        incus("network set half bridge.external_interfaces=spare2 --target m2");
        eventually(() -> assertThat(on("m2", "ip link show spare2")).contains("master half"));
        incus("network delete half");
    }

    private void forwardsReachAContainer() {
        incus("config device set c2 eth0 ipv4.address=10.77.0.20");
        cluster.takeAddress("c2");
        in("c2", "ip address add fd42:77::20/64 dev eth0");
        in("c2", "mkdir /www");
        cluster.client("exec", "c2", "--", "sh", "-c", "echo served > /www/index.html");
        in("c2", "httpd -p 8080 -h /www");
        var host = cluster.member("m2").address().getHost();

        refused(
                "the address of member \"m2\"",
                "network forward create br0 %s target_address=10.77.0.20 --target m2"
                        .formatted(host));
        incus("network forward create br0 %s --target m2".formatted(host));
        incus("network forward port add br0 %s tcp 80-81 10.77.0.20 8079-8080".formatted(host));
        ThrowingRunnable isServed =
                () -> assertThat(on("m3", fetch(host + ":81"))).isEqualTo("served");
        eventually(isServed);
        assertThat(on("m2", fetch(host + ":81"))).isEqualTo("served");
        assertThat(cluster.client("exec", "c2", "--", "sh", "-c", fetch(host + ":81")))
                .isEqualTo("served");

        on("m3", "ip route add 192.0.2.7 via " + host);
        incus("network forward create br0 192.0.2.7 target_address=10.77.0.20 --target m2");
        eventually(() -> assertThat(on("m3", fetch("192.0.2.7:8080"))).isEqualTo("served"));

        on("m2", "ip address add 2001:db8::2/64 dev eth0 nodad");
        on("m3", "ip address add 2001:db8::3/64 dev eth0 nodad");
        incus("network forward create br0 2001:db8::2 --target m2");
        incus("network forward port add br0 2001:db8::2 tcp 80 fd42:77::20 8080");
        eventually(() -> assertThat(on("m3", fetch("[2001:db8::2]"))).isEqualTo("served"));
        assertThat(incus("network forward list br0 -f csv")).contains("192.0.2.7,,10.77.0.20,0,m2");
        assertThat(on("m1", "nft list ruleset")).doesNotContain("dnat");

        cluster.killDaemon("m2");
        on("m2", "nft delete table inet pileus-forwards_br0");
        cluster.startDaemon("m2");
        cluster.awaitOnline();
        eventually(isServed);

        incus("network forward delete br0 " + host);
        assertThatThrownBy(() -> on("m3", fetch(host + ":81"))).hasMessageContaining("refused");
    }

    private void leasesEndWithTheirInstance() {
        var server = on("m2", "cat " + file("m2", "pid"));
        assertThat(on("m2", "cat " + file("m2", "leases"))).contains("10.77.0.20");
        incus("stop c2 --force");
        incus("move c2 --target m3");
        eventually(() ->
                assertThat(
                                on(
                                        "m2",
                                        "cat %s %s"
                                                .formatted(
                                                        file("m2", "leases"),
                                                        file("m2", "merged"))))
                        .doesNotContain("10.77.0.20")
                        .doesNotContainPattern(NAME_C2));
        assertThat(on("m2", "cat " + file("m2", "pid")))
                .as("dnsmasq was not restarted")
                .isEqualTo(server);

        incus("config device unset c2 eth0 ipv4.address");
        incus("start c2");
        cluster.takeAddress("c2");
        assertThat(incus("network list-leases br0 -f csv").lines())
                .filteredOn(lease -> lease.startsWith("c2,"))
                .singleElement()
                .asString()
                .endsWith("m3");
        assertThat(on("m3", "cat " + file("m3", "leases"))).containsPattern(NAME_C2);
        incus("delete c1 c2 c3 --force");
        eventually(() ->
                assertThat(on("m3", "cat " + file("m3", "leases"))).doesNotContainPattern(NAME_C2));
    }

    private void aMemberIsReadyOnlyWithItsBridge() {
        cluster.stopDaemon("m3");
        on("m3", "ip link delete br0");
        cluster.startDaemon("m3");
        assertThat(on("m3", "ip address show br0")).contains("10.77.0.1/24");
        cluster.awaitOnline();
    }

    private void nothingIsLeft() {
        incus("network forward create br0 192.0.2.8 target_address=10.77.0.20 --target m3");
        incus("cluster remove m3");
        assertThat(incus("network forward list br0 -f csv")).doesNotContain("192.0.2.8");
        incus("network delete br0");
        incus("network delete lan");
        for (var member : MEMBERS) {
            eventually(() -> {
                assertThat(on(member, "nft list ruleset")).isEmpty();
                assertThat(on(member, "ls /sys/class/net").lines())
                        .allMatch(name -> name.matches("lo|eth0|switch|(to-)?(lan|spare)\\d"));
            });
        }
    }

    private String file(String member, String suffix) {
        return cluster.member(member).stateDir() + "/networks/br0/dnsmasq." + suffix;
    }

    private static String fetch(String address) {
        return "busybox timeout 30 busybox wget -q -Y off -O - http://" + address + "/";
    }

    private void pingsOverTheLan(String instance) {
        eventually(() ->
                assertThat(in(instance, "ping -c 1 -W 2 192.168.77.1")).contains("bytes from"));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(CommandFailedException.class)
                .untilAsserted(assertion);
    }

    private void refused(String text, String command) {
        assertThatThrownBy(() -> incus(command)).hasMessageContaining(text);
    }

    private String incus(String command) {
        return cluster.clientAt("m1", command.split(" ", -1));
    }

    private String in(String instance, String command) {
        return incus("exec %s -- busybox %s".formatted(instance, command));
    }

    private String on(String member, String command) {
        return cluster.inside(member, command.split(" ", -1)).output();
    }
}
