package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.SeparateHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.CheckBox;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextInputControl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Plants differences between hosts with systemd, sshd and apt, and finds them in the window.
@ExtendWith(Desktop.class)
class CompareHostsIT {
    /// Replaces apt's sources by a folder with one package, whose version is the script's argument.
    private static final String OFFER_PACKAGE =
            """
            rm -rf /etc/apt/sources.list.d/* /var/lib/apt/lists/* /srv/probe
            mkdir -p /srv/probe/package/DEBIAN && cd /srv/probe
            printf 'Package: probe\\nVersion: %s\\nArchitecture: all\\nMaintainer: none\\nDescription: none\\n' "$0" >package/DEBIAN/control
            dpkg-deb --build package probe.deb
            { cat package/DEBIAN/control; echo Filename: probe.deb; echo Size: $(stat -c %s probe.deb); } >Packages
            echo 'deb [trusted=yes] copy:/srv/probe ./' >/etc/apt/sources.list
            apt-get update
            """;

    /// Lists the files that apt or a script might write, with their times.
    private static final String APT_FILES =
            "find /var/lib/apt /var/cache/apt /var/log/apt /var/lib/dpkg -maxdepth 2 -printf '%p %C@\\n' | sort | cksum";

    @TempDir private Path settings;

    @Test
    @RealHosts
    @InIsolatedNetwork
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void showsEachPlantedDifferenceAndNoneBefore() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS, 4);
                var window =
                        new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()))) {
            furnish(hosts);
            var token = hosts.host("srv-a").incus("config", "trust", "add", "console").output();
            window.connect(token.lines().toList().getLast(), "lab");
            window.click("#nav-members");
            window.awaitSaid("After evacuation");
            window.photographInAllLooks("members-table");

            window.click("#view-tab-compare");
            window.awaitSaid("The 4 members are equal.");
            window.photograph("compare-no-access");
            saveHostAccess(window, hosts);
            window.awaitSaid("No update is pending on 4 members.");
            assertThat(window.says("The 4 members are equal.")).isTrue();
            assertThat(window.shows("#compare-table")).isFalse();

            plant(hosts);
            var files = sh(hosts.host("srv-d"), APT_FILES);
            window.awaitImage(
                    "the scheduler",
                    Duration.ofMinutes(1),
                    image ->
                            image.member("srv-c")
                                    .orElseThrow()
                                    .member()
                                    .scheduler()
                                    .equals("manual"));
            window.click("#compare-again");
            showsTheDifferences(window);
            assertThat(sh(hosts.host("srv-d"), APT_FILES)).isEqualTo(files);
            leadsToRollingRuns(window);
            showsTheFindings(window);
            forgetsARemovedMember(window, hosts);
        }
    }

    private static void forgetsARemovedMember(LiveConsole window, SeparateHosts hosts) {
        incus(hosts.host("srv-a"), "cluster remove srv-b");
        window.awaitImage(
                "the removal", Duration.ofMinutes(1), image -> image.members().size() == 3);
        window.click("#nav-members");
        window.click("#view-tab-compare");
        window.awaitClickable("#compare-again");
        assertThat(window.saidIn("#compare")).noneMatch(text -> text.contains("srv-b"));
        window.awaitSaid("ID range of root");
        window.photograph("compare-removed");
    }

    private static void furnish(SeparateHosts hosts) {
        var first = hosts.host("srv-a");
        for (var host : hosts.servers()) {
            host.run("ip", "link", "set", "eth1", "mtu", "9000", "up");
            host.run("sh", "-ec", OFFER_PACKAGE + "dpkg --install probe.deb", "1");
            incus(first, "network create lan --type=macvlan parent=eth1 --target " + host.name());
            incus(first, "network create br0 --target " + host.name());
            incus(first, "config set core.metrics_address=:9100 --target " + host.name());
        }
        incus(first, "network create lan --type=macvlan");
        incus(first, "network create br0 ipv4.address=none ipv6.address=none");
        incus(
                first,
                "launch busybox web --target srv-a -c security.idmap.isolated=true -c limits.memory=128MiB");
    }

    private static void plant(SeparateHosts hosts) {
        var first = hosts.host("srv-a");
        var third = hosts.host("srv-c");
        var fourth = hosts.host("srv-d");
        sh(third, "echo root:1000000:65536 | tee /etc/subuid >/etc/subgid");
        sh(third, "echo 1 >/proc/sys/net/ipv6/conf/default/disable_ipv6");
        sh(third, "touch /run/reboot-required");
        incus(first, "config unset core.metrics_address --target srv-c");
        incus(first, "cluster set srv-c scheduler.instance=manual");
        sh(fourth, "ip link set eth1 mtu 1500; ip link set br0 down");
        sh(fourth, "mkdir -p /boot; touch /boot/vmlinuz-$(uname -r | sed 's/^[0-9]*/99/')");
        fourth.run("sh", "-ec", OFFER_PACKAGE, "2");
        incus(fourth, "storage volume create default images --target srv-d");
        incus(fourth, "config set storage.images_volume=default/images");
    }

    private static void saveHostAccess(LiveConsole window, SeparateHosts hosts) {
        window.click("#compare-hosts");
        window.type("#rolling-destination", hosts.destination("{address}"));
        window.click("#wizard-next");
        window.awaitSaid("The host access works for 4 of 4 members.");
        window.click("#wizard-cancel");
    }

    private static void showsTheDifferences(LiveConsole window) {
        window.awaitSaid(
                "3 differences matter. 2 members wait for a reboot. 1 member has pending updates.");
        window.photographInAllLooks("compare");
        assertThat(window.saidIn("#compare-table"))
                .containsSequence("srv-a, srv-b", "srv-c", "srv-d", "What follows")
                .containsSequence("MTU of the parent of lan", "9000", "9000", "1500")
                .containsSequence("State of the bridge br0", "up", "up", "down")
                .containsSequence(
                        "ID range of root",
                        "1000000000 from 1000000",
                        "65536 from 1000000",
                        "1000000000 from 1000000",
                        "1 isolated container cannot start on srv-c.")
                .containsSequence("Reboot due", "no", "yes", "yes")
                .containsSequence("Pending updates", "none", "none", "1 package")
                .containsSequence("scheduler.instance", "all", "manual", "all")
                .containsSequence("core.metrics_address", "set", "not set", "set")
                .containsSequence("storage.images_volume", "not set", "not set", "set")
                .containsSequence("net.ipv6.conf.default.disable_ipv6", "0", "1", "0")
                .doesNotContain("Running kernel");
        window.click("#compare-equal");
        window.awaitSaid("Running kernel");
        window.resize(1100, 700);
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> window.console().shell().speak(language));
            window.awaitClickable("#compare-equal");
            window.photograph("compare-small-" + language);
            window.assertNothingCut("#compare");
        }
        window.resize(1440, 900);
    }

    private static void leadsToRollingRuns(LiveConsole window) {
        window.click("#compare-update");
        assertThat(ticked(window)).containsExactly("srv-d");
        window.click("#wizard-next");
        window.awaitClickable("#rolling-command-command");
        String command =
                FxThread.ask(((TextInputControl) window.node("#rolling-command-command"))::getText);
        assertThat(command).contains("apt_get --with-new-pkgs upgrade");
        window.photograph("compare-update");
        Desktop.act(window.console().shell()::closeDialog);

        window.click("#compare-reboot");
        assertThat(ticked(window)).containsExactly("srv-c", "srv-d");
        assertThat(FxThread.ask(((RadioButton) window.node("#rolling-job-reboot"))::isSelected))
                .isTrue();
    }

    private static void showsTheFindings(LiveConsole window) {
        Desktop.act(window.console().shell()::closeDialog);
        window.click("#nav-health");
        window.awaitSaid("srv-d differs: MTU of the parent of lan");
        window.photograph("compare-health");
        window.click("#nav-map");
        window.awaitSaid("srv-c differs: ID range of root");
        window.photograph("compare-map");
    }

    private static List<String> ticked(LiveConsole window) {
        window.awaitClickable("#rolling-member-srv-d");
        return List.of("srv-a", "srv-b", "srv-c", "srv-d").stream()
                .filter(name ->
                        FxThread.ask(
                                ((CheckBox) window.node("#rolling-member-" + name))::isSelected))
                .toList();
    }

    private static void incus(BareHost host, String line) {
        host.incus(line.split(" ", -1)).output();
    }

    private static String sh(BareHost host, String script) {
        return host.run("sh", "-ec", script);
    }
}
