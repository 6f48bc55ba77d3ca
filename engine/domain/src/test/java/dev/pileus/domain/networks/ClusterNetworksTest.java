package dev.pileus.domain.networks;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NewNetwork;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterNetworksTest extends NetworksFixture {
    @Test
    void isDefinedOnEveryMemberBeforeItIsCreated() {
        var networks = cluster();
        networks.define(HERE, "m1", network(Map.of("bridge.external_interfaces", "eth1")));
        assertRefused(
                400,
                "Network not defined on nodes: m2",
                () -> networks.create(HERE, network(Map.of())));
        assertRefused(
                400,
                "Config key \"ipv4.address\" may not be used as member-specific key",
                () -> networks.define(HERE, "m2", network(Map.of("ipv4.address", "none"))));
        assertRefused(
                409,
                "Network \"nn\" is already defined on member \"m1\"",
                () -> networks.define(HERE, "m1", network(Map.of())));
        assertRefused(
                400,
                "Cannot update network global config when not in created state",
                () -> networks.update(HERE, "nn", present -> present));
        networks.define(HERE, "m2", network(Map.of()));
        networks.create(HERE, network(Map.of("ipv4.address", "none", "ipv6.address", "none")));
        assertThat(networks.get(HERE, "nn").config())
                .containsOnly(entry("ipv4.address", "none"), entry("ipv6.address", "none"));
        assertThat(networks.getOn(HERE, "nn", "m1").config())
                .contains(entry("bridge.external_interfaces", "eth1"));
        assertThat(networks.getOn(HERE, "nn", "m2").config())
                .doesNotContainKey("bridge.external_interfaces");
        assertRefused(
                400,
                "Renaming clustered network not supported",
                () -> networks.rename(HERE, "nn", "n2"));
        assertRefused(
                409,
                "Network \"nn\" already exists",
                () -> networks.create(HERE, network(Map.of())));
    }

    @Test
    void changesKeysOfOneMemberAlsoLater() {
        var networks = cluster();
        networks.define(HERE, "m1", network(Map.of()));
        networks.define(HERE, "m2", network(Map.of()));
        networks.create(HERE, network(Map.of("ipv4.address", "none", "ipv6.address", "none")));
        networks.updateOn(
                HERE,
                "nn",
                "m2",
                present -> new ConfigUpdate("", Map.of("bridge.external_interfaces", "eth2")));
        assertThat(networks.getOn(HERE, "nn", "m2").config())
                .contains(entry("bridge.external_interfaces", "eth2"));
        assertRefused(
                400,
                "Config key \"bridge.external_interfaces\" is cluster member specific",
                () ->
                        networks.update(
                                HERE,
                                "nn",
                                present ->
                                        new ConfigUpdate(
                                                "", Map.of("bridge.external_interfaces", "x"))));
    }

    @Test
    void aKeyThatTheMembersHostRefusesIsNotStored() {
        var networks = cluster();
        networks.define(HERE, "m1", network(Map.of()));
        networks.define(HERE, "m2", network(Map.of()));
        networks.create(HERE, network(Map.of()));
        for (var member : List.of("m1", "m2")) {
            assertRefused(
                    400,
                    "eth0 has addresses",
                    () ->
                            networks.updateOn(
                                    HERE,
                                    "nn",
                                    member,
                                    present ->
                                            new ConfigUpdate(
                                                    "",
                                                    Map.of("bridge.external_interfaces", "eth0"))));
            assertThat(networks.getOn(HERE, "nn", member).config())
                    .doesNotContainKey("bridge.external_interfaces");
        }
    }

    @Test
    void aJoiningServerChecksItsKeysOnItsHost() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var hooks = new NetworkMemberHooks(networks);
        var taken = new MemberConfigKey("network", "br0", "bridge.external_interfaces", "eth0", "");
        var free = new MemberConfigKey("network", "br0", "bridge.external_interfaces", "eth1", "");
        assertThatThrownBy(() -> hooks.prepare(List.of(taken), undo -> {}))
                .hasMessageContaining("eth0 has addresses");
        assertThat(hooks.prepare(List.of(free), undo -> {})).containsExactly(free);
    }

    @Test
    void aLinkOfTheSameNameIsReportedByTheMemberThatCreatesTheBridge() {
        var networks = cluster();
        var wanted = new NewNetwork("eth0", "", "", Map.of());
        networks.define(HERE, "m2", wanted);
        networks.define(HERE, "m1", wanted);
        assertThatThrownBy(() -> networks.create(HERE, wanted))
                .hasMessageContaining(
                        "Failed on member \"m1\": Network interface \"eth0\" exists already");
        assertThat(networks.get(HERE, "eth0").status()).isEqualTo("Errored");
        networks.delete(HERE, "eth0");
        assertThat(networks.list(HERE)).noneMatch(Network::managed);
    }

    @Test
    void aJoiningServerKeepsTheKeysOfItsOwnNetworkUnlessItNamesOthers() {
        var networks = standalone();
        create(networks, "br0", Map.of("bridge.external_interfaces", "eth1"));
        var hooks = new NetworkMemberHooks(networks).beforeJoin();
        var other = new MemberConfigKey("network", "br0", "bridge.external_interfaces", "eth2", "");

        assertThat(hooks.prepare(List.of(), _ -> {}))
                .extracting(MemberConfigKey::value)
                .containsExactly("eth1");
        assertThat(hooks.prepare(List.of(other), _ -> {})).containsExactly(other);
    }
}
