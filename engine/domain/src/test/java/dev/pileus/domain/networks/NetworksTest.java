package dev.pileus.domain.networks;

import static dev.pileus.domain.Refusals.assertRefused;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.Project.NewProject;
import dev.pileus.database.Batch;
import dev.pileus.database.LocalDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.networks.NetworksService.NetworkUse;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.profiles.ProfileReferences;
import dev.pileus.domain.projects.ProjectsService;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworksTest {
    private static final String HERE = "default";

    private final FakeDriver bridges = new FakeDriver();

    @TempDir Path folder;
    private @Nullable LocalDatabase database;

    @AfterEach
    void close() {
        if (database != null) {
            database.close();
        }
    }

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
    void releasesTheLeasesOfAnInstanceThatHasLeft() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var nics = new FakeNics(List.of());
        var host = new NetworkHost(networks, new NetworkLeases(networks, Peers.none(), nics));
        nics.byInstance.putAll(Map.of(1L, "02:00:00:00:00:01", 2L, "02:00:00:00:00:02"));
        nics.byInstance
                .values()
                .forEach(address -> host.connect(HERE, "br0", new Reservation(address, "c")));
        host.followInstances();
        assertThat(bridges.plugged("br0")).hasSize(2);
        nics.byInstance.remove(1L);
        host.followInstances();
        assertThat(bridges.plugged("br0")).containsExactly("02:00:00:00:00:02");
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
    void theBridgeComesAndGoesWithItsNetworkAndItsHost() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        assertThat(bridges.up).containsOnlyKeys("br0");
        var stopping = host(networks, List.of());
        stopping.release();
        stopping.follow();
        assertThat(bridges.up).isEmpty();
        host(networks, List.of()).follow();
        assertThat(bridges.up).containsOnlyKeys("br0");
        networks.delete(HERE, "br0");
        assertThat(bridges.up).isEmpty();
    }

    @Test
    void aBridgeStaysDownWhileItsNetworkIsBeingDeleted() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        requireNonNull(database)
                .write(Batch.builder().run("UPDATE networks SET state = 2").build());
        bridges.tearDown("br0");
        host(networks, List.of()).follow();
        assertThat(bridges.up).isEmpty();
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
    void membersOnOneHostWaitForAnInstance() {
        var networks = cluster();
        networks.define(HERE, "m1", network(Map.of()));
        networks.define(HERE, "m2", network(Map.of()));
        networks.create(HERE, network(Map.of()));
        var host = host(networks, List.of());
        host.follow();
        assertThat(bridges.up).isEmpty();
        assertThat(host.connect(HERE, "nn", new Reservation("", "c1"))).isPresent();
        assertThat(bridges.up).containsOnlyKeys("nn");
    }

    @Test
    void aDaemonWithoutPrivilegeOnlyRecordsNetworks() {
        bridges.permitted = false;
        var networks = standalone();
        create(networks, "br0", Map.of());
        host(networks, List.of()).follow();
        assertThat(bridges.up).isEmpty();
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

    @Test
    void aStoredAutoIsReplacedBeforeTheBridgeComesUp() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var host = host(networks, List.of());
        for (Runnable occasion :
                List.<Runnable>of(
                        host::follow, () -> host.connect(HERE, "br0", new Reservation("", "c1")))) {
            requireNonNull(database)
                    .write(
                            Batch.builder()
                                    .run(
                                            "UPDATE networks_config SET value = 'auto' WHERE key LIKE '%.address'")
                                    .build());
            occasion.run();
            var stored = networks.get(HERE, "br0").config();
            assertThat(stored).doesNotContainValue("auto");
            assertThat(requireNonNull(bridges.up.get("br0")).config()).isEqualTo(stored);
        }
    }

    @Test
    void anAddressThatTwoInterfacesHaveGoesToTheOneThatStarts() {
        var networks = standalone();
        create(networks, "br0", Map.of());
        var original = new StaticLease("a", "02:00:00:00:00:01", "10.0.0.5", "none");
        var copy = new StaticLease("b", "02:00:00:00:00:02", "10.0.0.5", "none");
        var elsewhere = new StaticLease("c", "02:00:00:00:00:03", "10.0.0.6", "m2");
        host(networks, List.of(original, copy, elsewhere))
                .connect(HERE, "br0", new Reservation(copy.hardwareAddress(), "b"));
        assertThat(bridges.assigned).containsExactly(copy);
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

    private NetworkHost host(NetworksService networks, List<StaticLease> leases) {
        return new NetworkHost(
                networks, new NetworkLeases(networks, Peers.none(), new FakeNics(leases)));
    }

    private NetworksService standalone() {
        return service(TestDatabase.standalone(folder), ThisMember.standalone());
    }

    private NetworksService cluster() {
        return service(TestDatabase.cluster(folder, "m1", "m2"), TestDatabase.member(1, "m1"));
    }

    private NetworksService service(LocalDatabase opened, ThisMember self) {
        database = opened;
        return service(opened, self, others(opened, self), List.of(new ProfileReferences()));
    }

    private static void create(NetworksService networks, String name, Map<String, String> config) {
        networks.create(HERE, new NewNetwork(name, "", "", config));
    }

    private static NewNetwork network(Map<String, String> config) {
        return new NewNetwork("nn", "bridge", "", config);
    }

    /// The other member does what it is asked to.
    private Peers others(LocalDatabase opened, ThisMember self) {
        var peers = new LocalPeers(opened, Set.of());
        var other = service(opened, TestDatabase.member(2, "m2"), Peers.none(), List.of());
        peers.handlers("m2")
                .on(
                        HostTask.class,
                        (task, stream) -> {
                            other.perform(task);
                            return new Done();
                        });
        other.answer(peers.handlers("m2"));
        return peers.seenBy(self);
    }

    private NetworksService service(
            LocalDatabase opened, ThisMember self, Peers peers, List<NetworkUse> uses) {
        return new NetworksService(
                opened,
                self,
                peers,
                bridges.host(),
                List.of(bridges),
                new Random(7),
                uses,
                TestDatabase.silence());
    }
}
