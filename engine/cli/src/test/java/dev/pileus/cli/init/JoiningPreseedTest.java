package dev.pileus.cli.init;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JoiningPreseedTest {
    private static final String OBJECTS =
            """
            config: {core.https_address: "127.0.0.1:8444"}
            storage_pools:
            - {name: fast, driver: btrfs, config: {source: /dev/loop90, source.wipe: true, size: ""}}
            networks:
            - {name: lan, type: macvlan, config: {parent: card1}}
            - {name: br5}
            profiles: [{name: default}]
            """;

    @Test
    void ignoresTheObjectsIfItHasAServerAddress() {
        var joining = joining(OBJECTS, "server_address: 127.0.0.1:8444");

        assertThat(joining.reduced().hasObjects()).isFalse();
        assertThat(joining.reduced().config()).containsOnlyKeys("core.https_address");
        assertThat(memberConfig(joining)).isEmpty();
        assertThat(joining.notice())
                .isEqualTo(
                        """
                        A joining member gets these from the cluster, so the preseed does not set them up:
                          storage_pools: fast
                          networks: lan, br5
                          profiles: default
                        Member-specific keys, such as source, are read only from cluster.member_config.
                        """);
    }

    @Test
    void passesTheKeysOfPoolsAndNetworksIfItHasNone() {
        var joining = joining(OBJECTS, "server_name: m2");

        assertThat(joining.reduced().hasObjects()).isFalse();
        assertThat(memberConfig(joining))
                .containsExactly(
                        "storage-pool fast driver=btrfs",
                        "storage-pool fast source=/dev/loop90",
                        "storage-pool fast source.wipe=true",
                        "network lan parent=card1");
        assertThat(joining.notice()).contains("Only their member-specific keys");
    }

    @Test
    void memberConfigOutranksTheListedKeys() {
        var joining =
                joining(
                        OBJECTS,
                        "member_config: [{entity: network, name: lan, key: parent, value: card2}]");

        assertThat(memberConfig(joining))
                .contains("network lan parent=card2")
                .doesNotContain("network lan parent=card1");
    }

    @Test
    void aWipeNeverAppliesToADeviceFromMemberConfig() {
        var joining =
                joining(
                        OBJECTS,
                        "member_config: [{entity: storage-pool, name: fast, key: source, value: /dev/loop91}]");

        assertThat(memberConfig(joining))
                .containsExactly(
                        "storage-pool fast source=/dev/loop91", "network lan parent=card1");
    }

    @Test
    void saysNothingWithoutObjects() {
        assertThat(joining("networks: []\n", "server_name: m2").notice()).isEmpty();
    }

    @Test
    void leavesOtherPreseedsAlone() {
        for (var cluster :
                List.of(
                        "null",
                        "{enabled: true, server_name: m1}",
                        "{enabled: false, cluster_token: t}")) {
            assertThat(JoiningPreseed.of(PreseedFormat.read(OBJECTS + "cluster: " + cluster)))
                    .isEmpty();
        }
    }

    private static JoiningPreseed joining(String objects, String line) {
        var text = objects + "cluster:\n  enabled: true\n  cluster_token: t\n  " + line;
        return JoiningPreseed.of(PreseedFormat.read(text)).orElseThrow();
    }

    private static List<String> memberConfig(JoiningPreseed joining) {
        return requireNonNull(joining.reduced().cluster()).memberConfig().stream()
                .map(key ->
                        "%s %s %s=%s".formatted(key.entity(), key.name(), key.key(), key.value()))
                .toList();
    }
}
