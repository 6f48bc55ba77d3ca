package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.AclTarget;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.ServiceHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Compares what plans say about ACLs with pings between a container and its host, on Incus 7 with
/// real OVN and with a bridge. Every change goes through a plan file and most are undone.
@RealIncus
@RealContainers
@Timeout(900)
class AclTrafficIT {
    private static final NetworkAcl.Id ACL = new NetworkAcl.Id("default", "guard");
    private static final Container WEB = new Container("web", "198.51.100");
    private static final Container DB = new Container("db", "10.99.0");
    private static final AclTarget OVN = new AclTarget(new Entity.Network("default", "ovn0"), "");
    private static final AclTarget BRIDGE = new AclTarget(new Entity.Network("default", "br0"), "");

    @TempDir Path folder;
    private IncusCluster cluster;
    private ServiceHosts hosts;
    private LiveRequests console;

    /// A container with the second address of a /24.
    private record Container(String name, String prefix) {}

    @BeforeEach
    void start() throws Exception {
        cluster = IncusCluster.start(ClusterOptions.size(1).inNamespaces());
        hosts = new ServiceHosts(cluster, Map.of());
        hosts.startOvn();
        hosts.run(
                "m1",
                "ip address add 192.0.2.1/24 dev br-uplink && ip link set br-uplink up && ip route add 198.51.100.0/24 via 192.0.2.10");
        client("network set uplink ipv4.routes=198.51.100.0/24");
        client("network set ovn0 ipv4.nat=false");
        client("network create br0 ipv4.address=10.99.0.1/24 ipv6.address=none");
        client("profile create front");
        client("profile device add front eth0 nic network=ovn0");
        cluster.launch("web", "m1", "--profile=default", "--profile=front");
        cluster.launch("db", "m1", "--network=br0");
        for (var one : List.of(WEB, DB)) {
            var ip = "exec " + one.name() + " -- busybox ip ";
            client(ip + "address add " + one.prefix() + ".2/24 dev eth0");
            client(ip + "link set eth0 up");
            client(ip + "route add default via " + one.prefix() + ".1");
        }
        console = new LiveRequests(Peers.overSocket(cluster, "m1"));
    }

    @AfterEach
    void stop() {
        try (var _ = cluster;
                var _ = hosts;
                var _ = console) {
            // Closes them in reverse order, also after a failed start.
        }
    }

    @Test
    void forecastsWhatIsCutOff() throws Exception {
        console.run(saved(new ResourceRequest.Create(ACL, NetworkAcl.Update.EMPTY)));
        expectTraffic(true, true, WEB, DB);
        check(attach(OVN), false, false, WEB);
        check(attach(BRIDGE), false, false, DB);
        check(
                attach(new AclTarget(new Entity.Profile("default", "front"), "eth0")),
                false,
                false,
                WEB);
        check(
                attach(new AclTarget(new Entity.Instance("default", "web"), "eth0")),
                false,
                false,
                WEB);

        console.run(saved(rules("allow", "allow")));
        console.run(saved(attach(OVN)));
        console.run(saved(attach(BRIDGE)));
        check(rules("allow", ""), true, false, WEB, DB);
        check(rules("allow state=disabled", "allow"), false, true, WEB, DB);
        check(rules("allow; drop", "allow; drop protocol=tcp"), false, true, WEB, DB);
        check(
                rules(
                        "allow destination=203.0.113.9",
                        "allow protocol=icmp4; reject destination=0.0.0.0/0"),
                false,
                false,
                WEB,
                DB);
        check(rules("allow protocol=icmp4", "allow destination=192.0.2.0/24"), true, true, WEB, DB);
        console.run(saved(BRIDGE.detach(ACL.name(), console.client)));
        check(rules("allow-stateless", ""), false, false, WEB);
        check(rules("allow source=@external; drop source=@internal", ""), true, false, WEB);
        checkDefaultActions();
        checkDeletion();
    }

    private void checkDefaultActions() throws Exception {
        client("network set ovn0 security.acls.default.ingress.action=allow");
        check(rules("", ""), false, false, WEB);
        check(rules("", "allow protocol=icmp4"), true, true, WEB);
        client("network set ovn0 security.acls.default.egress.action=allow");
        check(rules("", ""), true, true, WEB);
        check(rules("", "drop"), true, false, WEB);
    }

    private void checkDeletion() throws Exception {
        var deletion = new ResourceRequest.Delete(List.of(ACL));
        assertThat(Planner.plan(deletion, PlanFacts.of(current(), "")).obstacles()).isNotEmpty();
        console.run(saved(OVN.detach(ACL.name(), console.client)));
        var before = client("network acl show guard");
        var deleted = console.run(saved(deletion));
        assertThat(client("network acl list -f csv")).isBlank();
        current();
        console.undo(deleted);
        assertThat(client("network acl show guard")).isEqualTo(before);
    }

    /// Checks that the plan says "cut off" for exactly the directions in which pings then fail.
    private void check(PlanRequest request, boolean in, boolean out, Container... containers)
            throws Exception {
        var plan = saved(request);
        for (var one : containers) {
            var said =
                    plan.sheet(PlanCase.ENGLISH).rows().stream()
                            .filter(row -> row.subject().equals(one.name()))
                            .findFirst()
                            .orElseThrow()
                            .action();
            assertThat(
                            Stream.of("incoming", "outgoing")
                                    .map(way ->
                                            !said.matches(
                                                    ".*cut off from all (traffic|" + way + ").*")))
                    .as(said)
                    .containsExactly(in, out);
        }
        var outcome = console.run(plan);
        expectTraffic(in, out, containers);
        console.undo(outcome);
        expectTraffic(true, true, containers);
    }

    /// Requires the result to last, since OVN applies a change after the server has answered.
    private void expectTraffic(boolean in, boolean out, Container... containers) {
        var ping = "busybox ping -c1 -W1 %s >/dev/null 2>&1 && echo true || echo false";
        for (var one : containers) {
            await().atMost(Duration.ofSeconds(45))
                    .during(Duration.ofMillis(500))
                    .untilAsserted(() ->
                            assertThat(
                                            Stream.of(
                                                            hosts.run(
                                                                    "m1",
                                                                    ping.formatted(
                                                                            one.prefix() + ".2")),
                                                            cluster.client(
                                                                    "exec",
                                                                    one.name(),
                                                                    "--",
                                                                    "sh",
                                                                    "-c",
                                                                    ping.formatted("192.0.2.1")))
                                                    .map(said -> said.contains("true")))
                                    .as(one.name())
                                    .containsExactly(in, out));
        }
    }

    private PlanRequest attach(AclTarget target) {
        return target.attach(ACL.name(), console.client);
    }

    private static PlanRequest rules(String ingress, String egress) {
        return new ResourceRequest.Edit(
                ACL, new NetworkAcl.Update("", parse(ingress), parse(egress), Map.of()), "");
    }

    private static List<AclRule> parse(String lines) {
        return Stream.of(lines.split("; "))
                .filter(line -> !line.isEmpty())
                .map(line ->
                        AclRule.parse(
                                "action="
                                        + line
                                        + (line.contains("state=") ? "" : " state=enabled")))
                .toList();
    }

    private PlannedChange saved(PlanRequest request) throws PlanFileException {
        var image = current();
        var file = folder.resolve("plan.yaml");
        PlanFormat.save(
                SavedPlan.of(
                        request,
                        PlanFacts.of(image, ""),
                        new PlannedCluster("test", "", cluster.fingerprint(), List.of("m1")),
                        PlanCase.ENGLISH),
                file);
        return new PlanApplication(
                        PlanFormat.open(file),
                        new AppliedPlans(folder, InstantSource.system()),
                        true)
                .plan(PlanFacts.of(image, ""), PlanCase.ENGLISH);
    }

    /// Waits until the console has read the latest change.
    private ClusterImage current() {

        return console.awaitImage(image ->
                image.pending().isEmpty()
                        && Stream.<ResourceKind<?, ?, ?>>of(
                                        NetworkAclKind.INSTANCE,
                                        ResourceKinds.NETWORK,
                                        ResourceKinds.PROFILE)
                                .allMatch(kind -> isCurrent(kind, image))
                        && image.instances().stream()
                                .allMatch(one ->
                                        one.writable()
                                                .equals(
                                                        console.client
                                                                .instances()
                                                                .get("default", one.name())
                                                                .value()
                                                                .writable())));
    }

    private <T> boolean isCurrent(ResourceKind<?, T, ?> kind, ClusterImage image) {
        Function<List<T>, Set<Object>> contents =
                all ->
                        all.stream()
                                .map(one ->
                                        List.of(kind.writable(one), Set.copyOf(kind.usedBy(one))))
                                .collect(Collectors.toSet());
        return contents.apply(kind.in(image)).equals(contents.apply(kind.list(console.client)));
    }

    private String client(String line) {
        return cluster.client(line.split(" "));
    }
}
