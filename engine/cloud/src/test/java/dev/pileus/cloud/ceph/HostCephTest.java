package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CephSetup.CephAccess;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostCephTest {
    private static final UUID NEW = new UUID(7, 7);
    private static final DiskChoice LOOP = DiskChoice.loopFile(1, FakeCeph.GIB);
    private static final CloudSpec.Ceph SETTINGS = new CloudSpec.Ceph(true, "192.0.2.0/24", "", 0);
    private static final CephAccess ACCESS =
            new CephAccess(FakeCeph.FSID, List.of("192.0.2.9"), "192.0.2.0/24", "", FakeCeph.KEY);

    private final FakeCeph ceph = new FakeCeph();
    private final Path root;
    private final CephFiles files;
    private final HostCeph host;

    HostCephTest(@TempDir Path root) {
        this.root = root;
        this.files = new CephFiles(root);
        this.host = new HostCeph(ceph, List.of("/bin/true"), files, () -> NEW);
        ceph.answer(
                "osd new",
                () -> {
                    ceph.osds.add(
                            new OsdMap.Osd(3, NEW.toString(), "d", 1, "", true, true, true, false));
                    return "{\"osdid\": 3}";
                });
        ceph.fail("blkid", 2, "");
    }

    @Test
    void bootstrapsWithAPrivateKeyringAndNoKeyOnACommandLine() throws IOException {
        var access = host.bootstrap(FakeCeph.FSID, "a", "192.0.2.0", SETTINGS);

        assertThat(access.adminKey()).isEqualTo(FakeCeph.KEY);
        assertThat(Files.getPosixFilePermissions(files.adminKeyring()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(ceph.commands)
                .contains("systemctl enable --now ceph-mon@a.service")
                .noneMatch(command -> command.contains(FakeCeph.KEY));
        assertThat(files.state()).isEmptyDirectory();
    }

    @Test
    void createsNoSecondClusterOnAClientOfTheFirst() {
        host.configure(ACCESS);

        assertThat(host.bootstrap(FakeCeph.FSID, "d", "192.0.2.4", SETTINGS).monitors()).hasSize(3);
        assertThat(ceph.changes()).isEmpty();
    }

    @Test
    void leavesAnotherClusterAlone() {
        for (var file :
                List.of(
                        files.conf(),
                        files.adminKeyring(),
                        files.daemon("osd", 0).resolve("fsid"))) {
            CephFiles.write(file, "theirs", CephFiles.PUBLIC);

            FakeCeph.assertRefused(() -> host.configure(ACCESS), "ceph.foreign");
            FakeCeph.assertRefused(
                    () -> host.bootstrap(FakeCeph.FSID, "a", "192.0.2.1", SETTINGS),
                    "ceph.foreign");
            host.remove("a");
            host.refreshMonitors();

            assertThat(file).hasContent("theirs");
            CephFiles.delete(file);
        }
        assertThat(ceph.commands).isEmpty();
    }

    @Test
    void refusesNamesThatAreNoHostNames() {
        for (var name : List.of("", "../x", "-n", "a b", "default")) {
            FakeCeph.assertRefused(
                    () -> host.addControlDaemons(name, "192.0.2.1"), "ceph.name.invalid");
        }
        assertThat(CephNames.metadataServer("1st")).isEqualTo("mds-1st");
    }

    @Test
    void refreshesTheMonitorsAndKeepsThemWhileCephIsSilent() {
        host.configure(ACCESS);
        host.refreshMonitors();
        ceph.hang("quorum_status");
        host.refreshMonitors();

        assertThat(files.conf()).content().contains("mon_host = 192.0.2.0,192.0.2.1,192.0.2.2\n");
    }

    @Test
    void formatsAnOsdOnlyOnce() {
        host.configure(ACCESS);
        host.addOsd("d", LOOP, "");
        host.addOsd("d", LOOP, "");

        assertThat(ceph.commands).filteredOn(command -> command.contains("--mkfs")).hasSize(1);
        assertThat(files.daemon("osd", 3).resolve("block")).hasSize(FakeCeph.GIB);
    }

    @Test
    void neverFormatsAnOsdThatWasUpEvenIfItsRecordIsBehind() {
        host.configure(ACCESS);
        OsdRecord.begin(new UUID(0, 2), LOOP.identity()).save(files);

        host.addOsd("c", LOOP, "");

        assertThat(ceph.commands)
                .contains("systemctl enable --now ceph-osd@2.service")
                .noneMatch(command -> command.contains("--mkfs"));
    }

    @Test
    void freesTheIdOfAnUnfinishedOsdThatIsNoLongerChosen() {
        host.configure(ACCESS);
        var unfinished = new UUID(8, 8);
        OsdRecord.begin(unfinished, "/dev/other").save(files);
        ceph.osds.add(
                new OsdMap.Osd(4, unfinished.toString(), "d", 0, "", false, true, false, false));

        host.addOsd("d", LOOP, "");

        assertThat(ceph.commands)
                .filteredOn(command -> command.startsWith("osd purge"))
                .containsExactly("osd purge osd.4 --yes-i-really-mean-it");
    }

    @Test
    void refusesADiskWithAnotherOsdOrAnySignature() throws IOException {
        host.configure(ACCESS);
        var disk = root.resolve("disk");
        var choice = new DiskChoice(disk.toString(), "id", FakeCeph.GIB, true);
        Files.writeString(disk, "bluestore block device\n" + new UUID(9, 9) + "\n");
        FakeCeph.assertRefused(() -> host.addOsd("d", choice, disk.toString()), "ceph.disk.used");

        Files.writeString(disk, "a file system");
        ceph.answer("blkid", () -> "TYPE=ext4");
        FakeCeph.assertRefused(() -> host.addOsd("d", choice, disk.toString()), "ceph.disk.used");

        assertThat(disk).hasContent("a file system");
        assertThat(ceph.commands).noneMatch(command -> command.startsWith("osd new"));
    }

    @Test
    void keepsTheLoopFileOfAPurgedOsdWhoseIdIsReused() {
        host.configure(ACCESS);
        var purged = new UUID(9, 9);
        var directory = files.daemon("osd", 3);
        CephFiles.write(directory.resolve("fsid"), purged + "\n", CephFiles.PUBLIC);
        CephFiles.write(directory.resolve("block"), "objects", CephFiles.SECRET);

        host.addOsd("d", LOOP, "");

        assertThat(directory.resolveSibling("purged-" + purged).resolve("block"))
                .hasContent("objects");
        assertThat(directory.resolve("block")).hasSize(FakeCeph.GIB);
    }

    @Test
    void refusesARecordOfALaterVersion() {
        host.configure(ACCESS);
        new OsdRecord(2, NEW.toString(), LOOP.identity(), true).save(files);

        FakeCeph.assertRefused(() -> host.addOsd("d", LOOP, ""), "ceph.record.unreadable");
    }

    @Test
    void deletesAnOsdOnlyAfterCephHasConfirmedThatItIsGone() {
        host.configure(ACCESS);
        host.addOsd("d", LOOP, "");
        var directory = files.daemon("osd", 3);
        CephFiles.write(directory.resolve("fsid"), NEW + "\n", CephFiles.PUBLIC);

        FakeCeph.assertRefused(() -> host.remove("misnamed"), "ceph.remove.needed");
        ceph.osds.removeLast();
        ceph.hang("quorum_status");
        FakeCeph.assertRefused(() -> host.remove("d"), "ceph.silent");
        assertThat(directory.resolve("block")).exists();

        ceph.monitors(List.of("a"), List.of("a"));
        host.remove("d");
        assertThat(List.of(directory, files.conf(), files.adminKeyring()))
                .allMatch(Files::notExists);
    }

    @Test
    void givesOsdsAQuarterOfTheMemoryWithinLimits() {
        assertThat(LocalOsds.memoryTarget(2 * FakeCeph.GIB, 1)).isEqualTo(FakeCeph.GIB);
        assertThat(LocalOsds.memoryTarget(16 * FakeCeph.GIB, 2)).isEqualTo(2 * FakeCeph.GIB);
        assertThat(LocalOsds.memoryTarget(256 * FakeCeph.GIB, 2)).isEqualTo(4 * FakeCeph.GIB);
    }

    @Test
    void quotesWordsThatSystemdWouldSplitOrExpand() {
        assertThat(ServiceUnit.commandLine(List.of("/opt/my tool", "--to=a", "5%$x\"", "")))
                .isEqualTo("\"/opt/my tool\" --to=a \"5%%$$x\\\"\" \"\"");
    }

    @Test
    void turnsOffElasticSharedBlobsBeforeItFormatsAnOsd() {
        var atFormat = new ArrayList<String>();
        host.configure(ACCESS);
        ceph.answer(
                "ceph-osd",
                () -> {
                    atFormat.add(CephFiles.read(files.conf()).orElseThrow());
                    return "";
                });

        host.addOsd("d", LOOP, "");

        assertThat(atFormat)
                .singleElement()
                .asString()
                .contains("bluestore_elastic_shared_blobs = false");
    }
}
