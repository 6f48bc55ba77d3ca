package dev.pileus.model.join.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.JoinScene;
import dev.pileus.model.join.data.DataOrigins;
import dev.pileus.model.join.server.ServerSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinChecksTest {
    private static final ClusterImage CLUSTER = JoinScene.cluster("dir");

    @Test
    void comparesTheExtensionsOfEveryMember() {
        var usual = CLUSTER.server();
        var patched = Scene.of(Software.INCUS_NEWEST, "m2").extension("one_more").image().server();
        var checks = new IdentityChecks(CLUSTER, usual, "m4", false);
        assertThat(JoinScene.text(checks.version(Map.of("m1", usual, "m2", patched))))
                .contains("OBSTACLE", "API extensions, but m2 has");
        assertThat(JoinScene.text(checks.version(Map.of("m1", usual, "m2", usual))))
                .startsWith("UNCHECKED Not checked: the version of m3");
    }

    @ParameterizedTest
    @CsvSource({"94, OBSTACLE", "95, FINE", "115, FINE", "135, FINE", "136, OBSTACLE"})
    void slowAnswersAreNoClockDifference(long own, JoinCheck.Level expected) {
        assertThat(IdentityChecks.clock(at(100), at(own), at(130)).level()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        ":8443, true",
        "[::]:8443, true",
        "0.0.0.0, true",
        "10.0.0.4, true",
        ":9443, false",
        "10.0.0.5:8443, false",
        "'', false"
    })
    void knowsWhichListenersCoverAnAddress(String listening, boolean expected) {
        assertThat(ServerSurvey.covers(listening, HostAddress.parse("10.0.0.4")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', 10.0.0.4:8443",
        ":9443, '', 10.0.0.4:9443",
        "192.0.2.4, '', 10.0.0.4:8443",
        "'', 10.0.0.4:7000, 10.0.0.4:7000",
        "'', 10.0.0.3:7000, 10.0.0.4:8443"
    })
    void suggestsAnAddressInTheSubnetOfTheMembers(
            String listening, String former, String expected) {
        var server = JoinScene.server(true, Map.of("core.https_address", listening));
        assertThat(
                        server.suggestAddress(
                                HostAddress.tryParse(former),
                                List.of(HostAddress.parse("10.0.0.1"))))
                .contains(HostAddress.parse(expected));
    }

    @Test
    void onlyAShellProvesThatAnAddressIsForeign() {
        var address = HostAddress.parse("10.0.0.77");
        var withShell = JoinScene.server(true, Map.of(), "interface eno1 10.0.0.4/24");
        var without = JoinScene.server(true, Map.of());
        assertThat(new AddressChecks(CLUSTER, withShell, address).own("").isObstacle()).isTrue();
        assertThat(JoinScene.text(new AddressChecks(CLUSTER, without, address).own("")))
                .startsWith("UNCHECKED Not checked: whether 10.0.0.77:8443 is an address");
    }

    @Test
    void aRefusalBlocksOnlyOnceTheServerListens() {
        var address = HostAddress.parse("10.0.0.4");
        var refused = new HostView("pileus:peer 10.0.0.4/8443 REFUSED");
        var silent = new AddressChecks(CLUSTER, JoinScene.server(true, Map.of()), address);
        var listening =
                new AddressChecks(
                        CLUSTER,
                        JoinScene.server(true, Map.of("core.https_address", ":8443")),
                        address);
        assertThat(silent.inbound("m1", refused).isObstacle()).isFalse();
        assertThat(listening.inbound("m1", refused).isObstacle()).isTrue();
        assertThat(listening.inbound("m1", HostView.NONE).level())
                .isEqualTo(JoinCheck.Level.UNCHECKED);
        assertThat(listening.outbound().level()).isEqualTo(JoinCheck.Level.UNCHECKED);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.1.1, 10.0.0.4, 'OBSTACLE On the server, host4 means 127.0.1.1'",
        "10.0.0.99, 10.0.0.99, 'OBSTACLE On the server, host4 means 10.0.0.99'",
        "10.0.0.4, 10.0.0.5, 'OBSTACLE host4 means 10.0.0.4 on the server, but 10.0.0.5 on m1'",
        "'', 10.0.0.4, OBSTACLE The server cannot resolve",
        "10.0.0.4, 10.0.0.4, FINE"
    })
    void judgesANameAsTheHostsResolveIt(String own, String other, String expected) {
        var server = JoinScene.server(true, Map.of(), "resolved host4 " + own);
        var checks = new AddressChecks(CLUSTER, server, HostAddress.parse("host4"));

        assertThat(
                        JoinScene.text(
                                checks.name(
                                        server.host(),
                                        "m1",
                                        new HostView("pileus:resolved host4 " + other))))
                .startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "listener 0.0.0.0:53 dnsmasq, OBSTACLE dnsmasq on the server listens on port 53",
        "listener 127.0.0.53%lo:53 systemd-resolve, ''",
        "listener [::]:53 unbound, ''",
        "receiver 0.0.0.0:67 dhcpd, WARNING dhcpd",
        "receiver 0.0.0.0%virbr0:67 dnsmasq, ''",
        "lacks DNSMASQ, OBSTACLE The daemon of the server finds no dnsmasq",
        "lacks IPV6, ''",
        "dropping forward, WARNING The firewall"
    })
    void findsWhatIsInTheWayOfABridge(String line, String expected) {
        var bridge =
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "name",
                                        "lan",
                                        "config",
                                        Map.of("ipv4.address", "10.77.0.1/24")),
                                Network.class);

        var found =
                new BridgeChecks(
                                JoinScene.server(true, Map.of(), line),
                                bridge,
                                JoinCheck.Topic.of("network", "lan"))
                        .all();

        assertThat(found)
                .hasSize(expected.isEmpty() ? 0 : 1)
                .allMatch(check -> JoinScene.text(check).startsWith(expected));
    }

    @Test
    void aLoopbackNameDoesNoHarmToAServerThatListensEverywhere() {
        var server =
                JoinScene.server(
                        true, Map.of("core.https_address", ":8443"), "resolved host4 127.0.1.1");
        var checks = new AddressChecks(CLUSTER, server, HostAddress.parse("host4"));

        assertThat(
                        checks.name(
                                        server.host(),
                                        "m1",
                                        new HostView("pileus:resolved host4 10.0.0.4"))
                                .level())
                .isEqualTo(JoinCheck.Level.FINE);
    }

    @Test
    void aStaleCopyOfAnotherMembersInstanceIsAnObstacle() {
        var web = JoinScene.guest("web", "data");
        var cluster = CLUSTER.withInstances(List.of(web.on("m1").instance()));
        var data =
                new DataOrigins(
                                cluster,
                                List.of(JoinScene.item(web).withoutRecord()),
                                _ -> Optional.empty())
                        .of(List.of());
        assertThat(new DataChecks(cluster, "m3", JoinScene.records(""), data).all(List.of(), true))
                .map(JoinScene::text)
                .anyMatch(text ->
                        text.startsWith(
                                "OBSTACLE The pool data holds another copy of web, which the cluster has on m1"));
    }

    /// The keys of findings are put together at run time, where the test of the bundles cannot see
    /// them.
    @Test
    void everyFindingInTheCodeHasItsTextsAndNoTextIsUnused() throws IOException {
        var diskCheck =
                Path.of("../admin/src/main/java/dev/pileus/model/definitions/DiskCheck.java");
        var code = new StringBuilder(Files.readString(diskCheck));
        try (var files = Files.walk(Path.of("src/main/java/dev/pileus/model/join"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                code.append(Files.readString(file));
            }
        }
        var keys = ResourceBundle.getBundle("i18n.joining", Locale.ROOT).keySet();
        var used =
                Pattern.compile(
                                "(?:obstacle|warning|unchecked|refused|finding)\\(\\s*(?:(?:pool|Level\\.\\w+),\\s*)?\"(\\w+)\"")
                        .matcher(code)
                        .results()
                        .map(found -> "joining.check." + found.group(1))
                        .toList();
        assertThat(used)
                .hasSizeGreaterThan(50)
                .allSatisfy(key -> assertThat(keys).contains(key, key + ".advice"));
        assertThat(keys)
                .filteredOn(key -> key.startsWith("joining.check."))
                .allMatch(key -> code.indexOf('"' + key.split("\\.", -1)[2] + '"') >= 0);
    }

    private static Optional<Instant> at(long second) {
        return Optional.of(Instant.ofEpochSecond(second));
    }
}
