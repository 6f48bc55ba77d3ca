package dev.pileus.cli.init;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.cli.base.CommandException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreseedFormatTest {
    @Test
    void readsEveryKey() {
        var preseed =
                PreseedFormat.read(
                        """
                        config:
                          core.https_address: 127.0.0.1:9663
                          images.auto_update_interval: 15
                          images.auto_update_cached: yes
                        networks:
                        - {name: br0, type: bridge, project: a, description: d, config: {ipv4.nat: true}}
                        storage_pools:
                        - name: local
                          driver: dir
                          description: ""
                          config: {}
                        profiles:
                        - name: default
                          devices: {root: {path: /, pool: local, type: disk}}
                        projects:
                        - {name: a, config: {features.networks: "true"}}
                        cluster:
                          server_name: b1
                          enabled: true
                          member_config:
                          - {entity: storage-pool, name: default, key: source, value: ""}
                          cluster_address: 10.0.0.1:8443
                          cluster_certificate: "-----BEGIN"
                          cluster_certificate_path: /x
                          server_address: 10.0.0.2:8443
                          cluster_token: abc
                          cluster_password: 1234
                        """);
        assertThat(preseed.config())
                .containsOnly(
                        entry("core.https_address", "127.0.0.1:9663"),
                        entry("images.auto_update_interval", "15"),
                        entry("images.auto_update_cached", "yes"));
        assertThat(preseed.networks().getFirst())
                .isEqualTo(
                        new Preseed.NetworkSeed(
                                "br0", "bridge", "a", "d", Map.of("ipv4.nat", "true")));
        assertThat(preseed.storagePools().getFirst().driver()).isEqualTo("dir");
        var profile = preseed.profiles().getFirst();
        assertThat(profile.project()).isEqualTo("default");
        assertThat(profile.devices().get("root")).contains(entry("pool", "local"));
        var cluster = requireNonNull(preseed.cluster());
        assertThat(cluster.enabled()).isTrue();
        assertThat(cluster.joins()).isTrue();
        assertThat(cluster.clusterPassword()).isEqualTo("1234");
        assertThat(cluster.memberConfig()).hasSize(1);
        assertThat(cluster).asString().doesNotContain("abc", "1234");
    }

    @Test
    void readsJsonAndEmptyParts() {
        assertThat(PreseedFormat.read("{\"config\":{\"user.a\":\"1\"},\"cluster\":null}").config())
                .containsOnly(entry("user.a", "1"));
        var sparse =
                PreseedFormat.read(
                        "storage_volumes: []\nconfig:\nnetworks: []\ncluster:\n  server_name: a\n");
        assertThat(sparse.config()).isEmpty();
        assertThat(sparse.hasObjects()).isFalse();
    }

    @Test
    void readsWhatItWrites() {
        var preseed =
                Preseed.of(
                        Map.of("user.a", "yes", "user.b", "10", "user.c", "a: b # c"),
                        List.of(),
                        List.of(new Preseed.PoolSeed("p", "dir", "", Map.of())),
                        List.of(),
                        List.of(),
                        Preseed.ClusterSeed.first("m1"));
        assertThat(PreseedFormat.read(PreseedFormat.write(preseed))).isEqualTo(preseed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|the text is empty",
                "{storage_volumes: [{nope: v}]}|line 1: the key is not known (storage_volumes[0].nope)",
                "{nope: 1}|line 1: the key is not known (nope)",
                "{cluster: {nope: 1}}|line 1: the key is not known (cluster.nope)",
                "{networks: 5}|line 1: the value must be a list (networks)",
                "just text|line 1: lines of the form \"key: value\" are expected",
                "a: [b|line 1: a bracket is not closed, or a comma is missing",
                "a: 1\\na: 2|line 2: the key appears twice (a)"
            })
    void namesWhatIsWrong(String text, String why) {
        assertThatThrownBy(() -> PreseedFormat.read(text.translateEscapes()))
                .isInstanceOf(CommandException.class)
                .hasMessage("the preseed cannot be read: " + why);
    }

    @Test
    void readsEmptyValuesMergesAndYesAsASwitch() {
        var preseed =
                PreseedFormat.read(
                        """
                        config: &common
                          user.empty:
                          user.release: 24.10
                        projects:
                        - {name: 007, config: {<<: *common, user.empty: no}}
                        cluster: {enabled: yes}
                        """);

        assertThat(preseed.config()).isEqualTo(Map.of("user.empty", "", "user.release", "24.10"));
        assertThat(preseed.projects())
                .containsExactly(
                        new Preseed.ProjectSeed(
                                "007", "", Map.of("user.empty", "no", "user.release", "24.10")));
        assertThat(requireNonNull(preseed.cluster()).enabled()).isTrue();
    }

    @Test
    void refusesAnotherEncodingWithTheLine() {
        var latin = "config:\n  user.site: Köln\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> PreseedFormat.read(new ByteArrayInputStream(latin)))
                .hasMessageContaining("line 2: the text is not UTF-8");
    }

    @Test
    void stopsReadingAtTheLimit() {
        var huge = new ByteArrayInputStream(new byte[10 << 20]);

        assertThatThrownBy(() -> PreseedFormat.read(huge))
                .hasMessageEndingWith("larger than 4 MiB");
        assertThat(huge.available()).isGreaterThan(5 << 20);
    }
}
