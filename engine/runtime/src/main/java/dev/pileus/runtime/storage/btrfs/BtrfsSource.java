package dev.pileus.runtime.storage.btrfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.dir.PoolFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/// The backing storage of a `btrfs` pool on this host: a loop file, a block device or a subvolume.
/// Its lifecycle methods match those of [dev.pileus.domain.storage.PoolDriver].
sealed interface BtrfsSource permits LoopFileSource, BlockDeviceSource, SubvolumeSource {
    String SOURCE = "source";
    String INITIAL_SOURCE = "volatile.initial_source";
    String SIZE = "size";
    String MOUNT_OPTIONS = "btrfs.mount_options";
    Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    PoolFolder folder();

    Map<String, String> create();

    void activate();

    void deactivate();

    void delete();

    /// Returns the source of a pool that is to be created.
    static BtrfsSource wanted(Path stateDir, String pool, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        if (UUID.matcher(source).matches() && config.containsKey(INITIAL_SOURCE)) {
            // Replaces the UUID in `source` with the original device path. A pool that was deleted
            // on only some members is created again from its stored config, but the file system
            // with that UUID may be erased.
            return wanted(
                    stateDir,
                    pool,
                    Map.of(
                            SOURCE,
                            config.getOrDefault(INITIAL_SOURCE, ""),
                            MOUNT_OPTIONS,
                            options(config)));
        }
        if (!source.isEmpty() && !source.startsWith("/")) {
            throw new ApiException(400, "Source '" + source + "' is not an absolute path");
        }
        return PoolDevice.isBlockDevice(Path.of(source))
                ? new BlockDeviceSource(PoolFolder.inStateDir(stateDir, pool), config)
                : stored(stateDir, pool, config);
    }

    /// Returns the source that [#create] has recorded. Does not access the host.
    static BtrfsSource stored(Path stateDir, String pool, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        var file = PoolDevice.loopFile(stateDir, pool);
        if (source.isEmpty() || Path.of(source).normalize().equals(file)) {
            return new LoopFileSource(PoolFolder.inStateDir(stateDir, pool), config, file);
        }
        return UUID.matcher(source).matches()
                ? new BlockDeviceSource(PoolFolder.inStateDir(stateDir, pool), config)
                : new SubvolumeSource(new PoolFolder(stateDir, pool, Path.of(source).normalize()));
    }

    static String options(Map<String, String> config) {
        var options = config.getOrDefault(MOUNT_OPTIONS, "");
        return options.isEmpty() ? "user_subvol_rm_allowed" : options;
    }

    static void format(Path device, String pool) {
        // Cuts the pool name to 60 code points, since a btrfs label has at most 255 bytes.
        var label =
                pool.codePoints()
                        .limit(60)
                        .collect(
                                StringBuilder::new,
                                StringBuilder::appendCodePoint,
                                StringBuilder::append);
        BtrfsMount.MKFS.run("--quiet", "--label=" + label, "--", device.toString());
    }

    /// Runs a step of a pool's creation; if it fails, runs `undo` and rethrows the failure.
    static void orUndo(Runnable step, Runnable undo) {
        try {
            step.run();
        } catch (ApiException e) {
            try {
                undo.run();
            } catch (ApiException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    /// Unmounts a pool that has a file system of its own, and removes the mount point.
    static void release(PoolFolder folder) {
        new BtrfsMount(folder.path()).unmount();
        remove(folder.path());
    }

    static void remove(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new ApiException(500, "Cannot remove %s: %s".formatted(path, e));
        }
    }
}
