package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.DataWorkload.Moment;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exports, snapshots and copies of a busy database, by the stock client and without options.
@RealPileus
@RealContainers
class BusyExportsIT {
    /// Makes a reader take several of the writer's rounds to get from one of its files to the next.
    private static final String BALLAST =
            "for box in inbox0 inbox1; do head -c 12M /dev/urandom > srv/data/$box/ballast; done";

    /// Appends a byte to a file of the root and then to one of a subvolume, again and again.
    private static final String START_COUNTING =
            """
            setsid sh -c 'while :; do echo >> /count; echo >> /nested/count; usleep 500; done' <&- >/dev/null 2>&1 &
            until [ -s /nested/count ]; do usleep 1000; done
            """;

    @TempDir Path folder;
    private final PileusCluster cluster;

    BusyExportsIT(PileusCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void anExportOfAContainerHoldsOneMoment() {
        var db = DataWorkload.of(cluster, "db").create("default", "m2");
        db.shell(BALLAST);
        db.startWriting();

        incus("export db " + archive());

        db.awaitWrite();
        assertThat(pool("m2").resolve("containers").toFile().list()).containsExactly("db");
        var tree = db.tree();
        incus("delete --force db");
        incus("import " + archive());
        db.start();
        // The archive holds no attached volume, so its counter is ahead.
        db.shell("cp srv/data/counter mnt/volume/counter");
        assertOneMoment(db, "export");
        assertThat(db.tree()).isEqualTo(tree);
    }

    @Test
    void snapshotsExportsAndCopiesOfAVolumeHoldOneMoment() {
        var db = DataWorkload.of(cluster, "db").create("default", "m2");
        db.shell(BALLAST + "; cp -a srv/data mnt/volume/data");
        db.exec("busybox", "mount", "--bind", "/mnt/volume/data", "/srv/data");
        db.startWriting();

        incus("storage volume snapshot create default db-data busy");
        incus("storage volume export default db-data " + archive());
        copyOnM2("db-data", "copied");

        db.awaitWrite();
        db.stopWriting();
        copyOnM2("db-data/busy", "snapshot");
        incus("storage volume import default %s exported --target m2".formatted(archive()));
        for (var volume : List.of("snapshot", "exported", "copied")) {
            incus("storage volume attach default %1$s db %1$s /mnt/%1$s".formatted(volume));
            db.exec("busybox", "mount", "--bind", "/mnt/" + volume, "/mnt/volume");
            db.exec("busybox", "mount", "--bind", "/mnt/volume/data", "/srv/data");
            assertOneMoment(db, volume);
        }
    }

    @Test
    void aFullPoolExportsOnlyAPausedContainer(@OwnCluster("m1") PileusCluster own)
            throws IOException {
        var small = Files.createDirectory(own.root().resolve("small"));
        Command.of("mount", "-t", "tmpfs", "-o", "size=290m", "tmpfs", small.toString()).output();
        own.incus("storage", "create", "small", "dir", "source=" + small);
        own.launch("c1", "m1", "-s", "small");
        var file = small.resolve("containers/c1/rootfs/file").toString();

        Command.of("truncate", "--size=1G", file).output();
        own.incus("export", "c1", folder.resolve("sparse.tar.gz").toString());

        Command.of("fallocate", "--length=20M", file).output();
        assertThatThrownBy(() -> own.incus("export", "c1", archive().toString()))
                .hasMessageContaining("of free space for a temporary copy");
        assertThat(small.resolve("containers").toFile().list()).containsExactly("c1");

        own.incus("pause", "c1");
        own.incus("export", "c1", archive().toString());
        assertThat(own.incus("list", "c1", "-f", "csv", "-c", "s")).isEqualTo("FROZEN");
        own.incus("delete", "--force", "c1");
    }

    @Test
    @RealBtrfs
    void nestedSubvolumesShowTheMomentOfTheirParent(@OwnCluster("m1") PileusCluster own) {
        own.incus("storage", "create", "cow", "btrfs", "size=1GiB");
        own.launch("c1", "m1", "-s", "cow");
        var containers = own.member("m1").stateDir().resolve("storage-pools/cow/containers");
        Command.of("btrfs", "subvolume", "create", containers + "/c1/rootfs/nested").output();
        own.incus("exec", "c1", "--", "sh", "-c", START_COUNTING);

        own.incus("export", "c1", archive().toString());
        own.incus("snapshot", "create", "c1", "busy");
        own.incus("copy", "c1", "copied");

        own.incus("stop", "--force", "c1");
        own.incus("import", archive().toString(), "exported");
        own.incus("copy", "c1/busy", "snapshot");
        for (var copy : List.of("exported", "snapshot", "copied")) {
            var rootfs = containers.resolve(copy + "/rootfs");
            var lead =
                    rootfs.resolve("count").toFile().length()
                            - rootfs.resolve("nested/count").toFile().length();
            assertThat(rootfs.resolve("nested/count")).isNotEmptyFile();
            assertThat(lead).as(copy).isBetween(0L, 1L);
        }
    }

    private void copyOnM2(String source, String name) {
        incus(
                "storage volume copy default/%s default/%s --target m2 --destination-target m2"
                        .formatted(source, name));
    }

    private static void assertOneMoment(DataWorkload db, String origin) {
        assertThat(db.integrity()).as(origin).isEqualTo("ok");
        assertThat(db.moment()).as(origin).matches(Moment::isOne);
    }

    private Path archive() {
        return folder.resolve("export.tar.gz");
    }

    private Path pool(String member) {
        return cluster.member(member).stateDir().resolve("storage-pools/default");
    }

    private void incus(String line) {
        cluster.incus(line.split(" ", -1));
    }
}
