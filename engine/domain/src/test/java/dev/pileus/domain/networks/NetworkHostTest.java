package dev.pileus.domain.networks;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.database.Batch;
import dev.pileus.domain.peers.NoPeers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NetworkHostTest extends NetworksFixture {
    @Test
    void releasesTheLeasesOfAnInstanceThatHasLeft() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var nics = new FakeNics(List.of());
        var host = new NetworkHost(networks, new NetworkLeases(networks, new NoPeers(), nics));
        nics.byInstance.putAll(Map.of(1L, "02:00:00:00:00:01", 2L, "02:00:00:00:00:02"));
        nics.byInstance
                .values()
                .forEach(address -> host.connect(HERE, "br0", new Reservation(address, "c")));
        host.followInstances();
        assertThat(bridges.plugged("br0")).hasSize(2);
        nics.byInstance.remove(1L);
        host.followInstances();
        assertThat(bridges.plugged("br0")).containsExactly("02:00:00:00:00:02");
    }

    @Test
    void theBridgeComesAndGoesWithItsNetworkAndItsHost() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        assertThat(bridges.up).containsOnlyKeys("br0");
        var stopping = host(networks, List.of());
        stopping.release();
        stopping.follow();
        assertThat(bridges.up).isEmpty();
        host(networks, List.of()).follow();
        assertThat(bridges.up).containsOnlyKeys("br0");
        networks.delete(HERE, "br0");
        assertThat(bridges.up).isEmpty();
    }

    @Test
    void aBridgeStaysDownWhileItsNetworkIsBeingDeleted() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        requireNonNull(database)
                .write(Batch.builder().run("UPDATE networks SET state = 2").build());
        bridges.tearDown("br0");
        host(networks, List.of()).follow();
        assertThat(bridges.up).isEmpty();
    }

    @Test
    void theStartAddsMissingBridgesAndTouchesNoOthers() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        create(networks, "br1", Map.of());
        bridges.tearDown("br0");
        var newer = new LocalNetwork("br1", Map.of("bridge.mtu", "1400"));
        bridges.bringUp(newer);
        bridges.bringUp(new LocalNetwork("br2", Map.of()));
        host(networks, List.of()).start();
        assertThat(bridges.up).containsOnlyKeys("br0", "br1", "br2").containsEntry("br1", newer);
    }

    @Test
    void aBrokenBridgeDoesNotHoldUpTheStart() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        bridges.tearDown("br0");
        bridges.broken = true;
        var host = host(networks, List.of());
        assertThat(host.hasStarted()).isFalse();
        host.start();
        assertThat(host.hasStarted()).isTrue();
    }

    @Test
    void aMemberThatHasTheBridgeAppliesItsKeyWhileTheNetworkIsErrored() {
        var networks = cluster();
        var ports = "bridge.external_interfaces";
        networks.define(HERE, "m1", network(Map.of()));
        networks.define(HERE, "m2", network(Map.of(ports, "eth0")));
        assertThatThrownBy(() -> networks.create(HERE, network(Map.of())))
                .hasMessageContaining("Errored");
        bridges.bringUp(new LocalNetwork("nn", Map.of()));

        networks.updateOn(HERE, "nn", "m1", set(ports, "eth1"));
        host(networks, List.of()).follow();

        assertThat(requireNonNull(bridges.up.get("nn")).setting(ports)).isEqualTo("eth1");
    }

    @Test
    void membersOnOneHostWaitForAnInstance() {
        var networks = cluster();
        networks.define(HERE, "m1", network(Map.of()));
        networks.define(HERE, "m2", network(Map.of()));
        networks.create(HERE, network(Map.of()));
        var host = host(networks, List.of());
        host.follow();
        assertThat(bridges.up).isEmpty();
        assertThat(host.connect(HERE, "nn", new Reservation("", "c1"))).isPresent();
        assertThat(bridges.up).containsOnlyKeys("nn");
    }

    @Test
    void aDaemonWithoutPrivilegeOnlyRecordsNetworks() {
        bridges.permitted = false;
        var networks = standalone();
        create(networks, "br0", Map.of());
        host(networks, List.of()).follow();
        assertThat(bridges.up).isEmpty();
    }

    @Test
    void aStoredAutoIsReplacedBeforeTheBridgeComesUp() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var host = host(networks, List.of());
        for (Runnable occasion :
                List.<Runnable>of(
                        host::follow, () -> host.connect(HERE, "br0", new Reservation("", "c1")))) {
            requireNonNull(database)
                    .write(
                            Batch.builder()
                                    .run(
                                            "UPDATE networks_config SET value = 'auto' WHERE key LIKE '%.address'")
                                    .build());
            occasion.run();
            var stored = networks.get(HERE, "br0").config();
            assertThat(stored).doesNotContainValue("auto");
            assertThat(requireNonNull(bridges.up.get("br0")).config()).isEqualTo(stored);
        }
    }

    @Test
    void anAddressThatTwoInterfacesHaveGoesToTheOneThatStarts() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var original = new StaticLease("a", "02:00:00:00:00:01", "10.0.0.5", "none");
        var copy = new StaticLease("b", "02:00:00:00:00:02", "10.0.0.5", "none");
        var elsewhere = new StaticLease("c", "02:00:00:00:00:03", "10.0.0.6", "m2");
        host(networks, List.of(original, copy, elsewhere))
                .connect(HERE, "br0", new Reservation(copy.hardwareAddress(), "b"));
        assertThat(bridges.assigned).containsExactly(copy);
    }
}
