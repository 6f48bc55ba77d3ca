package dev.pileus.runtime.storage.lvm;

import static dev.pileus.runtime.storage.lvm.LvmSource.GROUP;
import static dev.pileus.runtime.storage.lvm.LvmSource.SOURCE;
import static dev.pileus.runtime.storage.lvm.LvmSource.THIN_POOL;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.runtime.storage.BlockFileSystem;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.labels.LabelledPool;
import dev.pileus.runtime.storage.labels.LabelledVolumes;
import dev.pileus.runtime.storage.labels.LoopFile;
import dev.pileus.runtime.storage.lvm.LvmSource.Backing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// The `lvm` storage driver: a pool is a thin pool in a loop file, on a block device, or in an
/// existing volume group.
public final class LvmDriver implements PoolDriver {
    private static final String FILE_SYSTEM = "volume.block.filesystem";
    private static final String MOUNT_OPTIONS = "volume.block.mount_options";
    private static final String INITIAL_SOURCE = "volatile.initial_source";
    private static final Options KEYS =
            Options.builder()
                    .keys(ValueRule.anything(), SOURCE, GROUP, THIN_POOL, INITIAL_SOURCE)
                    .keys(ValueRule.size(), "size", ThinPool.GROUP_METADATA, ThinPool.POOL_METADATA)
                    .keys(ValueRule.bool(), "source.wipe", ThinPool.FORCE_REUSE)
                    .keys(
                            value ->
                                    Flags.isOn(value)
                                            ? Optional.empty()
                                            : Optional.of("Only thin pools are supported"),
                            "lvm.use_thinpool")
                    .keys(ValueRule.oneOf("ext4", "xfs"), FILE_SYSTEM)
                    .keys(ValueRule.matching(Pattern.compile("[\\w=.:,-]+")), MOUNT_OPTIONS)
                    .userKeys()
                    .build();

    /// The program `thin_check`, which LVM runs whenever it activates a thin pool.
    private static final StorageTool THIN_CHECK =
            new StorageTool("thin_check", "thin-provisioning-tools");

    /// The control device of device-mapper, which exists even if its module has not been loaded
    /// yet.
    private static final Path DEVICE_MAPPER = Path.of("/dev/mapper/control");

    private final Path stateDir;
    private final Map<List<String>, LabelledPool> pools = new ConcurrentHashMap<>();

    /// Creates the driver for one member.
    ///
    /// @param stateDir the member's state directory
    public LvmDriver(Path stateDir) {
        this.stateDir = stateDir.toAbsolutePath().normalize();
    }

    @Override
    public String name() {
        return "lvm";
    }

    @Override
    public Optional<String> obstacle() {
        return StorageTool.obstacle(Lvm.LVM, THIN_CHECK, BlockFileSystem.MKFS_EXT4)
                .or(() ->
                        Files.exists(DEVICE_MAPPER)
                                ? Optional.empty()
                                : Optional.of("the kernel has no device-mapper"));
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
        var source = LvmSource.of(loop, config);
        new ThinPool(source, loop, config).create();
        var inFile = source.backing() == Backing.LOOP_FILE;
        return Map.of(
                SOURCE,
                inFile ? loop.path().toString() : source.group(),
                GROUP,
                source.group(),
                THIN_POOL,
                source.thinPool(),
                INITIAL_SOURCE,
                config.getOrDefault(INITIAL_SOURCE, config.getOrDefault(SOURCE, "")),
                "size",
                inFile ? loop.size(config) : config.getOrDefault("size", ""),
                "source.wipe",
                "");
    }

    @Override
    public Map<String, String> recover(String pool, Map<String, String> config) {
        activate(pool, config);
        var source = source(pool, config);
        var inFile = source.backing() == Backing.LOOP_FILE;
        return Map.of(
                SOURCE,
                inFile ? source.device().toString() : source.group(),
                GROUP,
                source.group(),
                THIN_POOL,
                source.thinPool());
    }

    @Override
    public void activate(String pool, Map<String, String> config) {
        thinPool(pool, config).activate();
        shared(pool, source(pool, config)).catalog().refresh();
    }

    @Override
    public void deactivate(String pool, Map<String, String> config) {
        shared(pool, source(pool, config)).unmountAll();
        thinPool(pool, config).deactivate();
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        LvmSource source;
        try {
            source = source(pool, config);
        } catch (ApiException neverCreated) {
            return;
        }
        var thinPool = thinPool(pool, config);
        if (thinPool.open()) {
            shared(pool, source).clear();
        }
        thinPool.delete();
        pools.remove(List.of(pool, source.thinPoolPath()));
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        var path = source(pool, config).thinPoolPath();
        var thinPool = Lvm.volumes(path).getFirst();
        return new PoolUsage(
                new Usage(thinPool.used(), thinPool.size()), Lvm.metadata(path).blocks());
    }

    @Override
    public VolumeDriver volumes(String pool, Map<String, String> config) {
        var source = source(pool, config);
        return new LvmVolumes(
                shared(pool, source),
                store(source),
                config.getOrDefault(FILE_SYSTEM, "ext4"),
                config.getOrDefault(MOUNT_OPTIONS, "discard"));
    }

    private LvmSource source(String pool, Map<String, String> config) {
        return LvmSource.of(new LoopFile(stateDir, pool), config);
    }

    private ThinPool thinPool(String pool, Map<String, String> config) {
        return new ThinPool(source(pool, config), new LoopFile(stateDir, pool), config);
    }

    private LabelledPool shared(String pool, LvmSource source) {
        return pools.computeIfAbsent(
                List.of(pool, source.thinPoolPath()),
                _ -> new LabelledPool(store(source), stateDir, pool));
    }

    private static LvmStore store(LvmSource source) {
        return new LvmStore(source.group(), source.thinPool());
    }
}
