package dev.pileus.domain.networks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredKeysTest extends NetworksFixture {
    private static final String ZONE = "dns.zone.forward";

    @Test
    void anUnsupportedKeyBlocksNoOtherChangeAndNoJoin() {
        var networks = cluster();
        networks.define(HERE, "m1", network(Map.of()));
        networks.define(HERE, "m2", network(Map.of()));
        networks.create(HERE, network(Map.of()));
        store(ZONE, "old");

        networks.update(HERE, "nn", set("bridge.mtu", "1400"));
        networks.updateOn(HERE, "nn", "m2", set("bridge.external_interfaces", "eth2"));
        assertThat(new NetworkMemberHooks(networks).prepare(List.of(), _ -> {})).isEmpty();

        assertThat(networks.getOn(HERE, "nn", "m2").config())
                .containsKeys(ZONE, "bridge.mtu", "bridge.external_interfaces");
        assertThatThrownBy(() -> networks.update(HERE, "nn", set(ZONE, "new")))
                .hasMessageContainingAll(ZONE, "not supported");
    }

    @Test
    void anUnsupportedKeySurvivesARenameAndCanBeUnset() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        store(ZONE, "old");
        networks.rename(HERE, "br0", "br1");
        assertThat(networks.get(HERE, "br1").config()).containsKey(ZONE);
        networks.update(HERE, "br1", set(ZONE, ""));
        assertThat(networks.get(HERE, "br1").config()).doesNotContainKey(ZONE);
    }

    @Test
    void onlyTheChangeThatBreaksANetworkIsRefused() {
        var networks = standalone();
        assertThatThrownBy(() -> create(networks, "br0", Map.of("ipv4.address", "10.0.0.1/32")))
                .hasMessageContaining("no room");
        create(networks, "br0", Map.of());
        assertThatThrownBy(() -> networks.update(HERE, "br0", set("ipv4.address", "10.0.0.1/32")))
                .hasMessageContaining("no room");

        store("ipv4.address", "10.0.0.1/32");
        networks.update(HERE, "br0", set("bridge.mtu", "1400"));
        assertThat(networks.get(HERE, "br0").config()).containsKey("bridge.mtu");
    }
}
