package dev.pileus.runtime.storage.zfs;

import static dev.pileus.runtime.storage.zfs.Zfs.ZFS;
import static dev.pileus.runtime.storage.zfs.Zfs.ZPOOL;
import static dev.pileus.runtime.storage.zfs.ZfsSource.POOL_NAME;
import static dev.pileus.runtime.storage.zfs.ZfsSource.SOURCE;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.labels.LabelledPool;
import dev.pileus.runtime.storage.labels.LabelledVolumes;
import dev.pileus.runtime.storage.labels.LoopFile;
import dev.pileus.runtime.storage.zfs.ZfsSource.Backing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The `zfs` storage driver: a pool is a zpool in a loop file or on block devices, or an existing
/// zpool or dataset.
public final class ZfsDriver implements PoolDriver {
    private static final String EXPORT = "zfs.export";
    private static final String CLONE_COPY = "zfs.clone_copy";
    private static final String INITIAL_SOURCE = "volatile.initial_source";
    private static final Options KEYS =
            Options.builder()
                    .keys(ValueRule.anything(), SOURCE, POOL_NAME, INITIAL_SOURCE)
                    .keys(ValueRule.size(), "size")
                    .keys(ValueRule.bool(), "source.wipe", EXPORT, CLONE_COPY)
                    .userKeys()
                    .build();

    private static final int CLEARING_ROUNDS = 15;
    private static final Path KERNEL_MODULE = Path.of("/sys/module/zfs");
    private static final Path FUSE_SOCKET = Path.of("/var/run/zfs/zfs_socket");

    private final Path stateDir;
    private final Map<List<String>, Shared> pools = new ConcurrentHashMap<>();

    private record Shared(LabelledPool pool, ZfsStore store) {}

    /// Creates the driver for one member.
    ///
    /// @param stateDir the member's state directory
    public ZfsDriver(Path stateDir) {
        this.stateDir = stateDir.toAbsolutePath().normalize();
    }

    @Override
    public String name() {
        return "zfs";
    }

    @Override
    public Optional<String> obstacle() {
        return StorageTool.obstacle(ZFS, ZPOOL)
                .or(() -> {
                    if (Files.exists(KERNEL_MODULE) || Files.exists(FUSE_SOCKET)) {
                        return Optional.empty();
                    }
                    return Optional.of(
                            HostProgram.find("zfs-fuse").isPresent()
                                    ? "zfs-fuse is not running; start its service"
                                    : "the kernel module is not loaded; run \"modprobe zfs\"");
                });
    }

    @Override
    public Set<PoolFeature> features() {
        return LabelledVolumes.FEATURES;
    }

    @Override
    public Options keys() {
        return KEYS;
    }

    @Override
    public Map<String, String> create(String pool, Map<String, String> config) {
        var loop = new LoopFile(stateDir, pool);
        var source = ZfsSource.of(loop, config);
        new ZfsRoot(source, loop).create(config);
        var inFile = source.backing() == Backing.LOOP_FILE;
        return Map.of(
                SOURCE,
                inFile ? loop.path().toString() : source.dataset(),
                POOL_NAME,
                source.dataset(),
                INITIAL_SOURCE,
                config.getOrDefault(INITIAL_SOURCE, config.getOrDefault(SOURCE, "")),
                "size",
                inFile ? loop.size(config) : "",
                "source.wipe",
                "");
    }

    @Override
    public Map<String, String> recover(String pool, Map<String, String> config) {
        activate(pool, config);
        var loop = new LoopFile(stateDir, pool);
        var source = ZfsSource.of(loop, config);
        var inFile = source.backing() == Backing.LOOP_FILE;
        return Map.of(
                SOURCE,
                inFile ? loop.path().toString() : source.dataset(),
                POOL_NAME,
                source.dataset());
    }

    @Override
    public void activate(String pool, Map<String, String> config) {
        var loop = new LoopFile(stateDir, pool);
        var source = ZfsSource.of(loop, config);
        var root = new ZfsRoot(source, loop);
        if (source.backing() == Backing.LOOP_FILE) {
            loop.grow(config);
        }
        root.importZpool();
        if (!root.isOwn()) {
            throw new ApiException(
                    500,
                    "The dataset \"%s\" is missing, or does not belong to this storage pool"
                            .formatted(source.dataset()));
        }
        if (source.backing() == Backing.LOOP_FILE) {
            ZPOOL.run("online", "-e", source.zpool(), loop.path().toString());
        }
        shared(pool, source).pool().catalog().refresh();
    }

    /// Unmounts the pool's volumes, and exports its zpool if that is in a loop file and
    /// `zfs.export` is on. Zpools on devices are left to the host.
    @Override
    public void deactivate(String pool, Map<String, String> config) {
        var loop = new LoopFile(stateDir, pool);
        var source = ZfsSource.of(loop, config);
        shared(pool, source).pool().unmountAll();
        if (source.backing() == Backing.LOOP_FILE
                && isOn(config, EXPORT)
                && new ZfsRoot(source, loop).isOwn()) {
            Zfs.runWhenIdle(ZPOOL, Zfs.PATIENCE, "export", source.zpool());
        }
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        var loop = new LoopFile(stateDir, pool);
        ZfsSource source;
        try {
            source = ZfsSource.of(loop, config);
        } catch (ApiException neverCreated) {
            return;
        }
        var root = new ZfsRoot(source, loop);
        if (source.backing() == Backing.LOOP_FILE
                && config.containsKey(SOURCE)
                && loop.holdsData()) {
            root.importZpool();
        }
        if (root.isOwn()) {
            // Retries destroying deleted volumes that are still busy; each round waits a second for
            // them.
            for (var round = 0; round < CLEARING_ROUNDS && root.leftover().isPresent(); round++) {
                shared(pool, source).pool().clear();
            }
            shared(pool, source).pool().unmountAll();
            root.delete();
        } else {
            root.deleteBlankLoopFile();
        }
        pools.remove(List.of(pool, source.dataset()));
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        var root =
                Zfs.get(
                        ZfsSource.of(new LoopFile(stateDir, pool), config).dataset(),
                        "used,available");
        return new PoolUsage(
                new Usage(root.number("used"), root.number("used") + root.number("available")),
                new Usage(0, 0));
    }

    @Override
    public VolumeDriver volumes(String pool, Map<String, String> config) {
        var shared = shared(pool, ZfsSource.of(new LoopFile(stateDir, pool), config));
        return new ZfsVolumes(shared.pool(), shared.store(), isOn(config, CLONE_COPY));
    }

    private Shared shared(String pool, ZfsSource source) {
        return pools.computeIfAbsent(
                List.of(pool, source.dataset()),
                _ -> {
                    var store = new ZfsStore(source.volumes());
                    return new Shared(new LabelledPool(store, stateDir, pool), store);
                });
    }

    private static boolean isOn(Map<String, String> config, String key) {
        return Flags.isOn(config.getOrDefault(key, "true"));
    }
}
