package dev.pileus.cloud.host;

import dev.pileus.api.Json;
import dev.pileus.base.Sha256;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;

/// The partitions and signatures of a disk, read from the disk itself: what `lsblk` says of them
/// comes from udev, which may be absent or out of date.
///
/// @param signatures of the disk and of its partitions
/// @param partitions the sizes of those that the kernel knows, in bytes
record DiskContent(List<Signature> signatures, List<Long> partitions) {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int EDGE = 1 << 20;
    private static final int IDENTITY_BYTES = 12;
    private static final Set<String> TABLES =
            Set.of("dos", "gpt", "PMBR", "atari", "bsd", "mac", "sgi", "sun");
    private static final String BLUESTORE = "ceph_bluestore";
    private static final String LVM = "LVM2_member";
    private static final String ZFS = "zfs_member";

    /// The type that stands for data without a signature which looks random, as that of plain
    /// dm-crypt and VeraCrypt does.
    private static final String RANDOM = "random";

    /// The bytes at the start of a disk that are tested for randomness. A file system inside an
    /// encrypted disk may leave later ones unwritten.
    private static final int SAMPLE = 1024;

    /// The least number of different bytes in a random sample. It has 251 on average, with a
    /// standard deviation of 2, and boot code has fewer than 200.
    private static final int RANDOM_VARIETY = 230;

    /// A file system, partition table or other signature that `wipefs` finds on a device, or
    /// [#RANDOM].
    ///
    /// @param type as libblkid names it, such as `ext4` or `gpt`
    record Signature(String type, String uuid) {}

    /// Probes a disk and its partitions for signatures.
    ///
    /// @throws CloudException if any part of the disk cannot be probed
    static DiskContent read(BlockDevice disk, Programs programs, SystemFiles files) {
        var head = readEdges(disk, files);
        var signatures = new ArrayList<>(probe(disk.path(), programs));
        for (var partition : disk.partitions()) {
            if (files.exists(partition.path())) {
                signatures.addAll(probe(partition.path(), programs));
            }
        }
        if (signatures.isEmpty() && looksRandom(head)) {
            signatures.add(new Signature(RANDOM, ""));
        }
        return new DiskContent(
                signatures.stream().distinct().toList(),
                disk.partitions().stream().map(BlockDevice::size).toList());
    }

    /// Verifies that the first and last MiB of a disk are readable, since `wipefs` reports an
    /// unreadable disk as having no signatures.
    ///
    /// @return the first MiB
    private static byte[] readEdges(BlockDevice disk, SystemFiles files) {
        var buffer = new byte[(int) Math.min(EDGE, disk.size())];
        try (var device = new RandomAccessFile(files.path(disk.path()).toFile(), "r")) {
            device.seek(disk.size() - buffer.length);
            device.readFully(buffer);
            device.seek(0);
            device.readFully(buffer);
            return buffer;
        } catch (IOException e) {
            throw new CloudException(
                    Notice.error("host.device.failed", disk.path(), e.toString()), e);
        }
    }

    private static boolean looksRandom(byte[] head) {
        var sample = IntStream.range(0, Math.min(SAMPLE, head.length)).map(index -> head[index]);
        return sample.distinct().count() >= RANDOM_VARIETY;
    }

    private static List<Signature> probe(String path, Programs programs) {
        var command = List.of("wipefs", "--json", "--output", "TYPE,UUID", path);
        var json = programs.run(command, "", LIMIT).orThrow();
        try {
            var answer = Json.mapper().readTree(json);
            // Accepts empty output, since some versions of `wipefs` print nothing for a blank disk.
            if (!json.isBlank() && !answer.path("signatures").isArray()) {
                throw CloudException.of("host.output", "wipefs");
            }
            return answer.path("signatures")
                    .valueStream()
                    .map(node ->
                            new Signature(
                                    node.path("type").asString(""), node.path("uuid").asString("")))
                    .toList();
        } catch (JacksonException e) {
            throw new CloudException(Notice.error("host.output", "wipefs"), e);
        }
    }

    boolean isEmpty() {
        return signatures.isEmpty() && partitions.isEmpty();
    }

    /// Returns whether a storage pool or an OSD could have written all of this to an erased disk.
    /// Only ZFS partitions the disk that it is given.
    boolean fitsPoolOrOsd() {
        return isPartitioned()
                ? dataTypes().equals(List.of(ZFS))
                : Set.of(BLUESTORE, LVM, ZFS, "btrfs").containsAll(dataTypes());
    }

    /// Returns whether the disk has partitions, or a partition table that the kernel has not read.
    boolean isPartitioned() {
        return !partitions.isEmpty()
                || signatures.stream().map(Signature::type).anyMatch(TABLES::contains);
    }

    /// Returns the distinct types of the signatures, without partition tables.
    private List<String> dataTypes() {
        return signatures.stream()
                .map(Signature::type)
                .filter(type -> !TABLES.contains(type))
                .distinct()
                .toList();
    }

    /// Returns a digest of the disk's hardware identity, partition sizes and signatures, which
    /// reveals a change after the disk was chosen.
    String identity(WholeDisk disk) {
        var text = new StringBuilder(disk.hardware()).append(partitions);
        signatures.forEach(one -> text.append('\n').append(one.type).append(' ').append(one.uuid));
        var digest = Sha256.newDigest().digest(text.toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest, 0, IDENTITY_BYTES);
    }

    /// Returns a warning that describes the partitions or data that erasing the disk would destroy;
    /// empty for a blank disk.
    Optional<Notice> description() {
        if (isEmpty()) {
            return Optional.empty();
        }
        var types = String.join(", ", dataTypes());
        if (!partitions.isEmpty()) {
            return Optional.of(
                    types.isEmpty()
                            ? Notice.warning("host.disk.partitions", partitions.size())
                            : Notice.warning("host.disk.partitionsWith", partitions.size(), types));
        }
        return Optional.of(
                switch (types) {
                    case "" -> Notice.warning("host.disk.table");
                    case BLUESTORE -> Notice.warning("host.disk.bluestore");
                    case LVM -> Notice.warning("host.disk.lvm");
                    case ZFS -> Notice.warning("host.disk.zfs");
                    case RANDOM -> Notice.warning("host.disk.random");
                    case "crypto_LUKS", "BitLocker" -> Notice.warning("host.disk.encrypted", types);
                    case "ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "vfat", "exfat", "ntfs" ->
                            Notice.warning("host.disk.fileSystem", types);
                    case String raid when raid.contains("raid_member") ->
                            Notice.warning("host.disk.raid");
                    default -> Notice.warning("host.disk.signature", types);
                });
    }
}
