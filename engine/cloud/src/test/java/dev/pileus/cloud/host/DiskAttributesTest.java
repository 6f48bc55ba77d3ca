package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskAttributesTest {
    private static final String CONTROLLER = "/sys/devices/pci0000:00/0000:00:01.0/0000:03:00.0";

    private final FakeMachine machine;

    DiskAttributesTest(@TempDir Path root) {
        machine = new FakeMachine(root);
        machine.disk("sdb").with("rota", true);
        machine.write("/sys/block/sdb/dev", "8:16\n");
    }

    @Test
    void readsAScsiDiskWithoutUdev() throws IOException {
        machine.write(CONTROLLER + "/host0/0:0:1:0/wwid", "naa.5000c500a1b2c3d4\n");
        machine.write("/sys/bus/scsi/uevent", "");
        machine.write("/sys/block/sdb/queue/physical_block_size", "4096\n");
        link("/sys/block/sdb/device", CONTROLLER + "/host0/0:0:1:0");
        link("/sys/block/sdb/device/subsystem", "/sys/bus/scsi");

        assertThat(attributes())
                .containsAllEntriesOf(
                        Map.of(
                                "type",
                                "scsi",
                                "wwn",
                                "naa.5000c500a1b2c3d4",
                                "block_size",
                                "4096",
                                "rpm",
                                "1",
                                "serial",
                                ""));
    }

    @Test
    void prefersWhatUdevKnows() throws IOException {
        machine.write(
                "/run/udev/data/b8:16",
                "E:ID_ATA_SATA=1\nE:ID_SERIAL=Acme_Z1\nE:ID_SERIAL_SHORT=Z1\nE:ID_ATA_ROTATION_RATE_RPM=7200\n");
        Files.createDirectories(machine.files.path("/dev/disk/by-id"));
        link("/dev/disk/by-id/ata-Acme_Z1", "/dev/sdb");
        link("/dev/disk/by-id/wwn-0x5", "/dev/sdb");

        assertThat(attributes())
                .containsAllEntriesOf(
                        Map.of(
                                "type",
                                "sata",
                                "serial",
                                "Z1",
                                "rpm",
                                "7200",
                                "device_id",
                                "wwn-0x5"));
    }

    @Test
    void findsTheUsbDeviceAboveADisk() throws IOException {
        var port = CONTROLLER + "/usb2/2-1";
        machine.write(port + "/busnum", "2");
        machine.write(port + "/devnum", "5");
        machine.write(port + "/host0/uevent", "");
        link("/sys/block/sdb/device", port + "/host0");

        assertThat(attributes())
                .containsEntry("usb_address", "2:5")
                .containsEntry("pci_address", "");
    }

    private Map<String, String> attributes() {
        return machine.inspect("/dev/sdb").attributes();
    }

    private void link(String link, String target) throws IOException {
        Files.createSymbolicLink(machine.files.path(link), machine.files.path(target));
    }

    @Test
    void findsThePciDeviceNearestToAVirtioDisk() throws IOException {
        machine.write(CONTROLLER + "/virtio1/uevent", "");
        machine.write("/sys/bus/virtio/uevent", "");
        link("/sys/block/sdb/device", CONTROLLER + "/virtio1");
        link("/sys/block/sdb/device/subsystem", "/sys/bus/virtio");

        assertThat(attributes()).containsEntry("pci_address", "0000:03:00.0");
    }
}
