package dev.pileus.cloud.host;

import dev.pileus.cloud.os.Programs;
import java.util.List;
import java.util.stream.Stream;

/// A whole disk or an attached loop device, with the data that identifies it.
///
/// @param hardware a key that stays the same after the disk was erased or its name has changed
/// @param links its other paths, the most stable one first
record WholeDisk(BlockDevice device, String hardware, List<String> links) {
    private static final String BY_ID = "/dev/disk/by-id";
    private static final String BY_PATH = "/dev/disk/by-path";

    /// Lists the disks that have a device node and a medium, without RAM disks and zram devices.
    static List<WholeDisk> list(Programs programs, SystemFiles files) {
        var devices =
                BlockDevice.list(programs).stream()
                        .filter(device -> device.kind().equals("disk") || device.isLoop())
                        .filter(device -> device.size() > 0 && files.exists(device.path()))
                        .filter(device -> !device.name().matches("z?ram\\d+"))
                        .toList();
        return devices.stream().map(device -> of(device, devices, files)).toList();
    }

    /// Builds a disk's hardware key and stable links. A disk without a unique serial number is
    /// identified by the slot where it is plugged in.
    private static WholeDisk of(BlockDevice device, List<BlockDevice> all, SystemFiles files) {
        var serial = serial(device, files);
        var unique =
                !serial.isEmpty()
                        && all.stream().filter(one -> serial(one, files).equals(serial)).count()
                                == 1;
        var slot = files.target("/sys/block/" + device.name() + "/device");
        var place = unique ? "" : slot.isEmpty() ? device.path() : slot;
        var folders = unique ? Stream.of(BY_ID, BY_PATH) : Stream.of(BY_PATH, BY_ID);
        return new WholeDisk(
                device,
                String.join("|", device.model(), serial, place, Long.toString(device.size())),
                folders.flatMap(folder -> links(device, folder, files)).toList());
    }

    private static String serial(BlockDevice device, SystemFiles files) {
        return device.isLoop() ? backingFile(device.name(), files) : device.serial();
    }

    /// Returns the file behind a loop device; empty for other devices.
    private static String backingFile(String name, SystemFiles files) {
        return files.text("/sys/block/" + name + "/loop/backing_file");
    }

    /// Returns the symlinks in a folder that point to the disk, except `lvm-pv-uuid-` links, which
    /// are named after its content and which an erase removes.
    private static Stream<String> links(BlockDevice device, String folder, SystemFiles files) {
        return files.names(folder).stream()
                .filter(name -> !name.startsWith("lvm-pv-uuid-"))
                .map(name -> folder + "/" + name)
                .filter(link -> files.target(link).equals(device.path()));
    }

    String path() {
        return device.path();
    }

    String stablePath() {
        return links.isEmpty() ? path() : links.getFirst();
    }

    boolean hasPath(String path) {
        return path().equals(path) || links.contains(path);
    }

    /// Returns the disk type: `nvme`, `ssd`, `hdd` or `loop`.
    String type() {
        if (device.isLoop()) {
            return "loop";
        }
        return device.name().startsWith("nvme") ? "nvme" : device.rotational() ? "hdd" : "ssd";
    }
}
