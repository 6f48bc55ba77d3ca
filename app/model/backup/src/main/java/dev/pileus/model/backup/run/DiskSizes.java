package dev.pileus.model.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.ShellWords;
import dev.pileus.base.Sizes;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.run.ScopeContents.Attachment;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Finds out how large an archive will be, and how much a snapshot on `dir` has to copy. Without
/// quotas, a server reports no usage there, so `du` runs in the container. Methods block.
final class DiskSizes {
    private static final Set<String> CLONING_DRIVERS = Set.of("btrfs", "zfs", "ceph");

    /// The size of a block device that has none configured.
    private static final String DEFAULT_BLOCK_SIZE = "10GiB";

    private static final Pattern LAST_TOTAL = Pattern.compile("(\\d{1,15})\\t[^\\n]*$");

    private final ServerApi api;
    private final ScopeContents inventory;
    private final DiskWriters writers;

    DiskSizes(ServerApi api, ScopeContents inventory) {
        this.api = api;
        this.inventory = inventory;
        this.writers = new DiskWriters(inventory);
    }

    /// The expected size of an archive.
    ///
    /// @param partial whether the archive holds more than the bytes account for
    record Estimate(long bytes, boolean partial) {}

    /// Estimates a first archive from the usage that a server reports; empty if it reports none.
    /// That usage leaves out the blocks that a clone shares with its image, and counts once what
    /// the archive repeats for each snapshot.
    Optional<Estimate> estimate(BackupCandidate disk) {
        return disk.isBucket()
                ? Optional.empty()
                : reported(disk).map(used -> withImage(disk, used));
    }

    private Estimate withImage(BackupCandidate disk, long used) {
        int copies = 1 + Reads.attempt(() -> disk.snapshots(api)).orElse(List.of()).size();
        var instance = disk.instance();
        var base = instance == null ? "" : instance.setting("volatile.base_image");
        if (base.isEmpty() || !CLONING_DRIVERS.contains(inventory.driver(disk.pool()))) {
            return new Estimate(used, copies > 1);
        }
        return Reads.attempt(() -> api.images().get(disk.project(), base).value())
                .map(image -> new Estimate(used + copies * image.size(), copies > 1))
                .orElse(new Estimate(used, true));
    }

    /// Returns the bytes that a server reports as used; empty if it reports none.
    private Optional<Long> reported(BackupCandidate disk) {
        var source = disk.source();
        return Reads.attempt(() ->
                        api.collections()
                                .at(source.member())
                                .get(source.path("state"), disk.project(), JsonNode.class)
                                .value())
                .map(state ->
                        state.at(disk.volume() == null ? "/disk/root/usage" : "/usage/used")
                                .asLong(0))
                .filter(bytes -> bytes > 0);
    }

    /// Returns the present size of a disk in bytes, or an upper bound for a block device; empty if
    /// nothing tells it.
    ///
    /// @param limit for `du`
    Optional<Long> measure(BackupCandidate disk, Duration limit, BooleanSupplier stopped) {
        return reported(disk).or(() -> disk.isBlock() ? bound(disk) : count(disk, limit, stopped));
    }

    /// The file of a block device is sparse, and so takes no more than the whole pool uses.
    private Optional<Long> bound(BackupCandidate disk) {
        var own =
                Stream.ofNullable(disk.instance())
                        .flatMap(BackupCandidate::disks)
                        .filter(device -> "/".equals(device.get("path")));
        var ofVolume = Stream.ofNullable(disk.volume()).map(StorageVolume::config);
        var ofPool =
                inventory.pools().stream()
                        .filter(pool -> pool.name().equals(disk.pool()))
                        .map(pool -> pool.config().getOrDefault("volume.size", ""));
        var size =
                Stream.concat(
                                Stream.concat(own, ofVolume)
                                        .map(keys -> keys.getOrDefault("size", "")),
                                ofPool)
                        .filter(Predicate.not(String::isEmpty))
                        .findFirst()
                        .orElse(DEFAULT_BLOCK_SIZE);
        long used =
                StagingSpace.ofPool(api, disk.member(), disk.pool())
                        .map(space -> space.used())
                        .orElse(Long.MAX_VALUE);
        return Sizes.parseBytes(size).stream().mapToObj(bytes -> Math.min(bytes, used)).findFirst();
    }

    private Optional<Long> count(BackupCandidate disk, Duration limit, BooleanSupplier stopped) {
        var instance = disk.instance();
        if (instance != null) {
            return count(instance, "/", limit, stopped);
        }
        return writers.uses(disk).stream()
                .filter(use -> use.user().isRunning() && mountsWhole(use))
                .findFirst()
                .flatMap(use -> count(use.user(), use.path(), limit, stopped));
    }

    private static boolean mountsWhole(Attachment use) {
        return BackupCandidate.disks(use.user())
                .filter(device -> use.path().equals(device.get("path")))
                .anyMatch(device -> device.getOrDefault("source", "").matches("(custom/)?[^/]+"));
    }

    private Optional<Long> count(
            Instance instance, String folder, Duration limit, BooleanSupplier stopped) {
        var top = absolute(folder);
        var below =
                BackupCandidate.disks(instance)
                        .map(device -> absolute(device.getOrDefault("path", "/")))
                        .filter(path ->
                                !path.equals(top)
                                        && path.startsWith(top.equals("/") ? top : top + "/"))
                        .map(ShellWords::quotedIfNeeded)
                        .toList();
        var script = script(ShellWords.quotedIfNeeded(top), below);
        // The status is 1 if a file has vanished meanwhile, which leaves the total usable.
        var result = new InstanceCommand(script, limit).run(api, InstanceKey.of(instance), stopped);
        var total = LAST_TOTAL.matcher(result.output());
        return result.status().isPresent() && total.find()
                ? Optional.of(Long.parseLong(total.group(1)) * 1024)
                : Optional.empty();
    }

    /// Returns a script that prints the KiB of a folder. Other disks of the host's file system are
    /// within reach of `-x`: GNU's `du` excludes them, and BusyBox's counts them for the first
    /// argument that names them.
    private static String script(String folder, List<String> otherDisks) {
        var excludes =
                otherDisks.stream()
                        .map(path -> "--exclude=" + path)
                        .collect(Collectors.joining(" "));
        return """
        exec 2>/dev/null
        du --exclude=x /dev/null >/dev/null && exec du -skx %3$s %1$s
        set --
        for disk in %2$s; do
            [ "$(stat -c %%d "$disk")" = "$(stat -c %%d %1$s)" ] && set -- "$@" "$disk"
        done
        exec du -skx "$@" %1$s
        """
                .formatted(folder, String.join(" ", otherDisks), excludes);
    }

    private static String absolute(String path) {
        return "/" + path.replaceAll("^/+|/+$", "");
    }
}
