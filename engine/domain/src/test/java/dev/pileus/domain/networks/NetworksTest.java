package dev.pileus.domain.networks;

import static dev.pileus.domain.Refusals.assertRefused;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.Project.NewProject;
import dev.pileus.database.Batch;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.profiles.ProfileReferences;
import dev.pileus.domain.projects.ProjectsService;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworksTest extends NetworksFixture {
    @Test
    void choosesAddressesForABridge() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var network = networks.get(HERE, "br0");
        assertThat(network.type()).isEqualTo("bridge");
        assertThat(network.status()).isEqualTo("Created");
        assertThat(network.locations()).containsExactly("none");
        assertThat(network.config().get("ipv4.address")).matches("10\\.\\d+\\.\\d+\\.1/24");
        assertThat(network.config().get("ipv6.address")).startsWith("fd42:").endsWith("::1/64");
        assertThat(network.config()).contains(entry("ipv4.nat", "true"));
        create(networks, "br1", Map.of("ipv4.address", "10.9.9.1/24", "ipv6.address", "none"));
        assertThat(networks.get(HERE, "br1").config())
                .containsOnly(entry("ipv4.address", "10.9.9.1/24"), entry("ipv6.address", "none"));
    }

    @Test
    void projectsGetNoMoreThanTheyMayWhenManyAskAtOnce() {
        var networks = standalone();
        requireNonNull(database)
                .write(
                        Batch.builder()
                                .run(
                                        "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.networks', '2')")
                                .build());
        IntStream.range(0, 6)
                .mapToObj(number ->
                        CompletableFuture.runAsync(
                                () -> create(networks, "br" + number, Map.of()),
                                Thread::startVirtualThread))
                .toList()
                .forEach(creation -> creation.exceptionally(refused -> null).join());
        assertThat(networks.list(HERE)).filteredOn(Network::managed).hasSize(2);
    }

    @Test
    void listsWhatTheHostHasBesides() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        assertThat(networks.list(HERE))
                .extracting(Network::name, Network::managed, Network::status)
                .containsExactly(
                        tuple("br0", true, "Created"),
                        tuple("lo", false, ""),
                        tuple("eth0", false, ""));
        assertThat(networks.get(HERE, "lo").type()).isEqualTo("loopback");
        assertRefused(404, "Network not found", () -> networks.get(HERE, "nope"));
        assertRefused(404, "Network not found", () -> networks.delete(HERE, "lo"));
        assertRefused(
                400,
                "Network interface \"eth0\" exists already, of type physical",
                () -> create(networks, "eth0", Map.of()));
        assertRefused(
                404, "Network interface \"br0\" not found", () -> networks.state(HERE, "br0"));
    }

    @Test
    void renamesOnAServerOfItsOwn() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        networks.rename(HERE, "br0", "br1");
        assertThat(networks.get(HERE, "br1").managed()).isTrue();
        networks.delete(HERE, "br1");
        assertThat(networks.list(HERE)).noneMatch(Network::managed);
    }

    @Test
    void belongsToTheProjectThatHasTheFeature() {
        var networks = standalone();
        var projects =
                new ProjectsService(
                        requireNonNull(database),
                        List.of(new ProfileReferences(), new ProjectNetworks()),
                        TestDatabase.silence());
        projects.create(new NewProject("a", "", Map.of()));
        projects.create(new NewProject("b", "", Map.of("features.networks", "true")));
        networks.create("a", network(Map.of()));
        networks.create("b", new NewNetwork("nb", "", "", Map.of()));
        assertThat(networks.get("a", "nn").project()).isEqualTo("default");
        assertThat(networks.get("b", "nb").project()).isEqualTo("b");
        assertThat(projects.get("b").usedBy()).contains("/1.0/networks/nb?project=b");
        // on the hosts it would be the same bridge
        assertRefused(
                409,
                "Project \"default\" has a network \"nn\" already",
                () -> networks.create("b", network(Map.of())));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|bridge|No name provided",
                "x|bridge|Network interface is too short (minimum 2 characters)",
                "averyveryverylongname|bridge|Network interface is too long (maximum 15 characters)",
                "a/b|bridge|Network interface contains invalid characters",
                "n1|ovn|Network type \"ovn\" is not available"
            })
    void refusesNamesAndTypes(String name, String type, String text) {
        var networks = standalone();
        assertRefused(
                400, text, () -> networks.create(HERE, new NewNetwork(name, type, "", Map.of())));
    }

    @Test
    void refusesKeysThatTheDriverLacks() {
        var networks = standalone();
        assertRefused(
                400,
                "Invalid option for network \"nn\" option \"foo\"",
                () -> networks.create(HERE, network(Map.of("foo", "bar"))));
    }

    @Test
    void givesNobodyANetworkThatIsBeingDeleted() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var open = Objects.requireNonNull(database);
        boolean before = open.read(reader -> networks.canBeUsed(reader, HERE, "br0"));
        open.write(Batch.builder().run("UPDATE networks SET state = 2").build());
        boolean meanwhile = open.read(reader -> networks.canBeUsed(reader, HERE, "br0"));
        assertThat(before).isTrue();
        assertThat(meanwhile).isFalse();
    }

    @Test
    void aBridgeThatTheHostRefusesLeavesNothing() {
        var networks = standalone();
        bridges.broken = true;
        assertRefused(500, "no dnsmasq", () -> create(networks, "br0", Map.of()));
        assertThat(bridges.up).isEmpty();
        assertThat(networks.list(HERE)).noneMatch(Network::managed);
    }

    @Test
    void autoChoosesASubnetOnceAndKeepsIt() {
        var networks = standalone();
        create(networks, "br0", Map.of("ipv4.address", "none", "ipv6.address", "none"));
        var auto = new ConfigUpdate("", Map.of("ipv4.address", "auto", "ipv6.address", "auto"));
        networks.update(HERE, "br0", present -> auto);
        var chosen = networks.get(HERE, "br0").config();
        assertThat(chosen.get("ipv4.address")).matches("10\\.\\d+\\.\\d+\\.1/24");
        assertThat(chosen).contains(entry("ipv4.nat", "true"), entry("ipv6.nat", "true"));
        networks.update(HERE, "br0", present -> auto);
        assertThat(networks.get(HERE, "br0").config()).isEqualTo(chosen);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "br0|ipv4.address|10.9.8.5|not within network",
                "br0|ipv4.address|10.9.9.255|not within network",
                "br0|ipv4.address|10.9.9.1|itself",
                "br0|ipv4.address|10.9.9|Invalid value",
                "br0|ipv4.address|fd42::5|Invalid value",
                "br0|ipv6.address|fd42::5|stateful",
                "br1|ipv4.address|10.9.9.5|DHCP is disabled",
                "eth0|ipv4.address|10.9.9.5|needs a managed network",
                "pending|name|eth0|not fully created"
            })
    void refusesInterfacesThatTheNetworkCannotServe(
            String network, String key, String value, String text) {
        var networks = standalone();
        create(
                networks,
                "br0",
                Map.of("ipv4.address", "10.9.9.1/24", "ipv6.address", "fd42::1/64"));
        create(networks, "br1", Map.of("ipv4.address", "none"));
        networks.define(HERE, "none", new NewNetwork("pending", "", "", Map.of()));
        assertThatThrownBy(() ->
                        requireNonNull(database)
                                .read(reader -> {
                                    NicAddresses.check(
                                            reader, HERE, Map.of("network", network, key, value));
                                    return true;
                                }))
                .hasMessageContaining(text);
    }
}
