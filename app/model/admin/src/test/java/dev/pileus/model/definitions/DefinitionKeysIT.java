package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Reads the key metadata of a real Incus 7.
@RealIncus
class DefinitionKeysIT {
    @Test
    void physicalNetworkHasTheKeysOfAnOvnUplink(IncusCluster incus) throws InterruptedException {
        var keys = keys(incus, Kind.NETWORK);

        assertThat(keys.types()).containsExactly("bridge", "macvlan", "sriov", "physical", "ovn");
        assertThat(keys.common("physical"))
                .extracting(ConfigOption::key)
                .contains("ipv4.gateway", "ipv6.ovn.ranges", "dns.nameservers", "ovn.ingress_mode");
        assertThat(keys.check("physical", Map.of("ipv4.gateway", "10.0.0.1/24"))).isEmpty();
    }

    @Test
    void ovnNetworkHasNoPageOfMembers(IncusCluster incus) throws InterruptedException {
        var keys = keys(incus, Kind.NETWORK);

        assertThat(keys.perMember("ovn")).isEmpty();
        assertThat(
                        keys.check("ovn", Map.of("bridge.external_interfaces", "eth1"))
                                .map(Remark::tone))
                .contains(Tone.DANGER);
    }

    @Test
    void sourceOfLinstorIsAskedPerMember(IncusCluster incus) throws InterruptedException {
        var keys = keys(incus, Kind.POOL);

        assertThat(keys.perMember("linstor"))
                .extracting(ConfigOption::key)
                .containsExactly("source");
        assertThat(keys.common("linstor"))
                .extracting(ConfigOption::key)
                .isNotEmpty()
                .doesNotContain("source");
    }

    @Test
    void importantKeysOfMembersComeFirst(IncusCluster incus) throws InterruptedException {
        assertThat(keys(incus, Kind.POOL).perMember("lvm"))
                .extracting(ConfigOption::key)
                .containsExactly(
                        "source",
                        "size",
                        "lvm.vg_name",
                        "lvm.thinpool_name",
                        "source.wipe",
                        "lvm.vg.force_reuse");
        assertThat(keys(incus, Kind.NETWORK).perMember("bridge").getFirst().key())
                .isEqualTo("bridge.external_interfaces");
    }

    private static DefinitionKeys keys(IncusCluster incus, Kind kind) throws InterruptedException {
        try (var client = Peers.overSocket(incus, "m1");
                var live =
                        LiveCluster.open(
                                new ClientSource(client),
                                Intervals.standard(),
                                InstantSource.system())) {
            assertThat(live.awaitFirst(Duration.ofMinutes(1))).isTrue();
            return new DefinitionKeys(
                    kind, client.server().configKeys(live.image().server()), live.image());
        }
    }
}
