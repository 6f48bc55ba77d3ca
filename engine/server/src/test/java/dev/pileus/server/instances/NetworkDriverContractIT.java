package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.networks.ForwardRule;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.domain.networks.NetworkDriver;
import dev.pileus.domain.networks.NetworkKeys;
import dev.pileus.domain.networks.Reservation;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.drivers.NetworkDrivers;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealContainers;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// What every registered [NetworkDriver] does on a real kernel. A new driver adds its keys to
/// [#SAMPLES].
@RealContainers
@ParameterizedClass
@MethodSource("types")
class NetworkDriverContractIT {
    private static final String NAME = "pltnd" + ProcessHandle.current().pid();

    /// One end of a veth pair, which stands for a network card of the host.
    private static final String CARD = NAME + "a";

    private static final String MAC = "10:66:6a:00:00:01";

    /// The keys of a working network of each type, with an MTU of 1400 bytes.
    private static final Map<String, Map<String, String>> SAMPLES =
            Map.of(
                    "bridge",
                    Map.of(
                            "ipv4.address",
                            "10.211.31.1/24",
                            "ipv4.routing",
                            "false",
                            "ipv6.address",
                            "fd42:211:31::1/64",
                            "ipv6.routing",
                            "false",
                            "bridge.mtu",
                            "1400",
                            "bridge.external_interfaces",
                            CARD),
                    "macvlan",
                    Map.of("parent", CARD, "mtu", "1400"),
                    "physical",
                    Map.of("parent", CARD, "mtu", "1400"));

    private static final List<ForwardRule> RULES =
            List.of(rule("10.211.32.1", "10.211.31.5"), rule("fd42:211:32::1", "fd42:211:31::5"));

    private final String type;
    private final LocalNetwork network;
    private final List<NetworkDriver> opened = new ArrayList<>();

    @TempDir Path folder;
    private NetworkDriver driver;

    NetworkDriverContractIT(String type) {
        this.type = type;
        assertThat(SAMPLES).containsKey(type);
        this.network = new LocalNetwork(NAME, SAMPLES.getOrDefault(type, Map.of()));
    }

    private static ForwardRule rule(String listen, String target) {
        return new ForwardRule(
                InetAddress.ofLiteral(listen),
                InetAddress.ofLiteral(target),
                "udp",
                List.of(1, 2),
                List.of(4, 3),
                true);
    }

    static List<String> types() {
        return drivers(Path.of("unused")).stream().map(NetworkDriver::type).toList();
    }

    private static List<NetworkDriver> drivers(Path stateDir) {
        return NetworkDrivers.all(HostFiles.ofThisHost(), stateDir);
    }

    private NetworkDriver driver(Path stateDir) {
        var created = drivers(stateDir).get(types().indexOf(type));
        opened.add(created);
        return created;
    }

    private NetworkDriver restart() {
        driver.close();
        return driver(folder);
    }

    @BeforeEach
    void addCard() throws IOException {
        // dnsmasq reads its files as another user
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        driver = driver(folder);
        Command.of("ip", "link", "add", "name", CARD, "type", "veth", "peer", "name", NAME + "b")
                .output();
    }

    @AfterEach
    void removeCard() {
        opened.forEach(NetworkDriver::close);
        try {
            driver.tearDown(NAME);
        } finally {
            Command.of("ip", "link", "delete", "dev", CARD).output();
        }
    }

    @Test
    void checksChangeNothing() {
        assertThat(driver.obstacle()).isEmpty();
        NetworkKeys.check(driver, network);
        driver.checkHost(network);
        assertThat(driver.link(network).mtu()).isEqualTo(1400);
        assertNothingIsLeft();
    }

    @Test
    void acceptsUserKeysAndRefusesUnknownOnes() {
        NetworkKeys.check(driver, with("user.note", "x"));
        assertThatThrownBy(() -> NetworkKeys.check(driver, with("colour", "x")))
                .hasMessageContaining("\"colour\"");
    }

    @Test
    void refusesAMissingHostInterface() {
        var config = new HashMap<>(network.config());
        config.replaceAll((key, value) -> value.replace(CARD, NAME + "c"));
        var orphan = new LocalNetwork(NAME, config);
        assertThatThrownBy(() -> driver.checkHost(orphan))
                .hasMessageContaining("no interface \"%sc\"", NAME);
        assertThatThrownBy(
                        () -> {
                            driver.bringUp(orphan);
                            driver.plug(orphan, new Reservation(MAC, "c1"));
                        })
                .hasMessageContaining(NAME + "c");
        assertNothingIsLeft();
    }

    @Test
    void comesUpOnceHoweverOftenItIsAsked() {
        driver.bringUp(network);
        var parent = Path.of("/sys/class/net", driver.link(network).parent());
        var index = new HostFiles(parent).number("ifindex");
        driver.bringUp(network);
        restart().bringUp(with("user.note", "x"));
        driver.checkHost(network);

        assertThat(index).isPresent().isEqualTo(new HostFiles(parent).number("ifindex"));
        assertThat(driver.state(network).orElseThrow().hwaddr())
                .isEqualTo(new HostFiles(parent).text("address").orElseThrow());
        assertThat(driver.leases(NAME)).isEmpty();
    }

    @Test
    void releasesWhatItReservedForANic() {
        driver.bringUp(network);
        driver.plug(network, new Reservation(MAC, "c1"));
        driver.plug(network, new Reservation(MAC, "c1"));
        assertThat(driver.plugged(NAME)).isSubsetOf(MAC);
        driver.unplug(NAME, Set.of(MAC));
        driver.unplug(NAME, Set.of(MAC));
        assertThat(driver.plugged(NAME)).isEmpty();
    }

    @Test
    void leavesNothingAlsoAfterARestartOfTheDaemon() {
        driver.bringUp(network);
        driver.plug(network, new Reservation(MAC, "c1"));
        if (driver.hasForwards()) {
            driver.forward(network, RULES);
            assertThat(Command.of("nft", "list", "ruleset").output())
                    .contains("10.211.32.1", "fd42:211:32::1");
        }
        var restarted = restart();
        assertThat(restarted.active()).isEqualTo(driver.active());
        restarted.tearDown(NAME);
        restarted.tearDown(NAME);
        assertNothingIsLeft();
    }

    @Test
    void leavesTheNetworksOfAnotherMemberAlone() {
        driver.bringUp(network);
        var other = driver(folder.resolve("other"));
        assertThat(other.active()).isEmpty();
        other.tearDown(NAME);
        assertThat(driver.state(network)).isPresent();
    }

    private LocalNetwork with(String key, String value) {
        var config = new HashMap<>(network.config());
        config.put(key, value);
        return new LocalNetwork(NAME, config);
    }

    private void assertNothingIsLeft() {
        assertThat(driver.active()).isEmpty();
        assertThat(HostFiles.ofThisHost().names("sys/class/net"))
                .filteredOn(name -> name.contains(NAME))
                .containsOnly(CARD, NAME + "b");
        assertThat(Path.of("/sys/class/net", CARD, "master")).doesNotExist();
        assertThat(Command.of("nft", "list", "tables").output()).doesNotContain(NAME);
        assertThat(folder.resolve("networks").resolve(NAME)).doesNotExist();
    }
}
