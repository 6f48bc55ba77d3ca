package dev.pileus.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.cli.base.CommandException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.server.Daemon;
import dev.pileus.server.DaemonOptions;
import dev.pileus.testkit.FreePorts;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitIT {
    @TempDir Path folder;
    private Daemon daemon;
    private ServerClient member;

    @BeforeEach
    void start() throws IOException {
        daemon = Daemon.start(DaemonOptions.in(folder.resolve("m1")));
        member = ServerClient.open(ClientSettings.unix(daemon.socket()));
    }

    @AfterEach
    void stop() {
        // a bridge would outlive the daemon
        for (var network : member.networks().listAll()) {
            if (network.managed()) {
                member.networks().delete(network.project(), network.name());
            }
        }
        member.close();
        daemon.close();
    }

    @Test
    void makesEverythingThatAPreseedNames() {
        run(
                """
                config: {user.foo: bar}
                projects:
                - {name: web, config: {features.networks: true}}
                storage_pools:
                - {name: fast, driver: dir, description: quick}
                networks:
                - {name: nbr0, project: web, config: {ipv4.address: none, ipv6.address: none}}
                profiles:
                - {name: default, devices: {root: {type: disk, path: /, pool: fast}}}
                - {name: extra, project: web, config: {user.x: 10}}
                """);
        assertThat(member.server().get().config()).contains(entry("user.foo", "bar"));
        assertThat(member.storagePools().get("fast").value().description()).isEqualTo("quick");
        assertThat(member.networks().list("web"))
                .anyMatch(network -> network.name().equals("nbr0") && network.managed());
        assertThat(member.profiles().list("default").getFirst().devices().get("root"))
                .contains(entry("pool", "fast"));
        assertThat(member.profiles().list("web")).extracting("name").contains("extra");
    }

    @Test
    void canBeRepeated() {
        var preseed =
                """
                storage_pools: [{name: fast, driver: dir}]
                profiles: [{name: extra, config: {user.x: 10}}]
                """;
        run(preseed);
        run(preseed);
        run("storage_pools: [{name: fast, driver: dir, config: {user.a: b}}]");
        assertThat(member.storagePools().get("fast").value().config())
                .contains(entry("user.a", "b"));
    }

    @Test
    void thePreseedThatBeganAClusterCanBeRepeated() throws IOException {
        var preseed =
                """
                config: {core.https_address: "127.0.0.1:%d"}
                storage_pools:
                - {name: own, driver: dir, config: {source: ""}}
                - {name: outside, driver: dir, config: {source: "%s/"}}
                networks: [{name: nbr1, config: {ipv4.address: auto, ipv6.address: auto}}]
                profiles:
                - name: default
                  config: {nvidia.driver.capabilities: all, nvidia.runtime: "false"}
                cluster: {enabled: true, server_name: m1}
                """
                        .formatted(FreePorts.free(), Files.createDirectory(folder.resolve("pool")));
        run(preseed);
        var before = Dump.of(member);
        run(preseed);
        assertThat(Dump.of(member)).isEqualTo(before);
        assertThat(member.networks().get("default", "nbr1").value().config())
                .doesNotContainValue("auto");
    }

    @Test
    void makesVolumesTrustAndGroups() {
        var address = "127.0.0.1:" + FreePorts.free();
        var friend =
                new ClientCertificates(InstantSource.system(), new SecureRandom()).create("friend");
        var pem = PemCertificates.text(friend.chain()).replace("\n", "\n    ");
        var preseed =
                """
                config: {core.https_address: "%s"}
                storage_pools: [{name: fast, driver: dir}]
                storage_volumes:
                - {name: v1, pool: fast, config: {user.a: b}}
                certificates:
                - name: friend
                  type: client
                  certificate: |
                    %s
                cluster_groups: [{name: gpu, description: with cards, members: [m1]}]
                """
                        .formatted(address, pem);
        run(preseed + "cluster: {enabled: true, server_name: m1}\n");
        run(preseed);
        run("cluster_groups: [{name: gpu}]");
        assertThat(member.groups().get("gpu").value().members()).containsExactly("m1");
        assertThat(member.volumes().list("default", "fast").getFirst().config())
                .contains(entry("user.a", "b"));
        assertThat(member.certificates().list()).extracting("name").contains("friend");
        assertThat(member.groups().get("gpu").value().description()).isEqualTo("with cards");
        var dump = Dump.of(member);
        assertThat(dump.storageVolumes()).extracting("name").containsExactly("v1");
        assertThat(dump.certificates()).extracting("name").containsExactly("friend");
        assertThat(dump.clusterGroups()).extracting("name").contains("gpu");
        assertThatThrownBy(() -> run("certificates: [{name: x, type: client, certificate: y}]"))
                .hasMessageContaining("cannot trust certificate x: it is no certificate in PEM");
    }

    @Test
    void groupsWithoutAClusterAreRefusedBeforeAnythingIsDone() {
        assertThatThrownBy(() ->
                        run(
                                """
                                config: {user.early: bird}
                                cluster_groups: [{name: default}]
                                """))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("cluster_groups need a cluster");
        assertThat(member.server().get().config()).doesNotContainKey("user.early");
    }

    @Test
    void tellsWhatWasDoneAndWhatWasNot() {
        assertThatThrownBy(() ->
                        run(
                                """
                                config: {user.foo: bar}
                                storage_pools: [{name: bad, driver: dir, config: {source: /nonexist}}]
                                profiles: [{name: extra}]
                                """))
                .isInstanceOf(CommandException.class)
                .hasMessage(
                        """
                        cannot set up storage pool bad: Source path '/nonexist' doesn't exist
                          Done before, and left as it is: set the configuration
                          Not tried: set up profile extra\
                        """);
        assertThat(member.server().get().config()).contains(entry("user.foo", "bar"));
        assertThat(member.profiles().list("default")).hasSize(1);
    }

    @Test
    void writesAPreseedThatMakesTheSame() throws IOException {
        run(
                """
                projects: [{name: web, config: {features.networks: true}}]
                storage_pools: [{name: fast, driver: dir, config: {user.a: b}}]
                networks: [{name: nbr0, project: web}]
                profiles: [{name: extra, project: web, devices: {d: {type: none}}}]
                """);
        var dump = Dump.of(member);
        var text = PreseedFormat.write(dump).replace(folder.resolve("m1").toString(), "");
        try (var other = Daemon.start(DaemonOptions.in(folder.resolve("m2")));
                var fresh = ServerClient.open(ClientSettings.unix(other.socket()))) {
            var preseed =
                    PreseedFormat.read(text.replace("source: /storage-pools/fast", "user.b: c"));
            new PreseedRun(fresh, preseed).run();
            var copy = Dump.of(fresh);
            assertThat(copy.networks()).isEqualTo(dump.networks());
            assertThat(copy.profiles()).isEqualTo(dump.profiles());
            assertThat(copy.projects()).isEqualTo(dump.projects());
        }
    }

    @Test
    void aDeviceWithoutATypeChangesOnlyItsKeys() {
        run("profiles: [{name: p, devices: {d: {type: disk, source: /srv, path: /a}}}]");

        run("profiles: [{name: p, devices: {d: {path: /b}}}]");
        assertThat(deviceOfProfile())
                .isEqualTo(Map.of("type", "disk", "source", "/srv", "path", "/b"));

        run("profiles: [{name: p, devices: {d: {type: none}}}]");
        assertThat(deviceOfProfile()).isEqualTo(Map.of("type", "none"));
    }

    private Map<String, String> deviceOfProfile() {
        return member.profiles().get("default", "p").value().devices().getOrDefault("d", Map.of());
    }

    @Test
    void aFailedJoinLeavesNoneOfTheListedObjects() {
        assertThatThrownBy(() ->
                        run(
                                """
                                storage_pools: [{name: fast, driver: dir}]
                                cluster: {enabled: true, cluster_token: damaged}
                                """))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("Invalid join token");
        assertThat(member.storagePools().list()).isEmpty();
    }

    private void run(String preseed) {
        new PreseedRun(member, PreseedFormat.read(preseed)).run();
    }
}
