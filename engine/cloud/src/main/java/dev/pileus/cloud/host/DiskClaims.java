package dev.pileus.cloud.host;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.host.SetupRecord.Claim;
import dev.pileus.cloud.os.Programs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Erases each chosen disk once. The claim is stored before the first write and again after the
/// last, so that a later run finishes an erase that was cut off, and repeats none that has ended.
final class DiskClaims {
    private static final int HEAD = 4 << 20;
    private static final int LABEL = 4096;

    /// The byte offsets at which Ceph 19 keeps copies of an OSD's label, which `wipefs` does not
    /// erase.
    private static final List<Long> LABEL_COPIES =
            List.of(1L << 30, 10L << 30, 100L << 30, 1000L << 30);

    private final DiskInventory inventory;
    private final SetupFile store;
    private final Programs programs;
    private final SystemFiles files;

    DiskClaims(DiskInventory inventory, SetupFile store, Programs programs, SystemFiles files) {
        this.inventory = inventory;
        this.store = store;
        this.programs = programs;
        this.files = files;
    }

    /// Erases a chosen disk unless this set-up has already erased it, and returns its most stable
    /// device path.
    String claim(String setupId, DiskChoice choice) {
        var setup = store.require(setupId);
        var earlier =
                setup.claims().stream()
                        .filter(claim -> claim.identity().equals(choice.identity()))
                        .findFirst();
        var disk =
                find(one -> earlier.map(it -> it.isOf(one)).orElse(one.hasPath(choice.path())))
                        .orElseThrow(() -> CloudException.of("host.claim.gone", choice.path()));
        var content = inventory.content(disk);
        var valid =
                setup.claims().stream()
                        .filter(claim -> claim.isOf(disk) && claim.covers(content))
                        .findFirst();
        if (!valid.equals(earlier)) {
            throw CloudException.of("host.claim.changed", disk.path());
        }
        if (earlier.filter(Claim::erased).isPresent()) {
            return disk.stablePath();
        }
        if (setup.finished()) {
            throw CloudException.of("host.record.other");
        }
        if (inventory.obstacle(disk).isPresent()) {
            throw CloudException.of("host.claim.unusable", disk.path());
        }
        var claim = earlier.orElseGet(() -> newClaim(choice, disk, content));
        store.write(setup.with(claim));
        erase(disk);
        store.write(setup.with(claim.asErased()));
        return disk.stablePath();
    }

    private Optional<WholeDisk> find(Predicate<WholeDisk> wanted) {
        return inventory.disks().stream().filter(wanted).findFirst();
    }

    private static Claim newClaim(DiskChoice choice, WholeDisk disk, DiskContent content) {
        if (!content.identity(disk).equals(choice.identity())) {
            throw CloudException.of("host.claim.changed", disk.path());
        }
        if (!content.isEmpty() && !choice.wipe()) {
            throw CloudException.of("host.claim.holdsData", disk.path());
        }
        return new Claim(choice.identity(), disk.hardware(), content.signatures(), false);
    }

    /// Erases the signatures of a disk, beginning with its partitions, whose signatures would
    /// reappear under a new partition table. `wipefs` opens each device exclusively, and so refuses
    /// one that was mounted since the check.
    private void erase(WholeDisk disk) {
        var partitions = disk.device().partitions();
        for (var partition : partitions) {
            // Skips extended partitions, which have one or two sectors and hold only the table of
            // the logical partitions.
            if (files.exists(partition.path()) && partition.size() > LABEL) {
                programs.output("wipefs", "--all", partition.path());
            }
        }
        programs.output("wipefs", "--all", disk.path());
        zeroLabels(disk);
        if (!partitions.isEmpty()) {
            // Removes the partitions from the kernel, ignoring the exit status: `partx` fails if
            // `wipefs` has already made the kernel drop them.
            programs.run("partx", "--delete", disk.path());
        }
        var after = find(one -> one.hardware().equals(disk.hardware()));
        if (after.filter(one -> inventory.content(one).isEmpty()).isEmpty()) {
            throw CloudException.of("host.claim.remains", disk.path());
        }
    }

    /// Zeroes the first 4 MiB of a disk and the copies of Ceph's label. `wipefs` removes only magic
    /// numbers, and Ceph reads the first blocks of a new OSD.
    private void zeroLabels(WholeDisk disk) {
        try (var device = FileChannel.open(files.path(disk.path()), StandardOpenOption.WRITE)) {
            zero(device, 0, HEAD);
            for (long offset : LABEL_COPIES) {
                if (offset + LABEL <= disk.device().size()) {
                    zero(device, offset, LABEL);
                }
            }
            device.force(true);
        } catch (IOException e) {
            throw new CloudException(
                    Notice.error("host.device.failed", disk.path(), e.toString()), e);
        }
    }

    private static void zero(FileChannel device, long offset, int length) throws IOException {
        var zeros = ByteBuffer.allocate(length);
        while (zeros.hasRemaining()) {
            device.write(zeros, offset + zeros.position());
        }
    }
}
