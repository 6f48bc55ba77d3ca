package dev.pileus.model.backup.restore;

import dev.pileus.api.Flags;
import dev.pileus.api.StoragePool;
import dev.pileus.base.Sizes;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Predicts whether a pool can unpack an archive, where that needs more than the data had.
public record ImportLimits(Capabilities server, StoragePool pool) {
    /// How many times its size an archive is assumed to need at most when it is unpacked.
    private static final int EXPANSION = 3;

    private static final String LXD_VOLUME_SIZE = "10GiB";
    private static final Set<String> BLOCK_DRIVERS = Set.of("lvm", "lvmcluster", "ceph");

    /// What an archive holds. Each snapshot is a full copy in it.
    ///
    /// @param least its unpacked bytes as far as they are certain
    /// @param most its unpacked bytes at worst
    /// @param stateful whether it has a virtual machine's saved memory
    public record Content(long least, long most, int snapshots, boolean stateful) {
        /// Describes an archive by its sizes; `unpacked` is 0 if unknown.
        public static Content of(long packed, long unpacked, int snapshots, boolean stateful) {
            return unpacked > 0
                    ? new Content(unpacked, unpacked, snapshots, stateful)
                    : new Content(packed, packed * EXPANSION, snapshots, stateful);
        }
    }

    /// Returns whether the pool needs all unpacked bytes. Others compress, or skip a disk's zeros.
    boolean storesEveryByte(boolean isBlock) {
        boolean compresses =
                pool.driver().equals("zfs") || setting("btrfs.mount_options").contains("compress");
        return !compresses && (!isBlock || server.archives().importsZeros());
    }

    /// Checks an instance; a remark with the tone `DANGER` is an obstacle.
    ///
    /// @param devices its expanded devices
    public List<Remark> ofInstance(
            String title,
            boolean isVirtualMachine,
            Map<String, Map<String, String>> devices,
            Content content) {
        var found = new ArrayList<Remark>();
        if (!isVirtualMachine) {
            DeviceReferences.of(devices)
                    .filter(DeviceReferences::isRoot)
                    .forEach(root -> quota(title, root.keys(), content).ifPresent(found::add));
            volumeSize(title, content).ifPresent(found::add);
        } else if (content.stateful() && !pool.driver().equals("dir")) {
            var limit = server.archives().importedStateSize();
            found.add(Remark.caution("restore.check.memory", title, limit, pool.name()));
        }
        return found;
    }

    /// Warns that ZFS counts imported snapshots, which share no data, against a size limit.
    ///
    /// @param keys of a custom volume or a root disk
    public Optional<Remark> quota(String title, Map<String, String> keys, Content content) {
        var size = keys.getOrDefault("size", setting("volume.size"));
        boolean counts =
                pool.driver().equals("zfs")
                        && content.snapshots() > 0
                        && !Flags.isOn(
                                keys.getOrDefault(
                                        "zfs.use_refquota", setting("volume.zfs.use_refquota")));
        return Optional.of(Remark.caution("restore.check.quota", title, size, pool.name()))
                .filter(_ ->
                        counts && content.most() > Sizes.parseBytes(size).orElse(Long.MAX_VALUE));
    }

    /// LXD unpacks a container into a volume of the default size, and resizes it afterwards.
    private Optional<Remark> volumeSize(String title, Content content) {
        var size = setting("volume.size").isEmpty() ? LXD_VOLUME_SIZE : setting("volume.size");
        long limit = Sizes.parseBytes(size).orElse(Long.MAX_VALUE);
        if (!server.archives().importsIntoDefaultSize()
                || !BLOCK_DRIVERS.contains(pool.driver())
                || content.most() <= limit) {
            return Optional.empty();
        }
        // The largest of its snapshots and itself is at least their average.
        long largest = content.least() / (content.snapshots() + 1);
        return Optional.of(
                largest > limit
                        ? Remark.danger(
                                "restore.check.volumeSize",
                                size,
                                pool.name(),
                                new Phrase.Bytes(largest))
                        : Remark.caution(
                                "restore.check.volumeSizeTight", title, size, pool.name()));
    }

    private String setting(String key) {
        return pool.config().getOrDefault(key, "");
    }
}
