package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.os.Programs;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A block device for BlueStore.
record OsdDisk(Path device) {
    private static final Pattern PATH = Pattern.compile("/[^\\p{Cntrl}]+");
    private static final Pattern LABEL = Pattern.compile("bluestore block device\n([0-9a-f-]{36})");
    private static final int LABEL_LENGTH = 59;
    private static final int ERASED = 1 << 20;
    private static final long GIB = 1L << 30;

    /// The byte offsets of the BlueStore label on a disk, and of the copies that Ceph 19 keeps.
    private static final List<Long> LABELS = List.of(0L, GIB, 10 * GIB, 100 * GIB, 1000 * GIB);

    /// The exit status of `blkid` for a device without any signature.
    private static final int NOTHING_FOUND = 2;

    static OsdDisk at(String path) {
        if (!PATH.matcher(path).matches()) {
            throw CloudException.of("ceph.value.invalid", path);
        }
        return new OsdDisk(Path.of(path));
    }

    /// Returns the UUID of the OSD that the disk belongs to; empty if it has no BlueStore label.
    Optional<String> owner() {
        var start =
                CephFiles.get(
                        device,
                        () -> {
                            try (var stream = Files.newInputStream(device)) {
                                return stream.readNBytes(LABEL_LENGTH);
                            }
                        });
        var label = LABEL.matcher(new String(start, StandardCharsets.ISO_8859_1));
        return label.matches() ? Optional.of(label.group(1)) : Optional.empty();
    }

    /// Fails unless the disk has neither a partition table nor a known signature.
    void requireBlank(Programs programs) {
        if (programs.run("blkid", "--probe", device.toString()).status() != NOTHING_FOUND) {
            throw CloudException.of("ceph.disk.used", device.toString());
        }
    }

    /// Overwrites BlueStore's labels, which would make Ceph take the disk for formatted.
    ///
    /// @return the disk's size in bytes
    long eraseLabels() {
        return CephFiles.get(
                device,
                () -> {
                    try (var disk = FileChannel.open(device, StandardOpenOption.WRITE)) {
                        long size = disk.size();
                        for (long offset : LABELS) {
                            var zeros = ByteBuffer.allocate(Math.clamp(size - offset, 0, ERASED));
                            while (zeros.hasRemaining()) {
                                disk.write(zeros, offset + zeros.position());
                            }
                        }
                        disk.force(true);
                        return size;
                    }
                });
    }
}
