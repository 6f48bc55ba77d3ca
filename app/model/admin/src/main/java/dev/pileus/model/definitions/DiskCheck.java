package dev.pileus.model.definitions;

import dev.pileus.api.HostDevices;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.hosts.HostView.Content;
import dev.pileus.model.hosts.HostView.Signature;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the disks that the creation of a pool formats. Without `source.wipe`, a server refuses a
/// disk that holds anything. With it, Incus and LXD overwrite even one that is in use, so the disk
/// must be known to be unused.
///
/// @param devices empty if the server does not list its disks
/// @param member precedes a disk's path in the findings; may be empty
/// @param keys the member's own settings of the pool
public record DiskCheck(
        Server server,
        Optional<HostDevices> devices,
        HostView host,
        String member,
        StoragePool pool,
        Map<String, String> keys) {

    /// Matches the block devices that no server lists among its disks.
    private static final Pattern UNLISTED =
            Pattern.compile("/dev/(.+/.+|(md|loop|zd|dm-|rbd|drbd|nbd|bcache)\\d.*)");

    private static final int MAX_NAMES = 8;
    private static final Set<String> PARTITION_TABLES = Set.of("gpt", "dos", "PMBR");

    /// How much a finding weighs.
    public enum Level {
        OBSTACLE,
        WARNING,
        UNCHECKED
    }

    /// What was found on one disk, with advice.
    public record Finding(Level level, Remark remark) {}

    /// Returns a finding for each disk that the source names.
    public List<Finding> all() {
        return PoolSources.disks(pool, keys).stream().map(this::of).toList();
    }

    /// Returns a line for each disk, which changes with its content.
    List<String> identities() {
        return PoolSources.disks(pool, keys).stream().map(host::identity).map(this::title).toList();
    }

    private Finding of(String path) {
        var content = host.at(path).content();
        if (content == Content.BUSY || isListedAsBusy(path)) {
            return busy(path);
        }
        boolean isDisk = content == Content.FORMATTED || content == Content.BLANK;
        if (!isDisk && (content != Content.UNKNOWN || isListedAsMissing(path))) {
            return missing(path);
        }
        boolean wipes = PoolSources.wipes(keys);
        boolean isUnused = isDisk && host.findsAllUses();
        if (wipes && !isUnused && Capabilities.of(server).storage().wipesDisksInUse()) {
            return finding(Level.OBSTACLE, "diskUseUnknown", pool.name(), title(path));
        }
        if (content == Content.BLANK) {
            return finding(Level.WARNING, "diskBlank", pool.name(), title(path));
        }
        if (content == Content.UNKNOWN && !isListedWithPartitions(path)) {
            return finding(Level.UNCHECKED, "diskUnknown", pool.name(), title(path));
        }
        return wipes
                ? finding(Level.WARNING, "diskWiped", pool.name(), title(path), content(path))
                : finding(Level.OBSTACLE, "diskFormatted", pool.name(), title(path), content(path));
    }

    private Finding busy(String path) {
        var users = host.users(path);
        return finding(
                Level.OBSTACLE,
                "diskBusy",
                pool.name(),
                title(path),
                content(path),
                host.signatures(path).size(),
                some(users),
                users.size());
    }

    private Finding missing(String path) {
        var disks = listed().map(HostDevices.Disk::path).toList();
        return finding(
                Level.OBSTACLE, "diskMissing", pool.name(), title(path), some(disks), disks.size());
    }

    /// Names what a disk and its partitions hold.
    private Phrase content(String path) {
        var data =
                host.signatures(path).stream()
                        .filter(signature -> !PARTITION_TABLES.contains(signature.type()))
                        .map(DiskCheck::name)
                        .distinct()
                        .toList();
        return data.isEmpty() ? Phrase.of("joining.partitions") : new Phrase.Joined(", ", data);
    }

    private static Phrase name(Signature signature) {
        return switch (signature.type()) {
            case "zfs_member" -> Phrase.of("joining.holds.zpool", signature.label());
            case "LVM2_member" -> Phrase.of("joining.holds.lvm");
            case "ceph_bluestore" -> Phrase.of("joining.holds.osd");
            case "ambivalent" -> Phrase.of("joining.holds.several");
            case String type when signature.label().isEmpty() -> Phrase.verbatim(type);
            case String type -> Phrase.of("joining.holds.labelled", type, signature.label());
        };
    }

    /// Not every server reports mounts, and none reports other uses.
    private boolean isListedAsBusy(String path) {
        var disk = listed(path);
        return disk.filter(whole -> whole.mounted() || whole.readOnly()).isPresent()
                || disk.map(whole -> whole.partitions().stream())
                        .orElseGet(() -> listedPartition(path))
                        .anyMatch(HostDevices.Partition::mounted);
    }

    private boolean isListedWithPartitions(String path) {
        return listed(path).filter(disk -> !disk.partitions().isEmpty()).isPresent();
    }

    private boolean isListedAsMissing(String path) {
        return devices.isPresent()
                && path.startsWith("/dev/")
                && !UNLISTED.matcher(path).matches()
                && listed(path).isEmpty()
                && listedPartition(path).findAny().isEmpty();
    }

    private Stream<HostDevices.Partition> listedPartition(String path) {
        return listed().flatMap(disk -> disk.partitions().stream())
                .filter(partition -> path.equals("/dev/" + partition.id()));
    }

    private Optional<HostDevices.Disk> listed(String path) {
        return listed().filter(disk -> disk.path().equals(path)).findFirst();
    }

    private Stream<HostDevices.Disk> listed() {
        return devices.orElse(HostDevices.NONE).storage().disks().stream();
    }

    private String title(String path) {
        return member.isEmpty() ? path : member + ":" + path;
    }

    private static Finding finding(Level level, String key, Object... arguments) {
        var text = "joining.check." + key;
        var tone = level == Level.OBSTACLE ? Tone.DANGER : Tone.CAUTION;
        return new Finding(
                level,
                new Remark(
                        tone, Phrase.of(text, arguments), Phrase.of(text + ".advice", arguments)));
    }

    private static Phrase some(List<String> names) {
        return Phrase.firstOf(names, MAX_NAMES, ", ");
    }
}
