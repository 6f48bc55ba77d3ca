package dev.pileus.runtime.storage.btrfs;

import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.dir.PoolFolder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The `btrfs` storage driver. A pool is on a loop file, a block device or an existing btrfs file
/// system; see [BtrfsSource].
public final class BtrfsDriver implements PoolDriver {
    /// Matches the allowed mount options, which only tune the file system. Other options could
    /// mount a different subvolume or device, or keep containers from running.
    private static final Pattern MOUNT_OPTION =
            Pattern.compile(
                    "(no)?(acl|atime|autodefrag|barrier|datacow|datasum|diratime|discard|flushoncommit|lazytime|relatime|space_cache|ssd|ssd_spread|strictatime|treelog)"
                            + "|defaults|rw|degraded|clear_cache|skip_balance|user_subvol_rm_allowed"
                            + "|compress(-force)?(=(no|lzo|(zlib|zstd)(:\\d{1,2})?))?"
                            + "|discard=(sync|async)|space_cache=v[12]|fatal_errors=(bug|panic)"
                            + "|(commit|max_inline|metadata_ratio|thread_pool)=\\d{1,6}");

    private static final Options KEYS =
            Options.builder()
                    .keys(ValueRule.anything(), BtrfsSource.SOURCE, BtrfsSource.INITIAL_SOURCE)
                    .keys(ValueRule.bool(), "source.wipe")
                    .keys(ValueRule.size(), BtrfsSource.SIZE)
                    .keys(BtrfsDriver::mountOptionsComplaint, BtrfsSource.MOUNT_OPTIONS)
                    .userKeys()
                    .build();

    private final Path stateDir;
    private final HostFiles host = HostFiles.ofThisHost();
    private volatile String version = "";

    /// Creates the btrfs driver of this member.
    ///
    /// @param stateDir the member's state directory
    public BtrfsDriver(Path stateDir) {
        this.stateDir = stateDir.toAbsolutePath().normalize();
    }

    private static Optional<String> mountOptionsComplaint(String options) {
        return Stream.of(options.split(",", -1))
                .filter(option -> !options.isEmpty() && !MOUNT_OPTION.matcher(option).matches())
                .findFirst()
                .map("Mount option \"%s\" is not supported"::formatted);
    }

    @Override
    public String name() {
        return "btrfs";
    }

    /// Returns the version of btrfs-progs.
    @Override
    public String version() {
        if (version.isEmpty()) {
            var number =
                    Pattern.compile("\\d+(\\.\\d+)+")
                            .matcher(BtrfsMount.BTRFS.attempt("version").output());
            version = number.find() ? number.group() : "1";
        }
        return version;
    }

    @Override
    public Optional<String> obstacle() {
        var root =
                host.lines("proc/self/status").stream()
                        .anyMatch(line -> line.matches("Uid:\\s+\\d+\\s+0\\s.*"));
        if (!root
                || !host.text("proc/self/uid_map")
                        .orElse("0 0 4294967295")
                        .matches("0\\s+0\\s+4294967295")) {
            return Optional.of("the daemon must run as root, and not in a container");
        }
        // Checks that the kernel supports btrfs. `/dev/btrfs-control` suffices, since it exists
        // before the module is loaded.
        if (!host.exists("sys/fs/btrfs") && !host.exists("dev/btrfs-control")) {
            return Optional.of("the kernel lacks btrfs; try modprobe btrfs");
        }
        return StorageTool.obstacle(BtrfsMount.MKFS, BtrfsMount.BTRFS);
    }

    @Override
    public Set<PoolFeature> features() {
        return BtrfsVolumes.FEATURES;
    }

    @Override
    public Options keys() {
        return KEYS;
    }

    @Override
    public Map<String, String> create(String pool, Map<String, String> config) {
        return BtrfsSource.wanted(stateDir, pool, config).create();
    }

    @Override
    public Map<String, String> recover(String pool, Map<String, String> config) {
        var own = BlockDeviceSource.identify(PoolFolder.inStateDir(stateDir, pool), config);
        var source = BtrfsSource.stored(stateDir, pool, own);
        source.folder().createParent();
        source.activate();
        BtrfsSource.orUndo(source.folder()::requireRecoverable, source::deactivate);
        return own;
    }

    @Override
    public void activate(String pool, Map<String, String> config) {
        BtrfsSource.stored(stateDir, pool, config).activate();
    }

    @Override
    public void deactivate(String pool, Map<String, String> config) {
        BtrfsSource.stored(stateDir, pool, config).deactivate();
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        BtrfsSource.stored(stateDir, pool, config).delete();
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        return BtrfsSource.stored(stateDir, pool, config).folder().usage();
    }

    @Override
    public VolumeDriver volumes(String pool, Map<String, String> config) {
        return new BtrfsVolumes(BtrfsSource.stored(stateDir, pool, config).folder().path());
    }
}
