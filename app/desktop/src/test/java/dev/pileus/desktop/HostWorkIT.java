package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.SeparateHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.control.TextArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Does the work on hosts with systemd from the window: three voters, two stand-bys and a spare.
@ExtendWith(Desktop.class)
class HostWorkIT {

    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final String UNIT = BareDaemon.INCUS.unit();

    @TempDir private Path settings;

    @Test
    @RealHosts
    @InIsolatedNetwork
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void restartsADaemonAndRepairsTheDatabase() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS, 6);
                var window =
                        new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()))) {
            var token = hosts.host("srv-a").incus("config", "trust", "add", "console").output();
            window.connect(token.lines().toList().getLast(), "lab");
            window.awaitImage(
                    "five copies",
                    PATIENCE,
                    image ->
                            image.voters().size() == 3
                                    && named(image, ClusterMember::isStandby).size() == 2);
            var voters = named(window.image(), ClusterMember::isVoter);
            var standbys = named(window.image(), ClusterMember::isStandby);
            var spare =
                    named(window.image(), member -> !member.isVoter() && !member.isStandby())
                            .getFirst();

            savesTheAccessFromTheLog(window, hosts, spare);
            restarts(window, hosts.host(spare));

            var untouched = pid(hosts.host(spare));
            var lost = voters.subList(1, 3);
            var survivors =
                    Stream.concat(Stream.of(voters.getFirst()), standbys.stream())
                            .sorted()
                            .toList();
            var before = survivors.stream().map(hosts::host).map(HostWorkIT::pid).toList();
            lost.stream().map(hosts::host).toList().parallelStream().forEach(BareHost::powerOff);
            repairs(window, survivors, lost);

            assertThat(survivors)
                    .map(hosts::host)
                    .map(HostWorkIT::pid)
                    .doesNotContainAnyElementsOf(before)
                    .doesNotContain("0");
            assertThat(pid(hosts.host(spare))).isEqualTo(untouched);
            hosts.host(standbys.getFirst())
                    .incus("project", "set", "default", "user.repaired=yes")
                    .output();
            assertThat(
                            hosts.host(spare)
                                    .incus("project", "get", "default", "user.repaired")
                                    .output())
                    .isEqualTo("yes");
        }
    }

    @Test
    @RealHosts
    @InIsolatedNetwork
    void leadsFromTheCheckOfAJoinToTheHostAccessAndBack() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS, 1);
                var window =
                        new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()))) {
            System.setProperty("pileus.ssh.config", hosts.sshConfig().toString());
            var newcomer = hosts.addNewcomer("srv-b");
            var token = hosts.host("srv-a").incus("config", "trust", "add", "console").output();
            window.connect(token.lines().toList().getLast(), "lab");
            window.click("#add-member");
            window.type("#join-name", "srv-b");
            window.type("#join-server", "root@" + newcomer.address());
            window.click("#wizard-next");
            window.type("#join-address", newcomer.address() + ":8443");
            window.click("#wizard-next");
            window.awaitClickable("#join-hosts");
            window.photograph("join-hosts-link");

            window.click("#join-hosts");
            window.click("#rolling-way-ssh");
            window.click("#wizard-next");
            window.awaitSaid("The host access works for 1 of 1 member.");
            window.click("#wizard-cancel");

            window.awaitShown(
                    "the new checks",
                    () -> window.shows("#join-checks") && !window.shows("#join-hosts"));
        } finally {
            System.clearProperty("pileus.ssh.config");
        }
    }

    private static void savesTheAccessFromTheLog(
            LiveConsole window, SeparateHosts hosts, String member) {
        window.act("member.log", new Entity.Member(member));
        window.awaitSaid("The console has no access to its host.");
        window.click("#log-hosts");
        window.click("#rolling-way-ssh");
        window.type(
                "#rolling-destination", hosts.destination("{address}").replace("root@", "rot@"));
        window.click("#wizard-next");
        window.awaitSaid("The host access works for 0 of 6 members.");
        window.awaitSaid("Permission denied");
        window.photographInAllLooks("hosts-rejected");

        window.click("#wizard-back");
        window.type("#rolling-destination", hosts.destination("{address}"));
        window.click("#wizard-next");
        window.awaitSaid("The host access works for 6 of 6 members.");
        window.photograph("hosts-tested");

        hosts.host(member).run("systemctl", "restart", UNIT);
        window.click("#wizard-cancel");
        window.awaitClickable("#log-refresh");
        window.click("#log-refresh");
        window.awaitShown(
                "the log",
                () ->
                        FxThread.ask(() ->
                                ((TextArea) window.node("#report-text"))
                                        .getText()
                                        .contains("level=")));
        window.photographInAllLooks("daemon-log");
        window.click("#report-close");
    }

    private static void restarts(LiveConsole window, BareHost host) {
        var before = pid(host);
        window.act("member.restartDaemon", new Entity.Member("srv-b"));
        window.awaitSaid("The instances keep running.");
        window.photographInAllLooks("daemon-restart");
        window.click("#plan-cancel");

        window.act("member.restartDaemon", new Entity.Member(host.name()));
        window.click("#plan-run");
        window.awaitNotice("Restarted the daemon of " + host.name());
        assertThat(pid(host)).isNotEqualTo(before);
        window.dismissNotices();
    }

    private static void repairs(LiveConsole window, List<String> survivors, List<String> lost) {
        window.awaitClickable("#outage-others");
        window.run("cluster.repair");
        window.awaitSaid("Voters that do not answer");
        window.awaitClickable("#repair-member");
        window.choose("#repair-member", survivors.getFirst());
        // The kit's unit has no socket.
        window.tick("#repair-show-commands");
        window.type("#repair-stop", "systemctl stop " + UNIT);
        window.type("#repair-start", "systemctl start --no-block " + UNIT);
        window.click("#wizard-next");
        window.awaitSaid("Best usable copy so far");
        assertThat(window.says("Not inspected, and possibly newer")).isFalse();
        window.photograph("repair-all-inspected");
        window.click("#repair-survivor");
        window.click("#wizard-next");
        window.awaitSaid("3 daemons restart");
        window.photographInAllLooks("repair-all-plan");
        window.click("#plan-acknowledgement");
        window.click("#plan-run");

        await("the end of the repair")
                .atMost(PATIENCE)
                .until(() -> {
                    assertThat(survivors)
                            .noneMatch(name ->
                                    FxThread.ask(() ->
                                            window.console()
                                                    .shell()
                                                    .actions()
                                                    .isEnabled(
                                                            ClusterStatus.REPLACE_MEMBER,
                                                            new Entity.Member(name))));
                    return window.notices().stream()
                            .anyMatch(text ->
                                    text.contains("works again")
                                            || text.contains("repair stopped"));
                });
        window.photograph("repair-all-done");
        window.openDetails();
        window.awaitSaid("Replace or remove " + String.join(", ", lost));
        window.awaitSaid("the instances on " + String.join(", ", survivors) + " run again");
        window.click("#plan-cancel");
    }

    private static List<String> named(ClusterImage image, Predicate<ClusterMember> wanted) {
        return image.members().stream()
                .map(MemberImage::member)
                .filter(wanted)
                .map(ClusterMember::serverName)
                .sorted()
                .toList();
    }

    private static String pid(BareHost host) {
        return host.run("systemctl", "show", "--value", "-p", "MainPID", UNIT);
    }
}
