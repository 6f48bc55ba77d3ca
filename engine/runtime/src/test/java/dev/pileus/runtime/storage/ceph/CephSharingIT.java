package dev.pileus.runtime.storage.ceph;

import static dev.pileus.runtime.storage.ceph.CephMember.store;
import static dev.pileus.runtime.storage.ceph.CephMember.together;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ApiException;
import dev.pileus.base.DirectoryMounts;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.RealCeph;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Several members on one `ceph` pool.
@RealCeph
class CephSharingIT {
    private static final VolumeName DISK = VolumeName.container("c1");
    private static final VolumeSettings SMALL = new VolumeSettings(64 << 20, "");

    private final CephCluster ceph;

    CephSharingIT(CephCluster ceph) {
        this.ceph = ceph;
    }

    @Test
    void membersCreateJoinLeaveAndDeleteOnePool() throws IOException {
        var m1 = first("common");
        var m2 = another(m1);
        together(CephMember::create, m1, m2);
        m1.volumes().create(DISK, SMALL);

        var m3 = another(m1).join();
        store(m3.volumes().mount(DISK).resolve("f"), "kept");
        m3.leave();

        assertThat(m3.traces()).isEmpty();
        assertThat(m2.volumes().mount(DISK).resolve("f")).hasContent("kept");
        await("the manager's first report on the new pool")
                .atMost(Duration.ofMinutes(1))
                .ignoreException(ApiException.class)
                .until(() -> m2.usage().space().total() > 0);
        assertThatThrownBy(first("common")::create)
                .hasMessageContaining("holds volumes of another server");
        assertThatThrownBy(first("common")::join)
                .hasMessageContaining("not the one that the other members use");
        m2.volumes().delete(DISK);
        assertThatThrownBy(first("common")::create)
                .hasMessageContaining("in use by another server");
        together(CephMember::delete, m1, m2);
        assertThat(ceph.run("rados", "lspools").lines()).doesNotContain("common");
    }

    @Test
    void aDeletionWaitsForAnotherClientOfTheMarker() {
        var member = first("busy").create();
        var watch =
                CompletableFuture.runAsync(
                        () -> ceph.run("sh", "-c", "sleep 5 | rbd watch busy/incus_busy"));
        await("the other client")
                .atMost(Duration.ofMinutes(1))
                .until(() ->
                        watch.isDone()
                                || ceph.run("rbd", "status", "busy/incus_busy")
                                        .contains("watcher="));

        member.delete();

        watch.join();
        assertThat(ceph.run("rados", "lspools").lines()).doesNotContain("busy");
    }

    @Test
    void leavesOtherDataAlone() {
        ceph.run("ceph", "osd", "pool", "create", "objects", "1");
        ceph.run("ceph", "osd", "pool", "application", "enable", "objects", "rgw");
        assertThatThrownBy(first("objects")::create).hasMessageContaining("another application");

        var member = first("mixed").create();
        ceph.run("rados", "-p", "mixed", "-N", "theirs", "create", "precious");
        member.delete();
        assertThat(ceph.run("rados", "-p", "mixed", "-N", "theirs", "ls")).isEqualTo("precious");

        ceph.run("rbd", "create", "mixed/database", "--size=1M");
        first("mixed").create().delete();
        assertThat(ceph.run("rbd", "ls", "mixed")).isEqualTo("database");
    }

    @Test
    void fencedMemberCannotWriteAndMapsAfresh() throws IOException {
        var m1 = first("fenced").create();
        var m2 = another(m1);
        var other = VolumeName.container("c2");
        m1.volumes().create(DISK, SMALL);
        m1.volumes().create(other, SMALL);
        var spared = m1.volumes().mount(other);
        var lost = m1.volumes().mount(DISK);
        store(lost.resolve("f"), "before");
        assertThatThrownBy(() -> m2.volumes().mount(DISK))
                .hasMessageContaining("in use by another member");
        assertThatThrownBy(() -> m2.volumes().delete(DISK))
                .hasMessageContaining("in use by another member");

        m2.volumes().fence(DISK, () -> {});

        assertThatIOException().isThrownBy(() -> store(lost.resolve("f"), "too late"));
        store(spared.resolve("f"), "another client of the same address");
        assertThat(ceph.run("ceph", "osd", "blocklist", "ls"))
                .containsPattern("127.0.0.1:0/[1-9]\\d* 2(099|100)-");
        assertThat(m2.volumes().mount(DISK).resolve("f")).hasContent("before");
        store(m2.volumes().path(DISK).resolve("f"), "after");
        assertThatThrownBy(() -> m1.volumes().mount(DISK))
                .hasMessageContaining("in use by another member");
        assertThat(m1.volumes().isMounted(DISK)).isFalse();
        m2.volumes().unmount(DISK);
        assertThat(m1.volumes().mount(DISK).resolve("f")).hasContent("after");
        m1.leave();
        assertThat(m1.traces()).isEmpty();
    }

    @Test
    void lockOutlastsADeadClientUntilItsMemberFreesIt() throws IOException {
        var m1 = first("crashed").create();
        var m2 = another(m1);
        m1.volumes().create(DISK, SMALL);
        store(m1.volumes().mount(DISK).resolve("f"), "synced");
        var address =
                ceph.run("rbd", "status", "crashed/container_c1")
                        .replaceFirst("(?s).*watcher=(\\S+).*", "$1");

        m1.clients().forEach(ProcessHandle::destroyForcibly);
        // makes Ceph forget the client now instead of after 30 s
        ceph.run("ceph", "osd", "blocklist", "add", address);

        assertThatThrownBy(() -> m2.volumes().mount(DISK))
                .hasMessageContaining("in use by another member");
        m1.volumes().unmount(DISK);
        assertThat(m1.traces()).isEmpty();
        assertThat(m2.volumes().mount(DISK).resolve("f")).hasContent("synced");
        m2.leave();
    }

    @Test
    void loopDeviceEndsWithItsMount() throws IOException {
        var m1 = first("vanished").create();
        m1.volumes().create(DISK, SMALL);
        var point = m1.volumes().mount(DISK);

        ceph.run("umount", point.toString());

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(new DirectoryMounts(m1.stateDir()).loopDevices()).isEmpty());
        m1.volumes().tidy();
        assertThat(m1.traces()).isEmpty();
    }

    @Test
    void onlyOneOfTwoRacingMembersMounts() {
        var m1 = first("raced").create();
        var m2 = another(m1);
        m1.volumes().create(DISK, SMALL);

        assertThatThrownBy(() -> together(member -> member.volumes().mount(DISK), m1, m2))
                .hasMessageContaining("in use by another member");

        assertThat(m1.volumes().isMounted(DISK)).isNotEqualTo(m2.volumes().isMounted(DISK));
        together(CephMember::leave, m1, m2);
    }

    @Test
    void keepsTheLockWhileAContainerStillHasTheFileSystem() throws IOException {
        var m1 = first("busy").create();
        m1.volumes().create(DISK, SMALL);
        var container = ceph.newDirectory();
        ceph.run("mount", "--bind", m1.volumes().mount(DISK).toString(), container.toString());

        assertThatThrownBy(() -> m1.volumes().unmount(DISK))
                .hasMessageContaining("in use on this member");

        store(container.resolve("f"), "still writable");
        assertThat(m1.volumes().path(DISK).resolve("f")).hasContent("still writable");
        assertThatThrownBy(() -> another(m1).volumes().mount(DISK))
                .hasMessageContaining("in use by another member");
        ceph.run("umount", container.toString());
        m1.leave();
        assertThat(m1.traces()).isEmpty();
    }

    @Test
    void saysWhenCephDoesNotAnswer() {
        var member =
                CephMember.of(ceph, CephDriver::new, first("away").config(), Duration.ofSeconds(1));
        ceph.suspend();
        try {
            assertThatThrownBy(() -> member.volumes().exists(DISK))
                    .hasMessageContaining("Ceph does not answer");
            assertThatThrownBy(() -> member.volumes().fence(DISK, () -> {}))
                    .hasMessageContaining("Ceph does not answer");
            assertThatThrownBy(member::usage).hasMessageContaining("Ceph does not answer");
        } finally {
            ceph.resume();
        }
    }

    @Test
    void aStalledFenceSparesTheNextOwner() throws IOException {
        var m1 = first("stalled").create();
        var m2 = another(m1);
        var m3 = another(m1);
        m1.volumes().create(DISK, SMALL);
        m1.volumes().mount(DISK);

        m2.volumes()
                .fence(
                        DISK,
                        () -> {
                            m3.volumes().fence(DISK, () -> {});
                            m3.volumes().mount(DISK);
                        });
        assertThatThrownBy(() ->
                        m2.volumes()
                                .fence(
                                        DISK,
                                        () -> {
                                            throw new ApiException(409, "outdated");
                                        }))
                .hasMessageContaining("outdated");

        store(m3.volumes().path(DISK).resolve("f"), "still writable");
        assertThatThrownBy(() -> m2.volumes().mount(DISK))
                .hasMessageContaining("in use by another member");
        m1.volumes().unmount(DISK);
        m3.volumes().unmount(DISK);
    }

    private CephMember first(String osdPool) {
        return CephMember.first(
                ceph, CephDriver::new, Map.of("source", osdPool, "ceph.osd.pg_num", "2"));
    }

    private CephMember another(CephMember first) {
        return CephMember.of(ceph, CephDriver::new, first.config(), Duration.ofMinutes(1));
    }
}
