package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.HostReport.Disk.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiskInventoryTest {
    private final FakeMachine machine;

    DiskInventoryTest(@TempDir Path root) {
        machine = new FakeMachine(root);
    }

    private void assertDisk(String path, State state, String reason) {
        var disk = machine.inspect(path);
        assertThat(disk.state()).isEqualTo(state);
        assertThat(disk.reason().orElseThrow().text()).contains(reason);
    }

    @Test
    void listsWholeDisksWithANodeAndUnmountedLoopDevices() throws IOException {
        machine.disk("sda").with("rota", "1");
        machine.disk("sdb").with("rota", false);
        machine.disk("nvme0n1");
        machine.disk("loop0").with("type", "loop");
        machine.disk("loop1").with("type", "loop").with("mountpoint", "/snap/core/1");
        machine.disk("zram0");
        machine.disk("sr0").with("type", "rom");
        machine.disk("sdc").with("size", 0);
        machine.disk("sdd");
        Files.delete(machine.files.path("/dev/sdd"));

        assertThat(machine.host().inspect().disks())
                .allMatch(disk -> disk.state() == State.FREE && disk.reason().isEmpty())
                .extracting(Disk::path, Disk::type)
                .containsExactly(
                        tuple("/dev/sda", "hdd"),
                        tuple("/dev/sdb", "ssd"),
                        tuple("/dev/nvme0n1", "nvme"),
                        tuple("/dev/loop0", "loop"));
    }

    @ParameterizedTest
    @CsvSource({
        "ext4, a file system (ext4)",
        "gpt, a partition table",
        "LVM2_member, volume of LVM",
        "linux_raid_member, RAID array",
        "zfs_member, ZFS pool",
        "ceph_bluestore, Ceph OSD",
        "crypto_LUKS, encrypted",
        "bcache, Holds data (bcache)"
    })
    void saysWhatADiskHolds(String signature, String reason) {
        machine.disk("sdb").signed(signature);

        assertDisk("/dev/sdb", State.HOLDS_DATA, reason);
    }

    @Test
    void countsPartitionsAndNamesTheirContent() {
        machine.disk("sdb")
                .signed("gpt", "PMBR")
                .under(machine.device("sdb1", "part").signed("vfat"))
                .under(machine.device("sdb2", "part").signed("xfs"));
        machine.disk("sdc").under(machine.device("sdc1", "part"));

        assertDisk("/dev/sdb", State.HOLDS_DATA, "Has 2 partitions with data (vfat, xfs).");
        assertDisk("/dev/sdc", State.HOLDS_DATA, "Has one partition.");
    }

    @Test
    void aTableAloneMakesADiskPartitioned() {
        machine.disk("sdb").signed("gpt");
        machine.disk("sdc").under(machine.device("sdc1", "part"));
        machine.disk("sdd").signed("ext4");

        assertThat(machine.host().inspect().disks())
                .extracting(Disk::unpartitioned)
                .containsExactly(false, false, true);
    }

    @Test
    void saysWhyADiskIsUnusable() {
        var volume = machine.device("vg-root", "lvm").with("mountpoint", "/");
        machine.disk("sda").under(machine.device("sda1", "part").under(volume));
        machine.disk("sdb").with("mountpoint", "[SWAP]");
        machine.disk("sdc").under(machine.device("md0", "raid1"));
        machine.disk("sdd").with("ro", true);
        machine.disk("sde").with("size", 1 << 29);
        machine.disk("sdf");
        machine.held.add("/dev/sdf");
        machine.disk("sdg");
        machine.write("/sys/block/loop3/loop/backing_file", "/dev/sdg\n");
        machine.disk("zd16");

        assertDisk("/dev/sda", State.UNUSABLE, "Mounted at /.");
        assertDisk("/dev/sdb", State.UNUSABLE, "swap");
        assertDisk("/dev/sdc", State.UNUSABLE, "In use by md0.");
        assertDisk("/dev/sdd", State.UNUSABLE, "Read-only");
        assertDisk("/dev/sde", State.UNUSABLE, "Smaller than 1 GiB");
        assertDisk("/dev/sdf", State.UNUSABLE, "In use by a program");
        assertDisk("/dev/sdg", State.UNUSABLE, "In use by loop3.");
        assertDisk("/dev/zd16", State.UNUSABLE, "volume of another storage system");
    }

    @Test
    void aDiskThatFailsToReadIsNotFree() {
        machine.disk("sdb");
        machine.resize("/dev/sdb", FakeMachine.SIZE - 512);

        assertDisk("/dev/sdb", State.UNUSABLE, "Access to /dev/sdb failed");
    }

    @Test
    void aDiskWhoseProbeFailsIsNotFree() {
        machine.disk("sdb");
        machine.failing.add("wipefs");

        assertDisk("/dev/sdb", State.UNUSABLE, "Input/output error");
    }

    @ParameterizedTest
    @ValueSource(strings = {"offset type", "{}"})
    void aDiskWhoseProbeIsNotUnderstoodIsNotFree(String output) {
        machine.disk("sdb");
        machine.outputs.put("wipefs", output);

        assertDisk("/dev/sdb", State.UNUSABLE, "The output of wipefs could not be read");
    }

    @Test
    void blankDisksWithTheSameOrNoSerialNumberDiffer() {
        machine.disk("sda").with("serial", "0000");
        machine.disk("sdb").with("serial", "0000");
        machine.disk("vda").with("serial", "");
        machine.disk("vdb").with("serial", "");

        assertThat(machine.host().inspect().disks())
                .extracting(Disk::identity)
                .hasSize(4)
                .doesNotHaveDuplicates();
    }
}
