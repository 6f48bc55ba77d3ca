package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Compares members without host access on every kind of server: first equal ones, and then with
/// planted differences. `CompareHostsIT` adds the hosts, and the window.
class CompareIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(2).inNamespaces();

    @TempDir Path home;

    @Test
    @RealIncus
    void onIncus() {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            compares(new JoinSite(cluster, home));
        }
    }

    /// Incus 7 stops the networks of an evacuated member, and a physical parent is down or absent
    /// depending on the instances.
    @Test
    @RealIncus
    void whatTheDaemonDoesToInterfacesIsNoDifference() {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            var site = new JoinSite(cluster, home);
            createNetworks(site);
            ip(site, "m1", "link add card up type veth peer name far");
            ip(site, "m2", "link add card type veth peer name far");
            site.createNetwork("direct", "--type=physical parent=card", "--type=physical");
            assertThat(rows(site, 0)).isEmpty();

            cluster.launch("router", "m1", "--network", "direct");
            assertThat(rows(site, 0)).isEmpty();

            site.client("cluster evacuate m2 --force");
            assertThat(rows(site, 0)).isEmpty();
            assertThat(check(site)).isEmpty();
            site.client("cluster restore m2 --force");
            assertThat(rows(site, 0)).isEmpty();
        }
    }

    @Test
    @RealIncus6
    void onIncus6() {
        try (var cluster = Incus6Cluster.start(OPTIONS)) {
            compares(new JoinSite(cluster, home));
        }
    }

    @Test
    @RealLxd
    void onLxd() {
        try (var cluster = LxdCluster.start(OPTIONS)) {
            compares(new JoinSite(cluster, home));
        }
    }

    @Test
    @RealPileus
    @RealContainers
    void onOurEngine() {
        try (var cluster = PileusCluster.start(OPTIONS)) {
            compares(new JoinSite(cluster, home));
        }
    }

    @Test
    void aClusterThatCannotBeReachedIsUnknown() {
        var result =
                InProcessCommand.in(home)
                        .run(
                                "compare",
                                "--connect",
                                "unix:" + home.resolve("none"),
                                "--format",
                                "json");

        assertThat(result.status()).isEqualTo(3);
        assertThat(Json.mapper().readTree(result.out()).path("error").asString()).isNotBlank();
    }

    private static void compares(JoinSite site) {
        createNetworks(site);
        site.cluster().launch("web", "m1", "--network", "br0");
        assertThat(compare(site, 0, ""))
                .contains("The 2 members are equal.", "need access to the hosts");
        assertThat(rows(site, 0)).isEmpty();
        assertThat(check(site)).isEmpty();
        assertThat(compare(site, 0, " --equal"))
                .contains("MTU of the parent of lan 1500", "Running kernel");

        site.client("cluster set m2 scheduler.instance=manual");
        site.client("config set core.metrics_address=127.0.0.1:9100 --target m1");
        assertThat(rows(site, 0))
                .containsExactly("scheduler [\"m2\"]", "key:core.metrics_address [\"m2\"]");

        assertThat(check(site)).isEmpty();

        site.client("delete --force web");
        ip(site, "m2", "link set uplink-m2 mtu 1400");
        ip(site, "m2", "link set br0 mtu 1300");
        ip(site, "m1", "link set br0 down");
        assertThat(rows(site, 1))
                .startsWith(
                        "! parent_mtu:lan [\"m2\"]",
                        "! bridge_state:br0 [\"m1\"]",
                        "! bridge_mtu:br0 [\"m2\"]");
        assertThat(compare(site, 1, ""))
                .contains("3 differences matter.", "! MTU of the parent of lan 1500 1400");

        assertThat(check(site))
                .containsExactly("parent_mtu:lan", "bridge_state:br0", "bridge_mtu:br0");

        ip(site, "m2", "link delete uplink-m2");
        assertThat(compare(site, 1, "")).contains("! State of the parent of lan up missing");

        site.cluster().killDaemon("m2");
        site.cluster().awaitStatus("m2", MemberStatus.OFFLINE);
        assertThat(compare(site, 3, "")).contains("m2 does not answer, and was not compared.");
    }

    /// Gives the parent another name on each member, which is no difference.
    private static void createNetworks(JoinSite site) {
        for (var member : List.of("m1", "m2")) {
            ip(site, member, "link add uplink-" + member + " up type bridge");
            site.client(
                    "network create lan --type=macvlan parent=uplink-%1$s --target %1$s"
                            .formatted(member));
        }
        site.client("network create lan --type=macvlan");
        site.createNetwork("br0", "", "ipv4.address=10.77.0.1/24 ipv6.address=none");
    }

    private static void ip(JoinSite site, String member, String line) {
        site.cluster().inside(member, ("ip " + line).split(" ", -1)).output();
    }

    private static String compare(JoinSite site, int status, String options) {
        return site.pileus(status, "compare --connect " + site.socket("m1") + options);
    }

    private static List<String> rows(JoinSite site, int status) {
        var document = Json.mapper().readTree(compare(site, status, " --format json"));
        assertThat(document.path("status").asInt()).isEqualTo(status);
        assertThat(document.path("not_compared")).isEmpty();
        return document.path("rows").valueStream().map(CompareIT::line).toList();
    }

    /// Returns the subjects of the findings about differences, and "unchecked" for a gap.
    private static List<String> check(JoinSite site) {
        var result =
                InProcessCommand.in(site.home().resolve("pileus"))
                        .run("check", "--connect", site.socket("m1"), "--format", "json");
        var report = Json.mapper().readTree(result.out());
        return Stream.concat(
                        report.path("findings").valueStream(),
                        report.path("unchecked").valueStream())
                .filter(entry -> entry.path("code").asString().equals("MEMBERS_DIFFER"))
                .map(entry -> entry.path("subject").asString("unchecked"))
                .toList();
    }

    private static String line(JsonNode row) {
        return (row.path("matters").asBoolean() ? "! " : "")
                + row.path("id").asString()
                + " "
                + row.path("deviating");
    }
}
