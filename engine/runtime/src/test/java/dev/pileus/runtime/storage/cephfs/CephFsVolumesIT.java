package dev.pileus.runtime.storage.cephfs;

import static dev.pileus.runtime.storage.ceph.CephMember.store;
import static dev.pileus.runtime.storage.ceph.CephMember.together;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.runtime.storage.VolumeDriverContract;
import dev.pileus.runtime.storage.ceph.CephMember;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealCeph;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@RealCeph
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CephFsVolumesIT extends VolumeDriverContract {
    private final CephCluster ceph;
    private final CephMember member;

    CephFsVolumesIT(CephCluster ceph) {
        this.ceph = ceph;
        ceph.startMetadataServer();
        this.member =
                CephMember.first(
                        ceph,
                        CephFsDriver::new,
                        Map.of(
                                "source",
                                "files/pools/one",
                                "cephfs.create_missing",
                                "true",
                                "cephfs.meta_pool",
                                "files_meta",
                                "cephfs.data_pool",
                                "files_data",
                                "cephfs.osd_pg_num",
                                "4"));
        together(CephMember::create, member, another());
    }

    @Override
    protected VolumeDriver driver() {
        return member.volumes();
    }

    @AfterAll
    void leavesNothingBehind() {
        together(CephMember::delete, member, another());
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(member.traces()).isEmpty());
        assertThat(ceph.run("ceph", "config-key", "ls")).doesNotContain("pileus");
        first("files/pools").create().delete();
    }

    @Test
    void refusesPathsThatAreTakenOrMissing() {
        assertThatThrownBy(first("files/pools/one")::create)
                .hasMessageContaining("Only empty CephFS paths");
        assertThatThrownBy(first("files/pools")::create)
                .hasMessageContaining("Only empty CephFS paths");
        assertThatThrownBy(first("files/pools/one")::join)
                .hasMessageContaining("not the one that the other members use");
        assertThatThrownBy(first("absent")::create).hasMessageContaining("CephFS doesn't exist");
        assertThat(member.usage().space().total()).isPositive();
    }

    @Test
    void deletesSnapshotsOfAnyNameAndDirectory() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "_s");
        driver().snapshot(volume, "%_s");
        var inner = Files.createDirectory(driver().path(volume).resolve("inner"));
        Files.createDirectory(inner.resolve(".snap/mine"));

        assertThat(driver().snapshots(volume)).containsExactlyInAnyOrder("_s", "%_s");
        assertThat(driver().usage(volume, "_s").used()).isEqualTo(3);
        driver().delete(volume);
        assertThat(driver().exists(volume)).isFalse();
    }

    @Test
    void interruptedDeletionLeavesNoPartOfTheVolumeUnderItsName() throws Exception {
        var staged = filled(Purpose.RESTORED.of(7), "one");
        var folder = driver().path(staged);
        for (var i = 0; i < 1000; i++) {
            Files.createFile(folder.resolve("file" + i));
        }
        var deletion = new FutureTask<>(() -> driver().delete(staged), staged);
        var thread = Thread.ofPlatform().start(deletion);
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(() -> entries(folder) < 1000);
        thread.interrupt();
        thread.join();

        assertThat(driver().list(staged.kind())).isEmpty();
        driver().tidy();
        assertThat(folder.getParent()).isEmptyDirectory();
    }

    private static int entries(Path folder) {
        var names = folder.toFile().list();
        return names == null ? 0 : names.length;
    }

    @Test
    void restoresASnapshotThatExceedsTheLoweredSize() throws Exception {
        var volume = filled("a", "one");
        fill(driver().mount(volume).resolve("big"), 80);
        driver().snapshot(volume, "s");
        Files.delete(driver().mount(volume).resolve("big"));
        driver().resize(volume, 48 * MIB);

        driver().clone(volume, "s", volume(Purpose.RESTORED.of(7)));
        driver().replace(volume, volume(Purpose.RESTORED.of(7)));

        assertThat(driver().mount(volume).resolve("big")).hasSize(80 * MIB);
        assertThat(driver().usage(volume, VolumeDriver.CURRENT).total()).isEqualTo(48 * MIB);
        assertThat(driver().list(volume.kind())).containsOnlyKeys("a");
    }

    @Test
    void fencesOneMemberWhichThenMountsAfreshAndLeaves() throws IOException {
        var volume = filled("a", "one");
        var other = another().join();
        var file = other.volumes().mount(volume).resolve("f");
        store(file, "two");

        driver().fence(volume, other.id(), () -> {});

        assertThatIOException().isThrownBy(() -> store(file, "too late"));
        assertThat(read(volume)).isEqualTo("two");
        store(other.volumes().mount(volume).resolve("f"), "three");
        other.leave();
        assertThat(read(volume)).isEqualTo("three");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(other.traces()).isEmpty());
    }

    @Test
    void abortsAClientOnlyOnceItIsFencedAndEvenIfItHangs() throws Exception {
        var volume = filled("a", "one");
        var other = another().join();
        var volumes = other.volumes();
        var file = volumes.mount(volume).resolve("f");
        volumes.abortFencedClient();
        store(file, "two");
        var client = Long.toString(other.clients().getFirst().pid());

        // cannot end before the client has confirmed the closing of its file
        var user =
                new ProcessBuilder("sh", "-c", "exec 3>>$0; echo open; read line", file.toString())
                        .start();
        assertThat(user.inputReader().readLine()).isEqualTo("open");
        Command.of("kill", "-STOP", client).output();
        try {
            driver().fence(volume, other.id(), () -> {});
            user.destroyForcibly();
            assertThat(user.waitFor(Duration.ofSeconds(1))).isFalse();

            volumes.abortFencedClient();

            assertThat(user.waitFor(Duration.ofMinutes(1))).isTrue();
        } finally {
            Command.of("kill", "-CONT", client).output();
        }

        assertThat(volumes.mount(volume).resolve("f")).hasContent("two");
        other.leave();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(other.traces()).isEmpty());
    }

    private CephMember first(String source) {
        return CephMember.first(ceph, CephFsDriver::new, Map.of("source", source));
    }

    private CephMember another() {
        return CephMember.of(ceph, CephFsDriver::new, member.config(), Duration.ofMinutes(1));
    }
}
