package dev.pileus.desktop.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigKeys;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.model.definitions.DefinitionKeys;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionRequest.Share;
import dev.pileus.model.instances.forms.CreationForm;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreationFormTest {
    private final CreationForm bridge = form(Kind.NETWORK, "bridge");

    @Test
    void offersTheUsualKeysOfTheTypeWithoutThoseOfMembers() {
        assertThat(bridge.fields())
                .extracting(FormKey::name)
                .startsWith("ipv4.address", "ipv4.nat", "ipv4.dhcp")
                .doesNotContain("bridge.external_interfaces", "vlan");
        assertThat(form(Kind.POOL, "ceph").fields())
                .extracting(FormKey::name)
                .containsExactly("ceph.cluster_name", "ceph.user.name", "ceph.osd.pool_name");
    }

    @ParameterizedTest
    @CsvSource({
        "ipv4.address, 10.20.0.0/24",
        "ipv4.address, 10.20.0.1",
        "ipv4.address, fd42::1/64",
        "ipv6.address, 10.20.0.1/24",
        "ipv4.dhcp.ranges, 10.20.0.5-9",
        "bridge.mtu, 150",
        "bridge.mtu, 99999999999"
    })
    void refuses(String key, String value) {
        assertThat(bridge.check(Map.of(key, value)).map(Remark::tone)).contains(Tone.DANGER);
    }

    @ParameterizedTest
    @CsvSource({
        "ipv4.address, 10.20.0.1/24",
        "ipv4.address, 10.20.1.0/16",
        "ipv4.address, none",
        "ipv6.address, fd42::/64",
        "ipv4.dhcp.ranges, '10.0.0.5-10.0.0.9, 10.0.0.20-10.0.0.29'",
        "bridge.mtu, 9000"
    })
    void accepts(String key, String value) {
        assertThat(bridge.check(Map.of(key, value))).isEmpty();
    }

    @Test
    void warnsOfARangeOutsideTheSubnet() {
        var settings =
                Map.of("ipv4.address", "10.20.0.1/24", "ipv4.dhcp.ranges", "10.20.0.5-10.20.1.9");
        assertThat(bridge.check(settings).map(Remark::tone)).contains(Tone.CAUTION);
    }

    @Test
    void aBridgeOnALanGetsOnlyTheSubnetsThatWereAskedFor() {
        var lan = Map.of("bridge.external_interfaces", "eth1");

        assertThat(bridge.completed(Map.of("ipv4.address", "auto"), List.of(Map.of(), lan)))
                .isEqualTo(Map.of("ipv4.address", "auto", "ipv6.address", "none"));
        assertThat(bridge.completed(lan, List.of())).containsEntry("ipv4.address", "none");
        assertThat(bridge.completed(Map.of("bridge.mode", "fan"), List.of(lan))).hasSize(1);
        assertThat(bridge.completed(Map.of(), List.of(Map.of()))).isEmpty();
    }

    @Test
    void givesNatToAPrivateSubnetAndShowsThat() {
        var nat = bridge.fields().get(1);
        var inner = Map.of("ipv4.address", "10.20.0.1/24");
        var routed = Map.of("ipv4.address", "198.51.100.1/24");
        assertThat(CreationForm.placeholder(nat, Map.of())).isEqualTo(nat.shown("true"));
        assertThat(CreationForm.placeholder(nat, inner)).isEqualTo(nat.shown("true"));
        assertThat(bridge.completed(inner, List.of())).containsEntry("ipv4.nat", "true");
        assertThat(CreationForm.placeholder(nat, routed)).isEqualTo(nat.shown("false"));
        assertThat(bridge.completed(routed, List.of())).isEqualTo(routed);
        var refused = Map.of("ipv4.address", "10.20.0.1/24", "ipv4.nat", "false");
        assertThat(bridge.completed(refused, List.of())).isEqualTo(refused);
    }

    @Test
    void restartsFromWhatTheMembersWereGivenButWipesNothing() {
        var created =
                new Share(
                        true,
                        Map.of(
                                "source",
                                "fast",
                                "volatile.initial_source",
                                "/dev/sdb",
                                "zfs.export",
                                "false"));
        var failed = new Share(false, Map.of("source", "/dev/sdc", "source.wipe", "true"));

        var draft =
                form(Kind.POOL, "zfs")
                        .restart(
                                DefinitionRequest.begun(Kind.POOL, "", "fast", "zfs"),
                                Map.of("node1", created, "node2", failed));

        assertThat(draft.config()).isEqualTo(Map.of("zfs.export", "false"));
        assertThat(draft.members())
                .isEqualTo(
                        Map.of(
                                "node1",
                                Map.of("source", "/dev/sdb"),
                                "node2",
                                Map.of("source", "/dev/sdc")));
    }

    private static CreationForm form(Kind kind, String type) {
        return new CreationForm(
                new DefinitionKeys(kind, ConfigKeys.NONE, SampleCluster.image()), type);
    }
}
