package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.ties.DeviceTie;
import dev.pileus.model.cluster.ties.NetworkTie;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.start.Outages;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.text.Remark;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Compares the decisions about devices and networks with the lists and the behaviour of real
/// servers. LXD 5.0 has no such lists.
class InstanceTiesIT {
    /// The entities of the metadata that begin with `network_`, and are no type of network.
    private static final Set<String> NOT_NETWORKS =
            Set.of("acl", "address_set", "forward", "integration", "load_balancer", "zone");

    @Test
    @RealIncus
    void onIncus() throws InterruptedException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2).inNamespaces());
                var server = Peers.overSocket(cluster, "m1")) {
            assertDecided(server);
            assertForeseen(cluster, server);
        }
    }

    @Test
    @RealIncus6
    void onIncus6() {
        try (var cluster = Incus6Cluster.start(ClusterOptions.size(1));
                var server = Peers.overSocket(cluster, "m1")) {
            assertDecided(server);
        }
    }

    @Test
    @RealPileus
    @RealContainers
    void onPileus() throws InterruptedException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(2).inNamespaces());
                var server = Peers.overSocket(cluster, "m1")) {
            assertDecided(server);
            assertForeseen(cluster, server);
        }
    }

    private static void assertDecided(ServerApi server) {
        var lists = server.server().configKeys(server.server().get()).configs();
        var undecided = new TreeSet<String>();
        var devices = new TreeSet<>(lists.getOrDefault("devices", Map.of()).keySet());
        lists.forEach((entity, groups) -> {
            var type = entity.replaceFirst("^network_", "");
            if (!type.equals(entity) && !NOT_NETWORKS.contains(type)) {
                devices.add(DeviceTie.nicOn(type));
                groups.values().stream()
                        .flatMap(group -> group.keys().stream())
                        .flatMap(key -> key.keySet().stream())
                        .filter(key -> NetworkTie.of(key).isEmpty())
                        .forEach(undecided::add);
            }
        });
        devices.stream().filter(type -> DeviceTie.of(type).isEmpty()).forEach(undecided::add);

        assertThat(devices).contains("disk");
        assertThat(undecided).as("device types and network keys without a decision").isEmpty();
    }

    private static void assertForeseen(RealCluster cluster, ServerApi server)
            throws InterruptedException {
        BridgedGuests.prepare(cluster);
        cluster.launch("web", "m1", BridgedGuests.withAddress("10.77.0.50"));
        cluster.launch("db", "m1", "-p", "default", "-p", BridgedGuests.PROFILE);
        cluster.client(
                "exec",
                "db",
                "--",
                "sh",
                "-ec",
                "ip link set eth0 up; ip address add 10.77.0.60/24 dev eth0");
        BridgedGuests.forward(cluster, "m1", "192.0.2.1", "10.77.0.50");
        cluster.client(
                "network",
                "forward",
                "create",
                BridgedGuests.BRIDGE,
                "192.0.2.2",
                "target_address=10.77.0.60",
                "--target=m1");

        var image = read(server);
        assertThat(Outages.announcesForward(move(image, "web"), "192.0.2.1")).isTrue();
        assertThat(Outages.announcesForward(move(image, "web"), "192.0.2.2")).isFalse();
        assertThat(Outages.announcesForward(move(image, "db"), "192.0.2.2")).isTrue();
        assertThat(evacuation(image).outages())
                .map(risk ->
                        risk.cause().likelihood()
                                + " "
                                + String.join("\t", risk.cause().arguments()))
                .containsExactlyInAnyOrder(
                        "CERTAIN 192.0.2.1\t80/tcp\tties\tm1", "CERTAIN 192.0.2.2\t*\tties\tm1");

        cluster.launch("twin", "m2", BridgedGuests.withAddress("10.77.0.50"));
        assertThat(evacuation(read(server)).failures())
                .filteredOn(StartRisk::isCertain)
                .map(risk -> String.join("\t", risk.cause().arguments()))
                .containsExactly("10.77.0.50\ttwin");
        cluster.client("stop", "--force", "web");
        cluster.client("move", "web", "--target=m2");
        assertThatThrownBy(() -> cluster.client("start", "web"))
                .hasMessageContaining("already defined on another NIC");
    }

    private static ClusterImage read(ServerApi server) throws InterruptedException {
        return FreshImage.read(
                server,
                EnumSet.allOf(UnreadPart.Part.class),
                Duration.ofSeconds(60),
                InstantSource.system());
    }

    private static EvacuationForecast evacuation(ClusterImage image) {
        return EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);
    }

    private static List<Remark> move(ClusterImage image, String name) {
        var commands = new StockCommands(image.server().product(), "");
        return InstanceMove.of(image, List.of(new InstanceKey("default", name)), "m2", commands)
                .cautions();
    }
}
