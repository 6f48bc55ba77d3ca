package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Networks come and go in the hands of a user.
@ExtendWith(Desktop.class)
class NetworksIT {
    private static final String UNUSED = "no instance uses it here";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;

    /// Incus 7 reports the state of a macvlan network's parent interface.
    @Test
    @RealIncus
    void networksOnIncus(IncusCluster incus) throws Exception {
        macvlanNetworks(incus, "Up · MTU 65536");
    }

    @Test
    @RealIncus6
    void networksOnIncus6(Incus6Cluster incus) throws Exception {
        macvlanNetworks(incus, UNUSED);
    }

    private void macvlanNetworks(IncusCluster incus, String state) throws Exception {
        try (var window = open(incus)) {
            begin(window, "half", "macvlan");
            window.type("#parent-m1", "lo");
            window.type("#parent-m2", "lo");
            window.type("#parent-m3", "eth77");
            isTakenBack(window, "half");

            begin(window, "shared", "macvlan");
            window.awaitSaid("needs an interface");
            window.type("#parent-m1", "eth77");
            window.awaitSaid("not found on this member");
            window.click("#grid-fill-down");
            window.photograph("network-members");
            window.click("#wizard-next");
            window.awaitSaid("New network shared");
            // back to the form, with all that was typed
            window.click("#plan-cancel");
            assertThat(((TextField) window.node("#parent-m2")).getText()).isEqualTo("eth77");
            assertThat(incus.client("network", "list", "-f", "csv")).doesNotContain("shared");
            for (var member : incus.members()) {
                window.type("#parent-" + member.name(), "lo");
            }
            window.type("#parent-m3", "eth77");
            Runnable way =
                    () -> {
                        addLink("eth77");
                        awaitNetwork(window, "shared", "Errored");
                    };
            createsAndDeletes(window, "shared", way, state);
        } finally {
            deleteLink("eth77");
        }
    }

    @Test
    @RealLxd
    void networksOnLxd(LxdCluster lxd) throws Exception {
        try (var window = open(lxd)) {
            begin(window, "shared", "macvlan");
            window.type("#parent-m1", "eth78");
            window.type("#parent-m2", "eth78");
            // LXD 5.21 and 6 report the state of the parent.
            var state = lxd.hasExtension("metadata_configuration") ? "Down · MTU 1500" : UNUSED;
            createsAndDeletes(window, "shared", () -> addLink("eth78"), state);
        } finally {
            deleteLink("eth78");
        }
    }

    @Test
    @RealPileus
    @RealContainers
    @DefaultRun
    void networksOnPileus(PileusCluster pileus) throws Exception {
        addLink("pileus-it0");
        try (var window = open(pileus)) {
            begin(window, "pileus-it0", "bridge");
            createsAndDeletes(window, "pileus-it0", () -> deleteLink("pileus-it0"), UNUSED);
        } finally {
            deleteLink("pileus-it0");
        }
    }

    @Test
    @RealIncus
    void aBridgeOnALanServesNoAddressesThere() throws Exception {
        addLink("eth79");
        try (var incus = IncusCluster.start(ClusterOptions.size(1));
                var window = open(incus)) {
            begin(window, "lan79", "bridge");
            window.type("#bridge-external_interfaces-m1", "eth79");
            window.click("#wizard-next");
            window.awaitSaid("ipv4.address=none ipv6.address=none");
            window.click("#plan-run");
            awaitNetwork(window, "lan79", "Created");

            assertThat(Command.of("ip", "address", "show", "lan79", "scope", "global").output())
                    .doesNotContain("inet");
            window.dismissNotices();
            delete(window, "lan79");
        } finally {
            deleteLink("eth79");
        }
    }

    private static void begin(LiveConsole window, String name, String type) {
        window.click("#nav-networks");
        window.click("#table-add");
        window.type("#definition-name", "no good");
        window.awaitSaid("Use 2 to 15 letters, digits, dots and dashes");
        window.type("#definition-name", name);
        window.choose("#definition-type", type);
        window.click("#wizard-next");
        await("the members").atMost(TIMEOUT).until(() -> window.shows("#member-grid"));
    }

    private static void addLink(String name) {
        Command.of("ip", "link", "add", name, "type", "veth", "peer", "name", name + "p").output();
    }

    private static void deleteLink(String name) {
        if (Files.exists(Path.of("/sys/class/net", name))) {
            Command.of("ip", "link", "delete", name).output();
        }
    }

    /// Refused at first.
    ///
    /// @param way what has to be done on the host before it can be created
    /// @param state what the inspector says of the new network
    private static void createsAndDeletes(
            LiveConsole window, String name, Runnable way, String state) {
        window.click("#wizard-next");
        window.click("#plan-run");
        window.awaitNotice("The network is not created");
        way.run();
        window.tryTheRestAgain();
        awaitNetwork(window, name, "Created");
        window.dismissNotices();
        openState(window, name);
        window.awaitSaid(state);
        delete(window, name);
    }

    private static void openState(LiveConsole window, String name) {
        Desktop.act(() ->
                window.console().shell().selection().select(new Entity.Network("default", name)));
        window.openTab("traffic");
    }

    /// One member refuses, and the others keep nothing of it.
    private static void isTakenBack(LiveConsole window, String name) {
        window.click("#wizard-next");
        window.click("#plan-run");
        window.awaitNotice("The network is not created");
        awaitNetwork(window, name, "Errored");
        window.dismissNotices();
        openState(window, name);
        window.awaitSaid("Not created yet");
        window.photograph("network-half-state");
        delete(window, name);
    }

    private static void delete(LiveConsole window, String name) {
        window.act("definition.delete", new Entity.Network("default", name));
        window.click("#plan-run");
        await(name + " is gone")
                .atMost(TIMEOUT)
                .until(() -> window.image().definitions().network("default", name).isEmpty());
    }

    private static void awaitNetwork(LiveConsole window, String name, String status) {
        window.awaitImage(
                name + " is " + status,
                TIMEOUT,
                image ->
                        image.definitions().network("default", name).stream()
                                .anyMatch(network -> network.status().equals(status)));
    }

    /// The server keeps the common settings of the first attempt, even those that it refuses.
    @Test
    @RealIncus
    void startsAgainAfterAWrongCommonSetting(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            window.run("network.create");
            window.type("#definition-name", "again");
            window.type("#definition-key-ipv4-address", "10.20.0.0/24");
            window.awaitSaid("such as 10.20.0.1/24");
            window.photograph("network-wrong-address");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.choose("#definition-type", "macvlan");
            window.type("#definition-key-mtu", "1400");
            window.type("#definition-settings", "gvrp=perhaps");
            window.click("#wizard-next");
            window.type("#parent-m1", "lo");
            window.click("#grid-fill-down");
            window.click("#wizard-next");
            window.click("#plan-run");
            window.awaitNotice("The network is not created");
            awaitNetwork(window, "again", "Errored");
            window.dismissNotices();

            window.act("definition.finish", new Entity.Network("default", "again"));
            window.click("#wizard-extra");
            window.click("#plan-run");
            window.awaitNotice("again is deleted");

            window.robot().clickOn("Create again…");
            window.awaitSaid("“gvrp” must be true or false");
            window.type("#definition-settings", "");
            window.click("#wizard-next");
            window.awaitClickable("#parent-m3");
            window.click("#wizard-next");
            window.click("#plan-run");

            awaitNetwork(window, "again", "Created");
            assertThat(cluster.client("network", "show", "again", "--target", "m3"))
                    .contains("mtu: \"1400\"", "parent: lo")
                    .doesNotContain("gvrp", "ipv4");
            window.dismissNotices();
            delete(window, "again");
        }
    }

    /// A member that hangs keeps it waiting.
    @Test
    @RealIncus
    void aNetworkIsStoppedHalfWay(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            begin(window, "half", "macvlan");
            for (var member : cluster.members()) {
                window.type("#parent-" + member.name(), "lo");
            }
            window.click("#wizard-next");
            window.awaitSaid("New network half");
            window.stopWhileHung(cluster.pause("m1"));
            window.tryTheRestAgain();
            awaitNetwork(window, "half", "Created");
            window.dismissNotices();
            delete(window, "half");
        }
    }

    /// It is finished when the member is back.
    @Test
    @RealIncus
    void beginsANetworkWhileAMemberIsDown(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            cluster.killDaemon("m3");
            window.awaitCondition("m3", MemberStatus.OFFLINE);
            begin(window, "late", "macvlan");
            window.awaitSaid("m3: no answer.");
            window.awaitSaid("needs an interface");
            for (var member : cluster.members()) {
                window.type("#parent-" + member.name(), "lo");
            }
            window.photograph("network-member-down-" + cluster.getClass().getSimpleName());
            window.click("#wizard-next");
            window.awaitSaid("You can define it now");
            window.click("#plan-run");
            awaitNetwork(window, "late", "Pending");

            window.revive(cluster, "m3");
            window.dismissNotices();
            window.act("definition.finish", new Entity.Network("default", "late"));
            window.awaitSaid("The servers have not kept the settings of this page.");
            window.click("#wizard-next");
            await("the members").atMost(TIMEOUT).until(() -> window.shows("#member-grid"));
            window.click("#wizard-next");
            window.click("#plan-run");
            awaitNetwork(window, "late", "Created");
            window.dismissNotices();
            delete(window, "late");
        } finally {
            cluster.startDaemon("m3");
            cluster.awaitOnline();
        }
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(
                cluster, settings, image -> !image.definitions().projects().isEmpty());
    }
}
