package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.ConfigKeys.Group;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigOptionsTest {
    private static final ConfigKeys.Key PLAIN =
            new ConfigKeys.Key("string", "", "What it is", "", "", "", "");

    /// Some versions of Incus, and LXD, tell the keys without it.
    @Test
    void knowsWhatDiffersPerMemberWhenTheServerDoesNotSay() {
        var told = told("network_macvlan", "parent", "mtu");

        assertThat(ConfigOptions.of(told, "network", "macvlan"))
                .extracting(ConfigOption::key, ConfigOption::perMember)
                .containsExactly(tuple("parent", true), tuple("mtu", false));
    }

    @Test
    void knowsThatTheAccelerationOfOvnDiffersPerMember() {
        assertThat(ConfigOptions.of(told("network-ovn", "acceleration.parent"), "network", "ovn"))
                .extracting(ConfigOption::perMember)
                .containsExactly(true);
    }

    @Test
    void offersTheTypesOfNetworksThatTheServerTells() {
        var configs =
                Map.of(
                        "network_bridge",
                        Map.<String, Group>of(),
                        "network_acl",
                        Map.<String, Group>of(),
                        "network_macvlan",
                        Map.<String, Group>of(),
                        "network-load-balancer-pool",
                        Map.of("properties", new Group(List.of())),
                        "network_address_set",
                        Map.of("common", new Group(List.of())),
                        "network-wireguard",
                        Map.of("network-conf", new Group(List.of())),
                        "storage_dir",
                        Map.<String, Group>of());

        assertThat(ConfigOptions.networkTypes(new ConfigKeys(configs)))
                .containsExactly("bridge", "macvlan", "wireguard");
        assertThat(ConfigOptions.networkTypes(ConfigKeys.NONE)).contains("ovn");
    }

    @Test
    void knowsTheTypesThatTheServerTells() {
        var nat = new ConfigKeys.Key("bool", "", "Whether it is hidden", "", "", "", "");
        var mtu = new ConfigKeys.Key("integer", "", "Size of packets", "", "", "", "");
        var group = new Group(List.of(Map.of("ipv4.nat", nat), Map.of("bridge.mtu", mtu)));
        var told = new ConfigKeys(Map.of("network_bridge", Map.of("common", group)));

        var options = ConfigOptions.of(told, "network", "bridge");

        assertThat(options.getFirst().fits("True")).isTrue();
        assertThat(options.getFirst().fits("maybe")).isFalse();
        assertThat(options.getLast().fits("1400")).isTrue();
        assertThat(options.getLast().fits("large")).isFalse();
    }

    @Test
    void leavesOutTheKeysOfVolumesAndBuckets() {
        var groups =
                Map.of(
                        "pool-conf",
                        group("source"),
                        "volume-conf",
                        group("block.filesystem"),
                        "bucket-conf",
                        group("size"));

        assertThat(
                        ConfigOptions.of(
                                new ConfigKeys(Map.of("storage-pure", groups)), "storage", "pure"))
                .extracting(ConfigOption::key, ConfigOption::perMember)
                .containsExactly(tuple("source", true));
    }

    @Test
    void groupsKeysByTheirFirstWordAndFindsThemByEveryWord() {
        var options =
                ConfigOptions.of(
                        told("network_bridge", "bgp.x", "dns.mode", "ipv4.nat", "ipv4.dhcp", "mtu"),
                        "network",
                        "bridge");

        assertThat(OptionGroup.search(options, ""))
                .extracting(OptionGroup::name)
                .containsExactly("", "ipv4", "dns", "bgp");
        assertThat(OptionGroup.search(options, " what NAT"))
                .flatExtracting(OptionGroup::options)
                .extracting(ConfigOption::key)
                .containsExactly("ipv4.nat");
        assertThat(OptionGroup.search(options, "nothing")).isEmpty();
    }

    @Test
    void shortensADefaultToWhatFitsInAField() {
        assertThat(
                        new ConfigOption("size", true, "", "auto (a fifth of the disk)", "")
                                .shortUsual())
                .isEqualTo("auto");
        assertThat(new ConfigOption("size", true, "", "a fifth of the free disk", "").shortUsual())
                .isEmpty();
    }

    private static Group group(String key) {
        return new Group(List.of(Map.of(key, PLAIN)));
    }

    private static ConfigKeys told(String entity, String... keys) {
        var group = new Group(List.of(keys).stream().map(key -> Map.of(key, PLAIN)).toList());
        return new ConfigKeys(Map.of(entity, Map.of("common", group)));
    }
}
