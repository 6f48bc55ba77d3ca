package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Adds a member with checks, and replaces a reinstalled one, in the window.
@RealIncus
@ExtendWith(Desktop.class)
class MembershipWizardsIT {
    @TempDir private Path settings;
    @TempDir private Path backups;

    @Test
    void addsAndReplacesAMember() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces())) {
            define(cluster);
            try (var window = open(cluster)) {
                adds(window, cluster);
                fillsAndLoses(window, cluster);
                failsToReplace(window, cluster);
            }
            // Leaves no card, as a run does that ends after the removal.
            client(cluster, "cluster remove m3 --force --yes");
            try (var window = open(cluster)) {
                continues(window, cluster);
            }
        }
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        var window = new LiveConsole(settings);
        window.connect(cluster.socket("m1"), image -> image.pending().isEmpty());
        return window;
    }

    private static void define(RealCluster cluster) throws IOException {
        for (var member : List.of("m1", "m2", "m3")) {
            client(
                    cluster,
                    "storage create fast btrfs source="
                            + disk(cluster, member)
                            + " --target "
                            + member);
            client(cluster, "network create uplink --type macvlan parent=eth0 --target " + member);
        }
        client(cluster, "storage create fast btrfs");
        client(cluster, "network create uplink --type macvlan");
    }

    private static void adds(LiveConsole window, RealCluster cluster) throws IOException {
        var server = cluster.startNewcomer("m4");
        var disk = disk(cluster, "m4");
        Command.of("mkfs.ext4", "-q", disk).output();
        window.click("#add-member");
        window.type("#join-name", "m4");
        window.type("#join-domain", "rack-b");
        inspect(window, "server");
        window.typeNewcomer("unix:" + server.socket(), server);
        window.type("#join-key-fast-source", disk);
        window.click("#join-key-fast-source-wipe");
        window.type("#join-key-uplink-parent", "eno2");
        var interfaces = (ComboBox<?>) window.node("#join-key-uplink-parent").getParent();
        assertThat(interfaces.getItems()).map(Object::toString).contains("eth0");
        inspect(window, "settings");
        window.click("#wizard-next");
        window.awaitSaid("m4 cannot join yet.");
        assertThat(window.saidIn("#join-checks"))
                .contains(
                        "The server has no interface eno2 for the network uplink.",
                        disk + " holds ext4.");
        inspect(window, "check");
        assertThat(client(cluster, "cluster list-tokens -f csv")).isEmpty();

        cluster.inside("m4", "ip", "link", "add", "eno2", "type", "veth").output();
        window.reviewJoin();
        window.awaitSaid("All data on " + disk + " is erased");
        assertThat(window.node("#plan-run").isDisabled()).isTrue();
        inspect(window, "join");
        window.click("#plan-acknowledgement");
        run(window, "m4 has joined the cluster.");
        assertThat(cluster.clusterMember("m4").failureDomain()).isEqualTo("rack-b");
        assertThat(client(cluster, "network get uplink parent --target m4")).isEqualTo("eno2");
    }

    private void fillsAndLoses(LiveConsole window, RealCluster cluster) {
        cluster.launch("files", "m3", "-s", "fast");
        client(cluster, "init busybox mail --target m3");
        client(cluster, "storage volume create fast share --target m3");
        window.awaitImage(
                "the instances", Duration.ofMinutes(2), image -> image.instances().size() == 2);
        window.act("backups.do.selected", new Entity.Instance("default", "mail"));
        window.type("#backup-folder", backups.toString());
        window.click("#wizard-next");
        run(window, "complete");
        client(cluster, "init busybox scratch --target m3");
        cluster.client("exec", "files", "--", "sh", "-c", "echo kept > /late");
        cluster.reinstall("m3");
        window.awaitCondition("m3", MemberStatus.OFFLINE);
    }

    /// A folder without free inodes passes the checks, so the run fails at its pool.
    private void failsToReplace(LiveConsole window, RealCluster cluster) throws IOException {
        var folder = Files.createDirectory(cluster.root().resolve("full")).toString();
        cluster.inside("m3", "mount", "-t", "tmpfs", "-o", "nr_inodes=2", "none", folder).output();
        window.clickCard("m3");
        window.awaitClickable("#do-member-replace");
        window.photographInAllLooks("membership-card");
        window.click("#do-member-remove");
        window.awaitSaid("pileus plan replace");
        inspect(window, "removal");
        window.click("#effect-remedy");

        window.type("#join-server", "unix:" + cluster.socket("m3"));
        assertThat(((TextField) window.node("#backup-folder")).getText())
                .isEqualTo(backups.toString());
        inspect(window, "host");
        window.click("#wizard-next");
        window.awaitClickable("#join-key-default-source-empty");
        inspect(window, "old-settings");
        window.type("#join-key-default-source", folder);
        showData(window);
        inspect(window, "data");
        window.click("#wizard-next");
        window.awaitClickable("#plan-acknowledgement");
        inspect(window, "replace");
        window.click("#plan-acknowledgement");
        window.click("#plan-run");
        window.awaitNotice("no space left on device");
        window.awaitSaid("Continue replacing m3…");
        window.photograph("membership-failed");
    }

    private static void continues(LiveConsole window, RealCluster cluster) {
        assertThat(window.image().member("m3")).isEmpty();
        window.awaitSaid("Continue replacing m3…");
        window.robot().clickOn("Continue replacing m3…");
        window.click("#wizard-next");
        window.type("#join-key-default-source", "");
        window.click("#join-key-default-source-empty");
        showData(window);
        window.click("#wizard-next");
        window.click("#plan-acknowledgement");
        run(window, "m3 is replaced.");

        assertThat(client(cluster, "list -f csv -c nsL").lines())
                .containsExactly("files,RUNNING,m3", "mail,STOPPED,m3");
        assertThat(client(cluster, "exec files -- busybox cat /late")).isEqualTo("kept");
        assertThat(FxThread.ask(() -> window.offered("member.continue.m3", new Entity.Console())))
                .isEmpty();
    }

    private static void showData(LiveConsole window) {
        window.click("#wizard-next");
        window.awaitClickable("#join-check-again");
        inspect(window, "passed");
        window.click("#join-passed");
        assertThat(window.saidIn("#join-checks")).contains("Version", "Pool fast");
        window.photograph("membership-unfolded");
        window.click("#wizard-next");
        window.awaitSaid(
                "2 of 4 come back as they were. 1 loses the changes since its backup. 1 is lost.");
    }

    private static void run(LiveConsole window, String outcome) {
        window.dismissNotices();
        window.click("#plan-run");
        window.awaitNotice(outcome);
        window.dismissNotices();
    }

    /// Photographs a dialog in both languages, and asserts that it fits a small window.
    private static void inspect(LiveConsole window, String name) {
        var shell = window.console().shell();
        window.resize(1280, 720);
        Desktop.act(() -> shell.detailsOpen().set(false));
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> shell.speak(language));
            Desktop.photograph(window.scene(), "membership-" + name + "-" + language.code());
            assertThat(window.dialogFits()).as(name).isTrue();
            assertThat(FxThread.ask(() -> CutTexts.in(window.node(".dialog-card"))))
                    .as(name)
                    .isEmpty();
        }
        window.resize(1440, 900);
    }

    /// Attaches a blank disk, which goes with the cluster.
    private static String disk(RealCluster cluster, String member) throws IOException {
        var file =
                Files.createDirectories(cluster.root().resolve("disks"))
                        .resolve(member + ".img")
                        .toString();
        Command.of("truncate", "-s", "1G", file).output();
        return Command.of("losetup", "--find", "--show", file).output();
    }

    private static String client(RealCluster cluster, String words) {
        return cluster.client(words.split(" ", -1));
    }
}
