package dev.pileus.cloud.host;

import dev.pileus.base.BlockDeviceWriters;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.HostReport.Disk.State;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.host.SetupRecord.Claim;
import dev.pileus.cloud.os.Programs;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides for each disk of this computer whether it may be chosen for a storage pool or an OSD.
/// Writes nothing.
final class DiskInventory {
    private static final int SMALLEST_GIB = 1;

    private final Programs programs;
    private final SystemFiles files;
    private final Predicate<String> isHeld;

    /// Creates an inventory of this computer's disks.
    ///
    /// @param isHeld tells by its path whether a device is opened exclusively
    DiskInventory(Programs programs, SystemFiles files, Predicate<String> isHeld) {
        this.programs = programs;
        this.files = files;
        this.isHeld = isHeld;
    }

    /// Describes each disk and whether it can be used. Leaves out mounted loop devices, such as
    /// snaps, unless the set-up has claimed them.
    List<Disk> report(List<Claim> claims) {
        return disks().stream()
                .filter(disk ->
                        !(disk.device().isLoop() && disk.device().isMounted())
                                || claims.stream().anyMatch(claim -> claim.isOf(disk)))
                .map(disk ->
                        describe(disk, claims)
                                .withAttributes(new DiskAttributes(disk, files).read()))
                .toList();
    }

    List<WholeDisk> disks() {
        return WholeDisk.list(programs, files);
    }

    /// Reads the partitions and signatures of a disk.
    ///
    /// @throws CloudException if the disk cannot be probed
    DiskContent content(WholeDisk disk) {
        return DiskContent.read(disk.device(), programs, files);
    }

    private Disk describe(WholeDisk disk, List<Claim> claims) {
        try {
            var claim = claims.stream().filter(one -> one.isOf(disk)).findFirst();
            if (claim.filter(one -> one.covers(content(disk)))
                    .filter(one -> one.erased() || obstacle(disk).isEmpty())
                    .isPresent()) {
                var reason = Notice.info("host.disk.claimed");
                return disk(
                        disk, claim.get().identity(), false, State.CLAIMED, Optional.of(reason));
            }
            var obstacle = obstacle(disk);
            if (obstacle.isPresent()) {
                return disk(disk, disk.hardware(), false, State.UNUSABLE, obstacle);
            }
            var content = content(disk);
            var state = content.isEmpty() ? State.FREE : State.HOLDS_DATA;
            return disk(
                    disk,
                    content.identity(disk),
                    !content.isPartitioned(),
                    state,
                    content.description());
        } catch (CloudException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            var reason = Notice.error("host.disk.unprobed", e.notice().text());
            return disk(disk, disk.hardware(), false, State.UNUSABLE, Optional.of(reason));
        }
    }

    private static Disk disk(
            WholeDisk disk,
            String identity,
            boolean unpartitioned,
            State state,
            Optional<Notice> reason) {
        var device = disk.device();
        return new Disk(
                disk.path(),
                disk.links(),
                device.model(),
                disk.type(),
                device.size(),
                identity,
                unpartitioned,
                state,
                reason);
    }

    /// Returns why a disk must not be erased, whatever the administrator agrees to.
    Optional<Notice> obstacle(WholeDisk disk) {
        var device = disk.device();
        var mounts = device.tree().map(BlockDevice::mountPoint).filter(at -> at.startsWith("/"));
        var mountPoints = String.join(", ", mounts.distinct().toList());
        if (!mountPoints.isEmpty()) {
            return Optional.of(Notice.error("host.disk.mounted", mountPoints));
        }
        if (device.isMounted()) {
            return Optional.of(Notice.error("host.disk.swap"));
        }
        var holders = holders(device);
        if (!holders.isEmpty()) {
            return Optional.of(Notice.error("host.disk.holders", String.join(", ", holders)));
        }
        if (device.name().matches("(zd|rbd|nbd|drbd)\\d+")) {
            return Optional.of(Notice.error("host.disk.volume"));
        }
        if (device.readOnly()) {
            return Optional.of(Notice.error("host.disk.readOnly"));
        }
        if (device.size() < (long) SMALLEST_GIB << 30) {
            return Optional.of(Notice.error("host.disk.small", SMALLEST_GIB));
        }
        return isHeld.test(device.path())
                ? Optional.of(Notice.error("host.disk.busy"))
                : Optional.empty();
    }

    /// Returns the names of the devices stacked on a disk, such as LVM volumes, and of the writers
    /// that neither the kernel nor `lsblk` counts as holders.
    private List<String> holders(BlockDevice disk) {
        var paths = disk.tree().map(BlockDevice::path).toList();
        var stacked = disk.tree().skip(1).filter(one -> !one.isPartition()).map(BlockDevice::name);
        return Stream.concat(stacked, BlockDeviceWriters.of(files.root(), paths).stream())
                .distinct()
                .toList();
    }
}
