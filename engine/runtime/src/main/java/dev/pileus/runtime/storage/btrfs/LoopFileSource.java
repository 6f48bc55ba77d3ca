package dev.pileus.runtime.storage.btrfs;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.dir.PoolFolder;
import dev.pileus.runtime.storage.labels.LoopFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The source of a btrfs pool whose file system is in a sparse loop file in the state directory.
record LoopFileSource(PoolFolder folder, Map<String, String> config, Path file)
        implements BtrfsSource {
    /// The minimum size of a loop file in bytes, slightly above what `mkfs.btrfs` requires.
    private static final long SMALLEST = 128L << 20;

    @Override
    public Map<String, String> create() {
        var bytes = PoolDevice.loopSize(folder.stateDir(), config);
        if (bytes < SMALLEST) {
            throw new ApiException(400, "A btrfs pool needs a size of at least 128MiB");
        }
        if (holdsOtherData()) {
            throw new ApiException(
                    400,
                    "The loop file %s holds other data: choose another name for the pool, or move the file"
                            .formatted(file));
        }
        folder.createParent();
        // Keeps an existing loop file: it is from an earlier attempt, or from an earlier pool whose
        // volumes must not be lost.
        var found = Files.exists(file);
        BtrfsSource.orUndo(
                () -> {
                    if (!found || BtrfsMount.uuidOn(file).isEmpty()) {
                        var _ = PoolDevice.provide(file, bytes);
                        BtrfsSource.format(file, folder.pool());
                    }
                    new BtrfsMount(folder.path()).mount(file, BtrfsSource.options(config));
                    folder.create();
                },
                found ? () -> BtrfsSource.release(folder) : this::erase);
        var size = config.getOrDefault(SIZE, "");
        return Map.of(SOURCE, file.toString(), SIZE, size.isEmpty() ? (bytes >> 30) + "GiB" : size);
    }

    @Override
    public void activate() {
        if (!Files.exists(file)) {
            throw new ApiException(500, "The loop file %s is missing".formatted(file));
        }
        var mount = new BtrfsMount(folder.path());
        mount.mount(file, BtrfsSource.options(config));
        var _ = PoolDevice.provide(file, Sizes.parse(config.getOrDefault(SIZE, "")).orElse(0));
        mount.grow(file);
    }

    @Override
    public void deactivate() {
        new BtrfsMount(folder.path()).unmount();
    }

    @Override
    public void delete() {
        if (Files.exists(file) && BtrfsMount.uuidOn(file).isPresent()) {
            new BtrfsMount(folder.path()).mount(file, BtrfsSource.options(Map.of()));
            folder.requireNoData();
        } else if (holdsOtherData()) {
            // Keeps the file that made the creation fail: it is not this pool's.
            return;
        }
        erase();
    }

    /// Returns whether the file has another signature than that of btrfs, such as a zpool's.
    private boolean holdsOtherData() {
        return new LoopFile(folder.stateDir(), folder.pool()).holdsData()
                && BtrfsMount.uuidOn(file).isEmpty();
    }

    private void erase() {
        BtrfsSource.release(folder);
        BtrfsSource.remove(file);
    }
}
