package dev.pileus.model.join.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.Refusals;
import dev.pileus.model.join.JoinScene;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.RecoveryScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolChecksTest {
    private static final DataItem WEB = JoinScene.item(JoinScene.guest("web", "data"));
    private static final Map<String, String> SCAN = Map.of("pool:data:scan", "true");

    private final List<NewStoragePool> scanned = new ArrayList<>();
    private boolean mounts = true;
    private boolean recovers = true;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    btrfs | /dev/sdb | BLANK -        | WARNING /dev/sdb is erased
                    btrfs | /dev/sdb | FORMATTED -    | OBSTACLE /dev/sdb holds partitions
                    btrfs | /dev/sdb | BUSY -         | OBSTACLE /dev/sdb is in use
                    btrfs | /dev/sdc | ABSENT tmpfs   | OBSTACLE The server has no disk /dev/sdc
                    btrfs | /srv/sub | FILES -        | OBSTACLE /srv/sub holds data
                    btrfs | /srv/sub | ABSENT btrfs   | FINE
                    btrfs | /srv/sub | EMPTY xfs      | OBSTACLE The folder /srv/sub cannot hold
                    dir   | /srv/dir | POOL -         | OBSTACLE /srv/dir holds data
                    dir   | /srv/dir | EMPTY xfs      | FINE
                    dir   | srv      | ''             | OBSTACLE srv cannot be the source
                    dir   | /srv/dir | ''             | UNCHECKED Not checked: whether /srv/dir
                    btrfs | /dev/sda | ''             | OBSTACLE /dev/sda holds partitions
                    btrfs | /dev/sda1| ''             | UNCHECKED /dev/sda1 is erased
                    btrfs | /dev/sdb | ''             | UNCHECKED /dev/sdb is erased
                    btrfs | /dev/sdc | ''             | OBSTACLE The server has no disk /dev/sdc
                    zfs   | tank/lxd | ''             | UNCHECKED Not checked: whether tank/lxd
                    lvm   | /dev/sdb | BLANK -        | OBSTACLE The server lacks the storage driver lvm
                    """)
    void judgesTheSourceOfANewPool(String driver, String source, String state, String expected) {
        var setup =
                check(
                        driver,
                        Optional.empty(),
                        Map.of("pool:data:source", source),
                        state.isEmpty()
                                ? new String[0]
                                : new String[] {"path " + state + " " + source});
        assertThat(JoinScene.text(setup.check())).startsWith(expected);
        assertThat(scanned).isEmpty();
    }

    @Test
    void namesWhatThePartitionsOfEachWipedDiskHold() {
        var setup =
                check(
                        "zfs",
                        Optional.empty(),
                        wiping("mirror=/dev/sdb,/dev/sdc"),
                        "path FORMATTED - /dev/sdb",
                        "signature /dev/sdb\tgpt\t1\t",
                        "signature /dev/sdb\tzfs_member\t2\ttank",
                        "signature /dev/sdb\text4\t3\tphotos",
                        "path FORMATTED - /dev/sdc",
                        "signature /dev/sdc\tceph_bluestore\t\t");

        assertThat(JoinScene.text(setup.check()))
                .startsWith(
                        "WARNING /dev/sdb holds the zpool tank, ext4 “photos”. /dev/sdc holds a Ceph OSD.");
    }

    @Test
    void wipesNoDiskThatIsNotKnownToBeUnused() {
        var wiping = wiping("/dev/sdb");
        assertThat(
                        List.of(
                                check("btrfs", Optional.empty(), wiping),
                                check("btrfs", Optional.empty(), wiping("/srv/link-to-disk")),
                                check(
                                        "btrfs",
                                        Optional.empty(),
                                        wiping,
                                        "path BLANK - /dev/sdb",
                                        "untested claims")))
                .map(setup -> JoinScene.text(setup.check()))
                .allSatisfy(text ->
                        assertThat(text).contains("OBSTACLE", "cannot see whether it is in use"));
    }

    @Test
    void refusesADiskWhosePartitionTheServerListsAsMounted() {
        var setup =
                check("btrfs", Optional.empty(), wiping("/dev/sdd"), "path FORMATTED - /dev/sdd");

        assertThat(JoinScene.text(setup.check())).startsWith("OBSTACLE /dev/sdd is in use");
    }

    @Test
    void scansWithoutAShellOnlyWithConsent() {
        assertThat(JoinScene.text(check("zfs", former("tank"), Map.of()).check()))
                .contains("OBSTACLE", "pool:data:scan=true", "changes its mount point");
        assertThat(scanned).isEmpty();

        var allowed = check("zfs", former("tank"), SCAN);
        assertThat(allowed.way()).isEqualTo(PoolSetup.Way.ADOPTED);
        assertThat(allowed.definition().config()).doesNotContainKey("scan");
    }

    @Test
    void scansNoForeignDatasetEvenWithConsent() {
        var setup = check("zfs", former("tank"), SCAN, "path FILES - zfs:tank");

        assertThat(JoinScene.text(setup.check())).startsWith("OBSTACLE The dataset tank is not");
        assertThat(scanned).isEmpty();
    }

    @Test
    void namesEachDiskOfAMirror() {
        assertThat(
                        check(
                                        "zfs",
                                        Optional.empty(),
                                        Map.of(
                                                "pool:data:source",
                                                "mirror=/dev/sdb,/dev/disk/by-id/x"))
                                .erased())
                .containsExactly("/dev/sdb", "/dev/disk/by-id/x");
    }

    @Test
    void doesNotCreateAPoolOverItsOldLoopFile() {
        assertThat(
                        JoinScene.text(
                                check(
                                                "btrfs",
                                                Optional.empty(),
                                                Map.of(),
                                                "path FILES - disks/data.img")
                                        .check()))
                .startsWith("OBSTACLE /var/lib/incus/disks/data.img holds data");
    }

    @Test
    void adoptsTheOldSourceAndErasesNothing() {
        var setup =
                check(
                        "btrfs",
                        former("/dev/sdb"),
                        Map.of(),
                        "path FORMATTED - /dev/sdb",
                        "signature /dev/sdb\tbtrfs\t1\tdata");
        assertThat(setup.way()).isEqualTo(PoolSetup.Way.ADOPTED);
        assertThat(setup.erased()).isEmpty();
        assertThat(setup.definition().config()).isEqualTo(Map.of("source", "/dev/sdb"));
    }

    @Test
    void adoptsALoopFileThatHasSurvived() {
        var setup =
                check(
                        "zfs",
                        former("/var/lib/incus/disks/data.img"),
                        Map.of(),
                        "path FILES - disks/data.img");
        assertThat(setup.way()).isEqualTo(PoolSetup.Way.ADOPTED);
        assertThat(setup.keys())
                .isEqualTo(
                        Map.of("source", "/var/lib/incus/disks/data.img", "zfs.pool_name", "data"));
    }

    @Test
    void neverFormatsAnOldDiskThatDoesNotMount() {
        mounts = false;
        assertThat(check("btrfs", former("/dev/sdb"), SCAN).check().isObstacle()).isTrue();
        assertThat(
                        check(
                                        "btrfs",
                                        former("/dev/sdb"),
                                        Map.of("pool:data:source", "/dev/sdb"),
                                        "path FORMATTED - /dev/sdb",
                                        "signature /dev/sdb\tbtrfs\t1\tdata")
                                .check()
                                .isObstacle())
                .isTrue();
        assertThat(
                        check(
                                        "zfs",
                                        former("tank"),
                                        Map.of(
                                                "pool:data:source",
                                                "/dev/sdb",
                                                "pool:data:scan",
                                                "true"))
                                .check()
                                .isObstacle())
                .isTrue();
        assertThat(
                        JoinScene.text(
                                check(
                                                "zfs",
                                                former("tank"),
                                                Map.of(
                                                        "pool:data:source",
                                                        "tank",
                                                        "pool:data:scan",
                                                        "true"))
                                        .check()))
                .contains("OBSTACLE", "zpool import -f");
        assertThat(scanned).map(NewStoragePool::name).containsOnly("pileus-probe");
    }

    @Test
    void asksForTheOldDiskBeforeMakingRoomForANewPool() {
        var setup =
                check(
                        "dir",
                        former("/srv/data"),
                        Map.of(),
                        "path EMPTY xfs /srv/data",
                        "path EMPTY xfs storage-pools/data");

        assertThat(JoinScene.text(setup.check()))
                .contains("OBSTACLE", "only not mounted yet", "/var/lib/incus/storage-pools/data");
    }

    @Test
    void scansNoDatasetThatWasNotThePool() {
        assertThat(check("zfs", former("tank/incus"), Map.of("pool:data:source", "tank")).way())
                .isEqualTo(PoolSetup.Way.CREATED);
        assertThat(scanned).isEmpty();
    }

    @Test
    void doesNotGiveUpDataThatItCannotLookFor() {
        assertThat(
                        JoinScene.text(
                                check("btrfs", former("/var/lib/incus/disks/data.img"), Map.of())
                                        .check()))
                .contains("OBSTACLE", "cannot see whether it is still there");
        recovers = false;
        assertThat(JoinScene.text(check("dir", former("/srv/data"), Map.of()).check()))
                .contains("OBSTACLE", "restore from a backup");
        assertThat(check("dir", former("/srv/data"), Map.of("pool:data:source", "/srv/new")).way())
                .isEqualTo(PoolSetup.Way.CREATED);
    }

    @Test
    void adoptsTheOldPoolAtAnotherPath() {
        var setup =
                check(
                        "dir",
                        former("/srv/data"),
                        Map.of("pool:data:source", "/mnt/data"),
                        "path POOL - /mnt/data");
        assertThat(setup.way()).isEqualTo(PoolSetup.Way.ADOPTED);
        assertThat(setup.definition().config()).containsEntry("source", "/mnt/data");
    }

    @Test
    void aNewSourceDropsTheOldKeysOfThePool() {
        var old =
                new OwnKeys(
                        Map.of(
                                "pool:data:source",
                                "tank",
                                "pool:data:zfs.pool_name",
                                "tank",
                                "pool:data:source.wipe",
                                "true"));
        var chosen = new OwnKeys(Map.of("pool:data:source", "/dev/sdb"));
        assertThat(KeyChoice.of(JoinScene.cluster("zfs"), old, chosen).effective())
                .isEqualTo(chosen);
        assertThat(KeyChoice.of(JoinScene.cluster("zfs"), old, OwnKeys.NONE).effective().values())
                .containsOnlyKeys("pool:data:source", "pool:data:zfs.pool_name");
    }

    @Test
    void takesTheServersOwnDefaultSourceForAnEmptyOne() {
        var cluster = JoinScene.cluster("dir");
        var chosen = new OwnKeys(Map.of("pool:data:source", "/var/lib/incus/storage-pools/data"));
        var keys = KeyChoice.of(cluster, OwnKeys.NONE, chosen);

        var there = keys.withoutDefaultSources(cluster, "/var/lib/incus");

        assertThat(there.effective().memberConfig(OwnKeys.Owner.POOL, "data")).isEmpty();
        assertThat(there.unknown()).isEmpty();
        assertThat(keys.withoutDefaultSources(cluster, "/srv/incus")).isEqualTo(keys);
    }

    @Test
    void refusesAZpoolThatTheShellCannotSeeOrWouldDuplicate() {
        var named =
                check(
                        "zfs",
                        Optional.empty(),
                        Map.of("pool:data:source", "tank"),
                        "path UNKNOWN - zfs:tank");
        var onDisk =
                check(
                        "zfs",
                        Optional.empty(),
                        Map.of("pool:data:source", "/dev/sdb"),
                        "path BLANK - /dev/sdb",
                        "path POOL - zfs:data");

        assertThat(JoinScene.text(named.check()))
                .startsWith("OBSTACLE The server has no imported zpool tank");
        assertThat(JoinScene.text(onDisk.check()))
                .startsWith("OBSTACLE The server has a zpool data already");
    }

    @Test
    void refusesAFolderInWhichNoProgramMayRun() {
        var setup = check("dir", Optional.empty(), Map.of(), "noexec storage-pools/data");

        assertThat(JoinScene.text(setup.check()))
                .startsWith("OBSTACLE /var/lib/incus is mounted with noexec");
    }

    private static Map<String, String> wiping(String source) {
        return Map.of("pool:data:source", source, "pool:data:source.wipe", "true");
    }

    private static Optional<MemberRecords> former(String source) {
        return Optional.of(JoinScene.records(source, WEB));
    }

    private PoolSetup check(
            String driver,
            Optional<MemberRecords> former,
            Map<String, String> chosen,
            String... host) {
        var cluster = JoinScene.cluster(driver);
        var keys =
                KeyChoice.of(
                        cluster,
                        former.map(MemberRecords::keys).orElse(OwnKeys.NONE),
                        new OwnKeys(chosen));
        return new PoolChecks(
                        cluster,
                        JoinScene.server(recovers, Map.of(), host),
                        keys,
                        former,
                        this::scan)
                .all()
                .getFirst();
    }

    private RecoveryScan scan(NewStoragePool pool) {
        scanned.add(pool);
        if (!mounts) {
            throw Refusals.of(500, "Failed mounting pool \"" + pool.name() + "\"");
        }
        return new RecoveryScan(
                List.of(new RecoveryScan.Volume("container", "default", "data", "web")), List.of());
    }
}
