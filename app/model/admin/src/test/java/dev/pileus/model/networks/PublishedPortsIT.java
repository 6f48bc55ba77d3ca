package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.ServiceHosts;
import dev.pileus.testkit.WebGuests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Compares the marks of published ports with HTTP requests, on Incus 7 with real OVN and with a
/// bridge.
@RealIncus
@RealContainers
@Timeout(1200)
class PublishedPortsIT {
    private static final ForwardKind.Id FORWARD =
            new ForwardKind.Id("default", "ovn0", "192.0.2.130", "");
    private static final LoadBalancerKind.Id BALANCER =
            new LoadBalancerKind.Id("default", "ovn0", "192.0.2.131");
    private static final ForwardKind.Id BRIDGED =
            new ForwardKind.Id("default", "br0", "10.98.0.1", "m1");

    private final SoftAssertions softly = new SoftAssertions();
    private IncusCluster cluster;
    private ServiceHosts hosts;
    private WebGuests guests;
    private LiveRequests console;

    @BeforeEach
    void start() throws Exception {
        cluster = IncusCluster.start(ClusterOptions.size(2).inNamespaces());
        hosts = new ServiceHosts(cluster, Map.of());
        guests = new WebGuests(cluster, hosts);
        guests.startOvn();
        cluster.launch("web", "m1", "--network=ovn0");
        cluster.launch("shop", "m1", "--network=ovn0");
        guests.serve("web", "198.51.100.2");
        client("network acl create guard");
        console = new LiveRequests(Peers.overSocket(cluster, "m1"));
        console.awaitImage(image -> ForwardKind.INSTANCE.doubt(image).isEmpty());
    }

    @AfterEach
    void stop() {
        try (var _ = cluster;
                var _ = hosts;
                var _ = console) {
            softly.assertAll();
        }
    }

    @Test
    void marksAgreeWithTraffic() {
        checkTargets();
        checkAcls(FORWARD, "web");
        checkBalancer();
        checkPeers();
        checkBridge();
        checkMemberDown();
    }

    private void checkTargets() {
        publish(FORWARD, 8080, "198.51.100.2");
        expect(FORWARD, 8080, "Leads to a running instance", "web");
        publish(FORWARD, 8081, "198.51.100.77");
        expect(FORWARD, 8081, "No instance has this address", "");
        publish(FORWARD, 8082, "198.51.100.3");
        expect(FORWARD, 8082, "shop has not taken its address", "");
        client("stop --force shop");
        expect(FORWARD, 8082, "shop is not running", "");
        client("start shop");
        guests.serve("shop", "198.51.100.3");
        expect(FORWARD, 8082, "Leads to a running instance", "shop");
        client("exec shop -- busybox ip address add 198.51.100.77/24 dev eth0");
        expect(FORWARD, 8081, "Leads to a running instance", "shop");
    }

    private void checkAcls(ForwardKind.Id forward, String page) {
        var rule = "network acl rule add guard ingress protocol=tcp action=";
        client(rule + "allow destination_port=8080");
        client("network set " + forward.network() + " security.acls=guard");
        expect(forward, 8080, "No rule of ACL guard allows it", "");
        client(rule + "allow destination_port=80 source=192.0.2.1," + hosts.address("m2"));
        expect(forward, 8080, "ACL guard allows only some connections", page);
        client(rule + "allow destination_port=80");
        expect(forward, 8080, "ACL guard allows it", page);
        client(rule + "reject destination_port=1-1000");
        expect(forward, 8080, "A rule of ACL guard blocks it", "");
        client("network unset " + forward.network() + " security.acls");
        client("network acl rule remove guard ingress protocol=tcp --force");
    }

    private void checkBalancer() {
        var backends =
                Stream.of(
                                "name=web target_address=198.51.100.2",
                                "name=shop target_address=198.51.100.3")
                        .map(line -> JsonFields.parse(line + " target_port=80"))
                        .toList();
        var ports =
                Stream.of(80, 8080)
                        .map(port ->
                                JsonFields.parse("protocol=tcp listen_port=" + port)
                                        .with("target_backend", List.of("web", "shop")))
                        .toList();
        var keys =
                Map.of(
                        "healthcheck",
                        "true",
                        "healthcheck.interval",
                        "1",
                        "healthcheck.timeout",
                        "2");
        run(
                new ResourceRequest.Create(
                        BALANCER, new LoadBalancerKind.Update("", keys, backends, ports)));
        expect(BALANCER, 80, "2 of 2 healthy", "web|shop");
        cluster.client("exec", "shop", "--", "sh", "-c", "kill $(busybox cat /www/pid)");
        expect(BALANCER, 8080, "1 of 2 healthy shop fails its health check", "web");
        run(
                new ResourceRequest.Edit(
                        BALANCER,
                        new LoadBalancerKind.Update("", keys, backends, ports.subList(1, 2)),
                        ""));
        expect(BALANCER, 8080, "Unknown: the server reports health only if", "web");
    }

    private void checkPeers() {
        client(
                "network create ovn1 --type=ovn network=uplink ipv4.address=10.97.0.1/24 ipv4.nat=true ipv6.address=none");
        var here = new NetworkPeerKind.Id("default", "ovn0", "there");
        var back = new NetworkPeerKind.Id("default", "ovn1", "back");
        var content = NetworkPeerKind.Update.to("default", "ovn1");
        run(new ResourceRequest.Create(here, content));
        expectPeer(here, "Waits for a matching peer");
        run(new ResourceRequest.Create(back, NetworkPeerKind.Update.to("default", "ovn0")));
        expectPeer(here, "Established");
        var read = NetworkPeerKind.INSTANCE.read(console.client, here);
        run(new ResourceRequest.Edit(here, read.value().described("to the shop"), read.etag()));
        assertThat(client("network peer show ovn0 there")).contains("to the shop");
        run(DefinitionChange.deletion(back));
        expectPeer(here, "The other side is gone");
    }

    private void checkBridge() {
        client("network create br0 --target=m1");
        client("network create br0 --target=m2");
        client("network create br0 ipv4.address=10.99.0.1/24 ipv6.address=none");
        hosts.run("m1", "ip address add 10.98.0.1/32 dev lo");
        hosts.run("m2", "ip route add 10.98.0.1 via " + hosts.address("m1"));
        cluster.launch("near", "m1", "--network=br0");
        cluster.launch("far", "m2", "--network=br0");
        guests.serve("near", "10.99.0.2");
        guests.serve("far", "10.99.0.3");
        console.awaitImage(image ->
                image.definitions()
                        .network("default", "br0")
                        .filter(one -> one.status().equals("Created"))
                        .isPresent());
        eventually(() -> {
            var port = JsonFields.parse("protocol=tcp listen_port=80 target_address=10.99.0.2");
            var image = console.image();
            var network = image.definitions().network("default", "br0").orElseThrow();
            var marks = new PortMarks(NetworkSurvey.read(console.client, network, image));
            assertThat(marks.of(PortRoute.of(BRIDGED, port, List.of(port))).tone())
                    .as("the forecast of the first port")
                    .isEqualTo(Tone.OK);
        });
        publish(BRIDGED, 8080, "10.99.0.2");
        expect(BRIDGED, 8080, "Leads to a running instance", "near");
        publish(BRIDGED, 8081, "10.99.0.3");
        expect(BRIDGED, 8081, "far is on m2, but the forward is on m1", "");
        checkAcls(BRIDGED, "near");
        checkBrokenBridge();
    }

    private void checkBrokenBridge() {
        hosts.run("m1", "ip link set br0 down");
        expect(BRIDGED, 8080, "The bridge is down on the host of near", "");
        hosts.run("m1", "ip link delete br0");
        expect(BRIDGED, 8080, "The bridge is missing on the host of near", "");
        // An edit makes the server create the bridge again.
        client("network set br0 ipv4.nat=true");
        expect(BRIDGED, 8080, "near is not attached to the bridge", "");
        client("restart --force near");
        guests.serve("near", "10.99.0.2");
        expect(BRIDGED, 8080, "Leads to a running instance", "near");
    }

    private void checkMemberDown() {
        var remote = new ForwardKind.Id("default", "br0", "10.98.0.2", "m2");
        hosts.run("m2", "ip address add 10.98.0.2/32 dev lo");
        hosts.run("m1", "ip route add 10.98.0.2 via " + hosts.address("m2"));
        publish(remote, 8080, "10.99.0.3");
        cluster.killDaemon("m2");
        cluster.awaitStatus("m2", MemberStatus.OFFLINE);
        expect(remote, 8080, "Unknown: m2 does not answer", "far");
        expect(BRIDGED, 8080, "Leads to a running instance", "near");
        expect(FORWARD, 8080, "Leads to a running instance", "web");
        assertThat(LiveRequests.said(plan(DefinitionChange.deletion(remote)).obstacles()))
                .contains("No answer from m2");

        var edit = plan(publication(FORWARD, 8090, "198.51.100.2"));
        assertThat(LiveRequests.said(edit.cautions())).contains("No answer from m2");
        softly.assertThat(console.attempt(edit).isDone()).as("the edit").isFalse();
        expect(FORWARD, 8080, "Leads to a running instance", "web");
        softly.assertThat(client("network forward show ovn0 192.0.2.130")).doesNotContain("8090");
        softly.assertThat(console.attempt(plan(DefinitionChange.deletion(FORWARD))).isDone())
                .as("the deletion")
                .isFalse();
        softly.assertThat(client("network forward list ovn0 -f csv")).isBlank();
    }

    /// Waits for a mark, and for a page that matches a pattern. Asks from outside the network.
    private void expect(NetworkItem.Id id, int port, String mark, String page) {
        eventually(() -> {
            var image = console.image();
            var network = image.definitions().network("default", id.network()).orElseThrow();
            var marks = new PortMarks(NetworkSurvey.read(console.client, network, image));
            assertThat(
                            LiveRequests.said(
                                    PortRoute.on(network, image).stream()
                                            .filter(route ->
                                                    route.owner().equals(id)
                                                            && route.ports()
                                                                    .equals(Integer.toString(port)))
                                            .map(marks::of)
                                            .toList()))
                    .contains(mark);
            assertThat(guests.fetch(id.member().equals("m1") ? "m2" : "m1", id.name() + ":" + port))
                    .as("%s:%d, %s", id.name(), port, mark)
                    .matches(page);
        });
    }

    private void expectPeer(NetworkPeerKind.Id id, String mark) {
        var kind = NetworkPeerKind.INSTANCE;
        eventually(() ->
                assertThat(
                                LiveRequests.said(
                                        kind
                                                .find(id, console.image())
                                                .map(peer -> kind.mark(peer, console.image()))
                                                .stream()
                                                .toList()))
                        .contains(mark));
    }

    private void eventually(ThrowingRunnable check) {
        softly.assertThatCode(() ->
                        await().atMost(Duration.ofSeconds(45))
                                .pollInterval(Duration.ofSeconds(1))
                                .untilAsserted(check))
                .doesNotThrowAnyException();
    }

    private void publish(ForwardKind.Id id, int port, String target) {
        run(publication(id, port, target));
    }

    private PlanRequest publication(ForwardKind.Id id, int port, String target) {
        return ForwardKind.INSTANCE.publish(
                console.client,
                id,
                JsonFields.parse(
                        "protocol=tcp target_port=80 listen_port="
                                + port
                                + " target_address="
                                + target));
    }

    private void run(PlanRequest request) {
        console.run(plan(request));
    }

    private PlannedChange plan(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(console.image(), ""));
    }

    private String client(String line) {
        return cluster.client(line.split(" "));
    }
}
