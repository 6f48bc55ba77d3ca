package dev.pileus.runtime.storage.labels;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.StorageTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The loop file in the state directory that backs a ZFS or LVM pool without another `source`.
public record LoopFile(Path stateDir, String pool) {
    private static final StorageTool WIPEFS = new StorageTool("wipefs", "util-linux");
    private static final long GIB = 1L << 30;

    public Path path() {
        return PoolDevice.loopFile(stateDir, pool);
    }

    /// Returns whether the value of the key `source` selects this file.
    public boolean isSource(String source) {
        return source.isEmpty() || source.equals(path().toString());
    }

    public boolean exists() {
        return Files.exists(path());
    }

    /// Returns whether the file exists and has a signature, such as that of a zpool.
    public boolean holdsData() {
        return exists() && !WIPEFS.run("--noheadings", "--", path().toString()).isBlank();
    }

    /// Creates the file. A blank one that an earlier attempt left is replaced.
    ///
    /// @throws ApiException 400 if the file holds data
    public void create(Map<String, String> config) {
        if (holdsData()) {
            throw new ApiException(
                    400, "Source file location \"%s\" already exists".formatted(path()));
        }
        delete();
        PoolDevice.provide(path(), PoolDevice.loopSize(stateDir, config));
    }

    /// Enlarges the loop file to the pool's `size` key, if that is set.
    ///
    /// @throws ApiException 500 if the file is missing
    public void grow(Map<String, String> config) {
        if (!exists()) {
            throw new ApiException(500, "The loop file %s is missing".formatted(path()));
        }
        if (!config.getOrDefault("size", "").isEmpty()) {
            PoolDevice.provide(path(), PoolDevice.loopSize(stateDir, config));
        }
    }

    public long bytes() {
        return path().toFile().length();
    }

    /// Returns the value to store for the key `size`.
    public String size(Map<String, String> config) {
        var size = config.getOrDefault("size", "");
        return size.isEmpty() ? bytes() / GIB + "GiB" : size;
    }

    public void delete() {
        try {
            Files.deleteIfExists(path());
        } catch (IOException e) {
            throw new ApiException(
                    500, "Cannot delete the loop file %s: %s".formatted(path(), e.getMessage()));
        }
    }
}
