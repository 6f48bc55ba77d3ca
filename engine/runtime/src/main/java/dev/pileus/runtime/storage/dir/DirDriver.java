package dev.pileus.runtime.storage.dir;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.base.ThisSystem;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/// The `dir` storage driver: a pool is a plain directory, in the member's state directory or at the
/// path in its `source` key.
public final class DirDriver implements PoolDriver {
    private static final String SOURCE = "source";

    private static final Options KEYS =
            Options.builder()
                    .keys(ValueRule.anything(), SOURCE, "volatile.initial_source")
                    .userKeys()
                    .build();

    private final Path stateDir;

    /// Creates the driver for one member.
    ///
    /// @param stateDir the member's state directory
    public DirDriver(Path stateDir) {
        this.stateDir = stateDir.toAbsolutePath().normalize();
    }

    @Override
    public String name() {
        return "dir";
    }

    @Override
    public Set<PoolFeature> features() {
        return DirVolumes.FEATURES;
    }

    @Override
    public Options keys() {
        return KEYS;
    }

    @Override
    public VolumeDriver volumes(String pool, Map<String, String> config) {
        var path = folder(pool, config).path();
        return ThisSystem.isLinux() ? new DirVolumes(path) : new NoVolumes(path);
    }

    @Override
    public Map<String, String> create(String pool, Map<String, String> config) {
        var folder = folder(pool, config);
        if (!folder.isInStateDir()) {
            if (!folder.path().isAbsolute() || !Files.isDirectory(folder.path())) {
                throw new ApiException(
                        400, "Source path '" + config.get(SOURCE) + "' doesn't exist");
            }
            folder.requireOutsideStateDir();
        }
        folder.create();
        return Map.of(SOURCE, folder.path().toString());
    }

    @Override
    public Map<String, String> recover(String pool, Map<String, String> config) {
        var folder = folder(pool, config);
        folder.requireRecoverable();
        return Map.of(SOURCE, folder.path().toString());
    }

    /// Refuses a directory that does not hold the pool, such as the mount point of a missing disk:
    /// volumes created there would be hidden once the disk is mounted.
    @Override
    public void activate(String pool, Map<String, String> config) {
        var folder = folder(pool, config);
        if (!folder.isMarked() && !folder.hasLayout()) {
            throw folder.notMounted();
        }
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        folder(pool, config).delete();
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        return folder(pool, config).usage();
    }

    private PoolFolder folder(String pool, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        return source.isEmpty()
                ? PoolFolder.inStateDir(stateDir, pool)
                : new PoolFolder(stateDir, pool, Path.of(source).normalize());
    }
}
