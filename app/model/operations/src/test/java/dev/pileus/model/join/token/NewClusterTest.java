package dev.pileus.model.join.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.members.tokens.JoinInstructions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The files for `init --preseed`.
class NewClusterTest {
    private static final Server SERVER =
            Scene.of(Software.INCUS_NEWEST)
                    .extension("remote_token_expiry")
                    .standalone()
                    .image()
                    .server();

    @Test
    void aClusterWithEverything() {
        var wanted =
                new NewCluster(
                        "m1", "10.0.0.1:8443", "10.1.0.1:8443", "dir", "default", "incusbr0");

        assertThat(wanted.preseed(SERVER))
                .isEqualTo(
                        """
                        config:
                          core.https_address: 10.0.0.1:8443
                          cluster.https_address: 10.1.0.1:8443
                          core.remote_token_expiry: 1d
                        storage_pools:
                        - name: default
                          driver: dir
                        networks:
                        - name: incusbr0
                          type: bridge
                        profiles:
                        - name: default
                          devices:
                            root:
                              path: /
                              pool: default
                              type: disk
                            eth0:
                              name: eth0
                              network: incusbr0
                              type: nic
                        cluster:
                          server_name: m1
                          enabled: true
                        """);
    }

    @Test
    void aClusterWithNothingNew() {
        assertThat(new NewCluster("m1", "10.0.0.1:8443", "", "", "", "").preseed(SERVER))
                .isEqualTo(
                        """
                        config:
                          core.https_address: 10.0.0.1:8443
                          core.remote_token_expiry: 1d
                        cluster:
                          server_name: m1
                          enabled: true
                        """);
    }

    @Test
    void instancesGetAPlaceOnAPoolThatIsThere() {
        assertThat(new NewCluster("m1", "10.0.0.1:8443", "", "", "fast", "").devices())
                .containsExactly(
                        entry("root", Map.of("path", "/", "pool", "fast", "type", "disk")));
    }

    @Test
    void aServerThatJoins() {
        var pool = new MemberConfigKey("storage-pool", "default", "source", "/dev/sdb", "Source");
        var instructions = new JoinInstructions(Product.LXD, "token", List.of(pool));

        assertThat(instructions.command()).isEqualTo("lxd init");
        assertThat(instructions.answers()).containsExactly("Source: /dev/sdb");
        assertThat(instructions.preseed("10.0.0.2:8443"))
                .isEqualTo(
                        """
                        cluster:
                          enabled: true
                          server_address: 10.0.0.2:8443
                          cluster_token: token
                          member_config:
                          - entity: storage-pool
                            name: default
                            key: source
                            value: /dev/sdb
                        """);
    }
}
