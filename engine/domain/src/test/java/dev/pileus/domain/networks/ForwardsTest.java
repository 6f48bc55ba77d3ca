package dev.pileus.domain.networks;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.NetworkForward;
import dev.pileus.api.NetworkForward.ForwardPort;
import dev.pileus.api.NetworkForward.ForwardUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.peers.NoPeers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForwardsTest {
    private static final String HERE = "default";
    private static final String LISTEN = "192.0.2.1";
    private static final Map<String, String> SUBNETS =
            Map.of("ipv4.address", "10.9.9.1/24", "ipv6.address", "fd42::1/64");

    private final FakeDriver driver = new FakeDriver();

    @TempDir Path folder;
    private LocalDatabase database;
    private NetworksService networks;
    private ForwardsService forwards;

    @BeforeEach
    void createNetwork() {
        database = TestDatabase.standalone(folder);
        var self = ThisMember.standalone();
        networks =
                new NetworksService(
                        database,
                        self,
                        new NoPeers(),
                        driver.host(),
                        List.of(driver),
                        new Random(7),
                        List.of(),
                        TestDatabase.silence());
        forwards = new ForwardsService(database, self, host(), TestDatabase.silence());
        networks.create(HERE, new NewNetwork("br0", "", "", SUBNETS));
    }

    private NetworkHost host() {
        return new NetworkHost(
                networks, new NetworkLeases(networks, new NoPeers(), new FakeNics(List.of())));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void appliesPortsBeforeTheDefaultTarget() {
        create(LISTEN, "10.9.9.9", tcp("80, 90-91", "8080"), tcp("22", ""));
        assertThat(driver.forwarded)
                .extracting(
                        ForwardRule::protocol, ForwardRule::listenPorts, ForwardRule::targetPorts)
                .containsExactly(
                        tuple("tcp", List.of(80, 90, 91), List.of(8080, 8080, 8080)),
                        tuple("tcp", List.of(22), List.of(22)),
                        tuple("", List.of(), List.of()));
        forwards.delete(HERE, "br0", LISTEN);
        assertThat(driver.forwarded).isEmpty();
        assertRefused(
                404, "Network forward not found", () -> forwards.get(HERE, "br0", LISTEN, ""));
    }

    @Test
    void knowsAnAddressInEverySpelling() {
        assertThat(create("2001:DB8:0::1", "fd42:0::05"))
                .isEqualTo("/1.0/networks/br0/forwards/2001:db8::1");
        assertThat(forwards.get(HERE, "br0", "2001:db8::0:1", "").config())
                .containsEntry("target_address", "fd42::5");
        assertRefused(
                409,
                "A forward for that listen address already exists",
                () -> create("2001:db8::1", ""));
    }

    @Test
    void comesBackWithItsNetworkAndIsDeletedWithIt() {
        create(LISTEN, "10.9.9.9");
        host().release();
        assertThat(driver.forwarded).isEmpty();
        host().follow();
        assertThat(driver.forwarded).hasSize(1);
        networks.delete(HERE, "br0");
        networks.create(HERE, new NewNetwork("br0", "", "", SUBNETS));
        assertThat(forwards.list(HERE, "br0")).isEmpty();
    }

    @Test
    void aChangeThatTheHostRefusesIsTakenBack() {
        create(LISTEN, "10.9.9.9");
        var before = forwards.list(HERE, "br0");
        driver.broken = true;
        assertRefused(500, "no nft", () -> create("192.0.2.2", "10.9.9.9"));
        assertRefused(
                500,
                "no nft",
                () ->
                        forwards.update(
                                HERE,
                                "br0",
                                LISTEN,
                                _ -> new ForwardUpdate("", Map.of(), List.of())));
        assertRefused(500, "no nft", () -> forwards.delete(HERE, "br0", LISTEN));
        assertThat(forwards.list(HERE, "br0")).isEqualTo(before);
    }

    @Test
    void needsABridgeOfThisServer() {
        driver.tearDown("br0");
        assertThatThrownBy(() -> create(LISTEN, ""))
                .hasMessageContaining("cannot forward on this member");
        assertThat(forwards.list(HERE, "br0")).isEmpty();
    }

    @Test
    void keepsItsNetworkFromLeavingTheSubnet() {
        create(LISTEN, "10.9.9.9");
        for (var subnet : List.of("10.9.8.1/24", "none")) {
            assertThatThrownBy(() ->
                            networks.update(
                                    HERE,
                                    "br0",
                                    _ -> new ConfigUpdate("", Map.of("ipv4.address", subnet))))
                    .hasMessageContaining("Change or delete the forward for \"192.0.2.1\" first");
        }
        networks.update(HERE, "br0", _ -> new ConfigUpdate("", Map.of("ipv4.address", "auto")));
        networks.update(
                HERE, "br0", _ -> new ConfigUpdate("", Map.of("ipv4.address", "10.9.9.1/16")));
    }

    @Test
    void refusesTheAddressesOfOtherNetworks() {
        networks.create(HERE, new NewNetwork("br1", "", "", Map.of("ipv4.address", "10.9.7.1/24")));
        forwards.create(HERE, "br1", new NetworkForward("", Map.of(), List.of(), LISTEN, ""));
        for (var address : List.of(LISTEN, "10.9.7.5")) {
            assertThatThrownBy(() -> create(address, ""))
                    .hasMessageContaining("overlaps with another network");
        }
    }

    @Test
    void neverTakesTheClusterPort() {
        database.write(Batch.builder().run("UPDATE nodes SET address = '192.0.2.1:8443'").build());
        assertThatThrownBy(() -> create(LISTEN, "10.9.9.9")).hasMessageContaining("192.0.2.1:8443");
        assertThatThrownBy(() -> create(LISTEN, "", tcp("8000-9000", "")))
                .hasMessageContaining("192.0.2.1:8443");
        create(LISTEN, "", tcp("80", "8443"));
    }

    @Test
    void isHiddenFromAProjectThatMayNotUseTheNetwork() {
        database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'restricted', 'true'), (1, 'restricted.networks.access', 'br1')")
                        .build());
        assertRefused(404, "Network not found", () -> forwards.list(HERE, "br0"));
        assertRefused(404, "Network not found", () -> create(LISTEN, ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "192.0.2|''|Invalid listen address",
                "0.0.0.0|''|unspecified",
                "127.0.0.1|''|loopback",
                "192.0.2.1|c1|Invalid default target address",
                "192.0.2.1|fd42::5|Cannot mix IP versions",
                "192.0.2.1|10.9.8.5|not within the network subnet",
                "192.0.2.1|10.9.9.255|not within the network subnet"
            })
    void refusesAddresses(String listen, String target, String text) {
        assertThatThrownBy(() -> create(listen, target)).hasMessageContaining(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "icmp|80|''|10.9.9.5|Invalid port protocol in port specification 1",
                "tcp|''|''|10.9.9.5|Missing listen port",
                "tcp|0|''|10.9.9.5|Invalid listen port",
                "tcp|65536|''|10.9.9.5|Invalid listen port",
                "tcp|90-80|''|10.9.9.5|Invalid listen port",
                "tcp|80,|''|10.9.9.5|Invalid listen port",
                "tcp|20-25|''|10.9.9.5|Duplicate listen port 22",
                "tcp|80|http|10.9.9.5|Invalid target port",
                "tcp|80|1-65535,1|10.9.9.5|more than 65535 ports",
                "tcp|80-82|80,81|10.9.9.5|Mismatch",
                "tcp|80|''|''|Invalid target address",
                "tcp|80|''|10.9.8.5|not within the network subnet",
                "tcp|80|''|10.9.9.9|same as default target"
            })
    void refusesPorts(String protocol, String listen, String port, String target, String text) {
        var wrong = new ForwardPort("", protocol, listen, port, target, false);
        assertThatThrownBy(() -> create(LISTEN, "10.9.9.9", tcp("22", ""), wrong))
                .hasMessageContaining(text);
        assertThat(forwards.list(HERE, "br0")).isEmpty();
    }

    private static ForwardPort tcp(String listen, String target) {
        return new ForwardPort("", "tcp", listen, target, "10.9.9.5", false);
    }

    private String create(String listen, String target, ForwardPort... ports) {
        return forwards.create(
                HERE,
                "br0",
                new NetworkForward(
                        "", Map.of("target_address", target), List.of(ports), listen, ""));
    }
}
