package dev.pileus.cloud.host;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the fields of a disk that MicroCloud's filters compare. They come from sysfs and udev's
/// database, as in LXD, so that a filter chooses the same disks with every daemon.
final class DiskAttributes {
    private static final Pattern PCI =
            Pattern.compile("(?<=/)\\p{XDigit}{4,}:\\p{XDigit}{2}:\\p{XDigit}{2}\\.\\d");

    private final WholeDisk disk;
    private final SystemFiles files;
    private final String folder;
    private final List<String> udev;

    DiskAttributes(WholeDisk disk, SystemFiles files) {
        this.disk = disk;
        this.files = files;
        folder = "/sys/block/" + disk.device().name() + "/";
        udev = files.text("/run/udev/data/b" + files.text(folder + "dev")).lines().toList();
    }

    /// Returns every field; one that the disk lacks is empty, 0 or false.
    Map<String, String> read() {
        var device = disk.device();
        return Map.ofEntries(
                Map.entry("type", bus()),
                Map.entry("device", sysfs("dev")),
                Map.entry("device_id", lastLink("/dev/disk/by-id/")),
                Map.entry("device_path", lastLink("/dev/disk/by-path/")),
                Map.entry("wwn", wwn()),
                Map.entry("serial", serial()),
                Map.entry(
                        "firmware_version",
                        first(sysfs("device/firmware_rev"), udev("ID_REVISION"))),
                Map.entry(
                        "pci_address",
                        List.of("nvme", "virtio").contains(bus()) ? pciAddress() : ""),
                Map.entry("usb_address", usbAddress()),
                Map.entry("block_size", positive(sysfs("queue/physical_block_size"), 0)),
                Map.entry("numa_node", positive(sysfs("device/numa_node"), 0)),
                Map.entry(
                        "rpm",
                        positive(udev("ID_ATA_ROTATION_RATE_RPM"), device.rotational() ? 1 : 0)),
                Map.entry("removable", String.valueOf(sysfs("removable").equals("1"))),
                Map.entry("read_only", String.valueOf(device.readOnly())),
                Map.entry("mounted", String.valueOf(device.isMounted())));
    }

    private String bus() {
        if (udev("ID_USB_DRIVER").equals("usb-storage")) {
            return "usb";
        }
        return udev("ID_ATA_SATA").equals("1")
                ? "sata"
                : files.target(folder + "device/subsystem").replaceFirst(".*/", "");
    }

    /// Returns the kernel's world wide identifier. Unlike LXD, also finds that of a SCSI disk.
    private String wwn() {
        return first(
                sysfs("wwid"),
                sysfs("device/wwid"),
                udev("ID_WWN_WITH_EXTENSION").replaceFirst("^0x", "naa."));
    }

    private String serial() {
        return first(
                udev("SCSI_IDENT_SERIAL"),
                udev("ID_SCSI_SERIAL"),
                udev("ID_SERIAL_SHORT"),
                udev("ID_SERIAL"),
                sysfs("device/serial"),
                sysfs("serial"));
    }

    private String pciAddress() {
        return PCI.matcher(files.target(folder + "device"))
                .results()
                .map(MatchResult::group)
                .reduce("", (_, nearer) -> nearer);
    }

    /// Returns `BUS:DEVICE` of the nearest USB device above the disk.
    private String usbAddress() {
        for (var at = files.target(folder + "device");
                at.contains("/usb");
                at = at.substring(0, at.lastIndexOf('/'))) {
            if (files.exists(at + "/busnum")) {
                return files.text(at + "/busnum") + ":" + files.text(at + "/devnum");
            }
        }
        return "";
    }

    /// Returns the name of the alphabetically last link in a folder, which is the one that LXD
    /// shows.
    private String lastLink(String prefix) {
        return disk.links().stream()
                .filter(link -> link.startsWith(prefix))
                .map(link -> link.substring(prefix.length()))
                .max(Comparator.naturalOrder())
                .orElse("");
    }

    private String sysfs(String name) {
        return files.text(folder + name);
    }

    private String udev(String key) {
        var prefix = "E:" + key + "=";
        return udev.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).strip())
                .findFirst()
                .orElse("");
    }

    private static String first(String... values) {
        return Stream.of(values).filter(value -> !value.isEmpty()).findFirst().orElse("");
    }

    private static String positive(String number, int otherwise) {
        return number.matches("[1-9]\\d{0,17}") ? number : String.valueOf(otherwise);
    }
}
