package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.SeparateHosts;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import javafx.scene.control.CheckBox;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Takes three members on separate hosts through reboots, power cuts, a network split and the loss
/// of two hosts: by the window, over HTTPS and ssh, with the default commands. Each stage leaves a
/// healthy cluster to the next.
@RealHosts
@InIsolatedNetwork
@ExtendWith(Desktop.class)
class SeparateHostsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final List<String> MEMBERS = List.of("srv-a", "srv-b", "srv-c");
    private static final Pattern OUTCOME =
            Pattern.compile(
                    "srv-b (is unknown|stopped answering during|was not evacuated|is evacuated)");

    @TempDir private Path settings;

    @Test
    void onIncus() throws Exception {
        survivesEverything("incus", SeparateHosts.ofIncus());
    }

    @Test
    void onOurEngine() throws Exception {
        survivesEverything("pileus", SeparateHosts.ofEngine());
    }

    private void survivesEverything(String product, SeparateHosts hosts) throws Exception {
        try (hosts;
                var window =
                        new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()))) {
            var stages = new Stages(product, hosts, new HostWorkload(hosts), window);
            stages.connect();
            stages.rebootAllInTurn();
            stages.loseTheSourceOfAnEvacuation();
            stages.loseTheTargetOfAnEvacuation();
            stages.splitOffWithOneMember();
            stages.repairTheDatabaseOfTheSurvivor();
        }
    }

    private record Stages(
            String product, SeparateHosts hosts, HostWorkload guests, LiveConsole window) {
        void connect() throws Exception {
            var printed = guests.incus("config", "trust", "add", "console");
            window.connect(printed.lines().toList().getLast(), "lab");
            awaitAllWell();
        }

        void rebootAllInTurn() {
            var before = bootIds();
            window.pick("#map-maintenance", "menu-rolling-start");
            window.click("#rolling-job-reboot");
            window.type("#rolling-settle", "1");
            window.click("#wizard-next");
            window.type("#rolling-destination", hosts.destination("{address}"));
            window.click("#wizard-next");
            window.awaitSaid("All 3 hosts are reached");
            if (window.shows("#rolling-acknowledge")) {
                Desktop.act(((CheckBox) window.node("#rolling-acknowledge"))::fire);
            }
            window.click("#wizard-next");

            waiting("the run")
                    .atMost(PATIENCE.multipliedBy(MEMBERS.size()))
                    .until(() ->
                            window.says("3 members were rebooted.")
                                    || window.shows("#rolling-hold"));
            assertThat(window.shows("#rolling-hold"))
                    .as(() -> "paused: " + window.texts("#rolling-banner", ".label"))
                    .isFalse();
            assertThat(bootIds()).doesNotContainAnyElementsOf(before);
            assertThat(hosts.servers())
                    .allSatisfy(host -> assertThat(host.journal()).containsOnlyOnce("Reboot at "));
            guests.assertAtHome();
            window.click("#nav-map");
        }

        /// The console talks to the source, so its requests and its event stream fall silent too.
        void loseTheSourceOfAnEvacuation() throws Exception {
            var source = hosts.host("srv-b");
            window.show(open(source));
            awaitAllWell();
            try (var other = open(hosts.host("srv-a"))) {
                evacuateUntilStalled(source);
                window.awaitImage(
                        "the evacuation",
                        PATIENCE,
                        image -> MemberVerdict.of(image, "srv-b").answer() == Answer.WAIT);
                source.powerOff();
                var watch = new OutageWatch(window, "srv-b");
                try (watch) {
                    assertNothingIsSafe(other);
                }
                assertThat(watch.everShown()).doesNotContain("srv-b is safe to reboot");
            }
            photograph("power-cut");
            source.powerOn();
            source.awaitDaemon();

            assertEvacuationLostNothing();
        }

        void loseTheTargetOfAnEvacuation() {
            var source = hosts.host("srv-b");
            window.show(open(source));
            awaitAllWell();
            var target = evacuateUntilStalled(source);

            target.powerOff();
            source.run("nft", "delete", "table", "ip", "stall");
            target.powerOn();
            target.awaitDaemon();

            assertEvacuationLostNothing();
        }

        void splitOffWithOneMember() throws Exception {
            var near = hosts.host("srv-a");
            window.show(open(near));
            awaitAllWell();
            waiting("the row of the whole cluster")
                    .untilAsserted(() -> {
                        window.run("fleet.show");
                        assertThat(fleetRow()).contains("3 of 3");
                    });
            var write = hosts.host("srv-b").incus("profile", "set", "default", "user.split=yes");

            try (var other = open(near)) {
                hosts.splitOff(near);
                try (var _ = new OutageWatch(window, "srv-b", "srv-c")) {
                    window.run("fleet.show");
                    assertNothingIsSafe(other);
                    assertThat(fleetRow()).doesNotContain("Healthy", "3 of 3");
                    waiting("a write on the larger side")
                            .ignoreExceptions()
                            .untilAsserted(write::output);
                }
            }
            window.click("#nav-map");
            window.awaitClickable("#outage-others");
            photograph("split");
            hosts.heal();

            awaitAllWell();
            window.awaitImage(
                    "the write of the larger side",
                    PATIENCE,
                    image ->
                            image.definitions().profiles().stream()
                                    .anyMatch(one -> one.config().containsKey("user.split")));
        }

        void repairTheDatabaseOfTheSurvivor() {
            hosts.host("srv-b").powerOff();
            hosts.host("srv-c").powerOff();
            try (var _ = new OutageWatch(window, "srv-b", "srv-c")) {
                window.awaitSaid("Nothing can be changed: srv-b, srv-c are down");
                waiting("the lost quorum")
                        .until(() -> Quorum.of(window.image()).state() == Quorum.State.LOST);
                window.run("cluster.repair");
                window.choose("#repair-member", "srv-a");
                window.click("#repair-way-ssh");
                window.type("#repair-host", hosts.destination(hosts.host("srv-a").address()));
                window.click("#wizard-next");
                window.awaitSaid("Best usable copy so far: srv-a");
                photograph("repair");
                window.click("#repair-survivor");
                window.click("#wizard-next");
                window.click("#plan-acknowledgement");
                window.click("#plan-run");
                window.awaitNotice("The database works again");
                guests.incus("profile", "set", "default", "user.repaired=yes");
                window.awaitCondition("srv-b", MemberStatus.OFFLINE);
                window.awaitCondition("srv-c", MemberStatus.OFFLINE);
            }
            photograph("repaired");
            waiting("the survivor's instance")
                    .ignoreExceptions()
                    .untilAsserted(guests::assertAtHome);
        }

        /// Evacuates a member until the transfer of `db` has stalled, and returns its target.
        private BareHost evacuateUntilStalled(BareHost source) {
            guests.stallTransferFrom(source);
            window.act("member.evacuate", new Entity.Member(source.name()));
            window.click("#plan-run");
            var targets = source.command("nft", "list", "set", "ip", "stall", "targets");
            var stalled =
                    waiting("the transfer of db")
                            .failFast(() -> assertThat(outcomes()).isEmpty())
                            .until(targets::output, set -> set.contains("elements"));
            return hosts.servers().stream()
                    .filter(host -> stalled.contains(host.address()))
                    .findFirst()
                    .orElseThrow();
        }

        private List<String> outcomes() {
            return window.notices().stream().filter(OUTCOME.asPredicate()).toList();
        }

        private void assertEvacuationLostNothing() {
            waiting("the outcome").until(() -> !outcomes().isEmpty());
            assertThat(outcomes()).noneMatch(text -> text.contains("srv-b is evacuated"));
            guests.assertNoneRunsTwice();
            waiting("the way home").ignoreExceptions().untilAsserted(guests::bringHome);
            awaitAllWell();
        }

        /// Connects to one member, from which the console learns of the others.
        private ClusterConnection open(BareHost host) {
            var saved = window.services().book().named("lab").orElseThrow();
            var endpoints = List.of(Endpoint.parse(host.address() + ":8443"));
            var only = new SavedConnection("lab", endpoints, saved.pin(), saved.identity(), "");
            return ((Opening.Opened) window.services().connector().open(only)).cluster();
        }

        /// Reads the cluster as `pileus maintain verdict` does, over a connection from before the
        /// cut.
        private static void assertNothingIsSafe(ClusterConnection connection)
                throws InterruptedException {
            var image =
                    FreshImage.read(
                            connection.api(),
                            EnumSet.allOf(Part.class),
                            HealthChecks.MEMBER_TIMEOUT,
                            Clock.systemUTC());
            assertThat(image.members())
                    .noneMatch(member -> OutageWatch.isSafe(image, member.name()));
        }

        /// Returns the first result in the open list of all clusters, and closes the list.
        private String fleetRow() {
            var row =
                    waiting("the row")
                            .ignoreExceptions()
                            .until(
                                    () -> String.join(" ", window.saidIn("#fleet-row-lab")),
                                    text -> !text.contains("Checking"));
            window.click("#fleet-close");
            return row;
        }

        /// Waits until the instances are at home and the window shows all members as well. Health
        /// is left out, since it also judges this machine's disk.
        private void awaitAllWell() {
            waiting("the instances").ignoreExceptions().untilAsserted(guests::assertAtHome);
            waiting("the window")
                    .ignoreExceptions()
                    .untilAsserted(() ->
                            assertThat(OutageWatch.claims(window, MEMBERS))
                                    .filteredOn(claim -> !claim.startsWith("Health"))
                                    .hasSize(3 * MEMBERS.size() + 1));
            window.dismissNotices();
        }

        private List<String> bootIds() {
            return hosts.servers().stream()
                    .map(host -> host.run("cat", "/proc/sys/kernel/random/boot_id"))
                    .toList();
        }

        private void photograph(String name) {
            Desktop.photograph(window.scene(), "hosts-" + name + "-" + product);
        }

        private static ConditionFactory waiting(String what) {
            return await(what).atMost(PATIENCE).pollInterval(Duration.ofMillis(500));
        }
    }
}
