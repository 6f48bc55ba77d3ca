package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.join.cloud.DiskUses.Use;
import dev.pileus.model.join.cloud.FakeLan;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The wizard with servers in memory. No build reaches its end here, so nothing is connected to.
@ExtendWith(Desktop.class)
@Slow
class CloudWizardIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final FakeLan lan = new FakeLan(InstantSource.system());
    private final LiveConsole window;
    private final CloudWizardDriver wizard;

    CloudWizardIT(@TempDir Path settings) throws IOException {
        window = new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()), lan);
        wizard = CloudWizardDriver.build(window);
    }

    @AfterEach
    void close() {
        window.close();
    }

    @Test
    void leadsThroughEveryPageAndResetsTheConfirmation() {
        assertThat(wizard.passphrase()).isEqualTo("maple otter violet anchor");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        lan.join("srv-a", server -> server.lack("zfs"));
        lan.join("srv-b");
        lan.join("srv-c", server -> server.partition("/dev/sdd"));
        lan.join("srv-d", server -> server.run("6.0"));
        lan.refuse("srv-e", Notice.error("session.refused.passphrase", "srv-e"));
        window.awaitSaid("1 problem");
        wizard.awaitServers("srv-a", "srv-b", "srv-c");
        window.awaitSaid("srv-e has another passphrase");
        window.awaitSaid("srv-c, /dev/sdd: Has 2 partitions.");
        window.photographInAllLooks("cloud-find");
        Desktop.act(() -> window.console().shell().speak(Language.JAPANESE));
        window.awaitSaid("準備完了");
        Desktop.photograph(window.scene(), "cloud-find-ja");
        Desktop.act(() -> window.console().shell().speak(Language.ENGLISH));

        wizard.next();
        wizard.use("srv-c", "/dev/sdd", Use.CEPH);
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        wizard.erase("srv-c", "/dev/sdd");
        wizard.press("#cloud-loop-srv-a");
        wizard.failureDomain("srv-a", "rack-1");
        window.photographInAllLooks("cloud-disks");

        wizard.next();
        window.photographInAllLooks("cloud-network");
        wizard.network(CloudSpec.Network.Kind.MACVLAN);
        window.awaitSaid("Is down.");
        assertThat(window.node("#cloud-uplink-srv-a-eth2").isDisabled()).isTrue();
        window.photograph("cloud-uplinks");

        wizard.next();
        window.awaitSaid("These 7 disks will be erased");
        window.awaitSaid("srv-a (rack-1), srv-b, srv-c");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        wizard.press("#cloud-confirm");
        assertThat(window.node("#wizard-next").isDisabled()).isFalse();
        window.photographInAllLooks("cloud-review");

        wizard.press("#wizard-back");
        wizard.press("#wizard-back");
        wizard.use("srv-b", "/dev/sdb", Use.NONE);
        wizard.toReview();
        window.awaitSaid("These 6 disks will be erased");
        assertThat(wizard.isSelected("#cloud-confirm")).isFalse();
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();

        wizard.press("#wizard-cancel");
        await("the end of the search").atMost(TIMEOUT).until(() -> lan.openSearches() == 0);
        assertThat(lan.calls).isEmpty();
    }

    @Test
    void goesOnAfterAFailureAndAsksBeforeClosing() {
        var stopped = new CountDownLatch(1);
        lan.beforeCall(call -> {
            if (call.equals("srv-b addOsd")) {
                throw CloudException.connectionLost(
                        Notice.error("session.lookup.lost", "192.0.2.12"), null);
            }
        });
        joinThree();
        wizard.confirm();
        assertThat(wizard.awaitFailure())
                .contains("srv-b", "The connection to 192.0.2.12 was lost");
        window.photographInAllLooks("cloud-failure");

        lan.beforeCall(call -> holdAt(call, "srv-b addOsd", stopped));
        wizard.next();
        await("the second try")
                .atMost(TIMEOUT)
                .until(() -> lan.calls.stream().filter("srv-c addOsd"::equals).count() == 2);
        assertThat(window.shows("#wizard-back")).isFalse();
        window.photographInAllLooks("cloud-build");
        wizard.press("#wizard-cancel");
        wizard.press("#unfinished-stay");
        window.awaitSaid("steps are done");
        assertThat(stopped.getCount()).isOne();
        wizard.press("#wizard-cancel");
        wizard.press("#unfinished-leave");
        await("the interrupt").atMost(TIMEOUT).until(() -> stopped.getCount() == 0);

        var later = CloudWizardDriver.build(window);
        window.awaitSaid("A set-up was begun on srv-a, srv-b, srv-c");
        later.next();
        window.awaitSaid("No disk will be erased.");
        assertThat(lan.calls)
                .filteredOn(call -> call.contains("claimDisk"))
                .hasSize(6)
                .doesNotHaveDuplicates();
    }

    @Test
    void erasesNoDiskThatHasChangedSinceTheReview() {
        var first = lan.join("srv-a");
        wizard.awaitServers("srv-a");
        wizard.toReview();
        first.partition("/dev/sdb");
        wizard.confirm();
        assertThat(wizard.awaitFailure()).contains("/dev/sdb");
        wizard.next();
        window.awaitSaid("These choices cannot be built.");
        wizard.press("#wizard-back");
        window.awaitSaid("srv-a, /dev/sdb: Has 2 partitions.");
        assertThat(lan.calls).isEmpty();
    }

    @Test
    void addsByAddressAndRenewsThePassphrase() {
        wizard.passphrase();
        wizard.addByAddress("no address");
        window.awaitSaid("is neither an IP address");
        window.type("#cloud-address", "192.0.2.77");
        Desktop.act(() -> window.node("#cloud-address").requestFocus());
        window.robot().type(KeyCode.ENTER);
        await("the address").atMost(TIMEOUT).until(() -> lan.added().equals(List.of("192.0.2.77")));
        lan.end(Notice.error("session.lookup.tries"));
        window.awaitSaid("too many servers had another passphrase");
        wizard.press("#cloud-renew");
        assertThat(wizard.passphrase()).isEqualTo("cedar heron amber rocket");
    }

    @Test
    void keepsTheFocusOnAServerThatIsTickedByKeyboard() {
        joinThree();
        Desktop.act(() -> window.node("#cloud-server-srv-c").requestFocus());
        window.robot().type(KeyCode.SPACE);
        await("unticked").atMost(TIMEOUT).until(() -> !wizard.isSelected("#cloud-server-srv-c"));
        assertThat(FxThread.ask(() -> window.scene().getFocusOwner().getId()))
                .isEqualTo("cloud-server-srv-c");
        window.robot().type(KeyCode.ENTER);
        window.awaitSaid("Shared storage");
        assertThat(window.shows("#cloud-disks-srv-c")).isFalse();
    }

    @Test
    void foldsFiftyServersAndSaysWhyCephIsOff() {
        IntStream.rangeClosed(1, 50)
                .forEach(number ->
                        lan.join("srv-" + number, server -> server.lack(HostReport.Feature.CEPH)));
        wizard.awaitServers("srv-1", "srv-50");
        window.photograph("cloud-find-50");
        wizard.next();
        window.awaitSaid("apt install ceph");
        assertThat(window.node("#cloud-ceph").isDisabled()).isTrue();
        assertThat(window.shows("#cloud-use-srv-50-sdb-none")).isFalse();
        window.photograph("cloud-disks-50");
        wizard.press("#cloud-disks-srv-50");
        wizard.use("srv-50", "/dev/sdb", Use.NONE);
        wizard.toReview();
        window.awaitSaid("These 49 disks will be erased");
        window.photograph("cloud-review-50");
    }

    @Test
    void explainsASharedDiskAndALimitedFileSystem() {
        for (var name : List.of("srv-a", "srv-b", "srv-c")) {
            lan.join(
                    name,
                    server -> {
                        server.attachSharedDisk("/dev/sdd");
                        server.lack(
                                HostReport.Feature.CEPHFS_IDMAP,
                                Notice.warning("host.cephfs.old", "Linux 6.1.0"));
                    });
        }
        wizard.awaitServers("srv-a", "srv-b", "srv-c");
        wizard.next();

        window.awaitSaid("too old here: Linux 6.1.0");
        window.awaitSaid("same disk as srv-b:/dev/sdd, srv-c:/dev/sdd");
        assertThat(wizard.isSelected("#cloud-cephfs")).isFalse();
        window.photograph("cloud-limits");

        wizard.use("srv-a", "/dev/sdd", Use.CEPH);
        wizard.use("srv-b", "/dev/sdd", Use.CEPH);
        window.awaitSaid("Choose it only once.");
    }

    private void joinThree() {
        List.of("srv-a", "srv-b", "srv-c").forEach(lan::join);
        wizard.awaitServers("srv-a", "srv-b", "srv-c");
    }

    /// Blocks one call until its thread is interrupted.
    private static void holdAt(String call, String wanted, CountDownLatch stopped) {
        try {
            if (call.equals(wanted)) {
                stopped.await();
            }
        } catch (InterruptedException e) {
            stopped.countDown();
            throw CloudException.of("os.interrupted");
        }
    }
}
