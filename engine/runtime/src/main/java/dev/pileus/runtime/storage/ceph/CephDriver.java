package dev.pileus.runtime.storage.ceph;

import static dev.pileus.runtime.storage.ceph.CephClient.CEPH;
import static dev.pileus.runtime.storage.ceph.CephClient.RADOS;
import static dev.pileus.runtime.storage.ceph.CephClient.RBD;

import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.runtime.storage.BlockFileSystem;
import dev.pileus.runtime.storage.StorageTool;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The storage driver `ceph`: root disks and volumes as RBD images in one OSD pool that all members
/// share. A member keeps only mount points and records of its mappings, in `storage-pools/POOL`.
public final class CephDriver implements PoolDriver {
    private final Path pools;
    private final CephHost host;
    private final Map<String, RecentUsage> usages = new ConcurrentHashMap<>();

    /// Creates the ceph driver of this member.
    ///
    /// @param stateDir the member's state directory
    public CephDriver(Path stateDir, CephHost host) {
        this.pools = stateDir.toAbsolutePath().normalize().resolve("storage-pools");
        this.host = host;
    }

    @Override
    public String name() {
        return "ceph";
    }

    @Override
    public Optional<String> obstacle() {
        return StorageTool.obstacle(CEPH, RBD, RADOS, BlockFileSystem.MKFS_EXT4)
                .or(() ->
                        CephHost.hasModule("rbd")
                                ? Optional.empty()
                                : StorageTool.obstacle(FuseMapper.DAEMON)
                                        .map(why -> "the kernel has no module rbd, and " + why));
    }

    @Override
    public Set<PoolFeature> features() {
        return CephVolumes.FEATURES;
    }

    @Override
    public Options keys() {
        return CephKeys.OPTIONS;
    }

    @Override
    public Map<String, String> complete(String pool, Map<String, String> config) {
        return CephKeys.complete(pool, config);
    }

    @Override
    public Map<String, String> create(String pool, Map<String, String> config) {
        var own = SharedKeys.ofMember(CephKeys.OSD_POOL, config);
        osdPool(config).claim();
        return own;
    }

    @Override
    public Map<String, String> join(String pool, Map<String, String> config) {
        var own = SharedKeys.ofMember(CephKeys.OSD_POOL, config);
        osdPool(config).requireClaimed();
        return own;
    }

    @Override
    public void activate(String pool, Map<String, String> config) {
        StateFiles.createPassable(pools.resolve(pool));
    }

    @Override
    public void deactivate(String pool, Map<String, String> config) {
        cephVolumes(pool, config).unmountAll();
    }

    @Override
    public void leave(String pool, Map<String, String> config) {
        usages.remove(pool);
        deactivate(pool, config);
        StateFiles.deleteTree(pools.resolve(pool));
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        leave(pool, config);
        osdPool(config).release();
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        return usages.computeIfAbsent(pool, _ -> new RecentUsage(host.clock()))
                .get(osdPool(config)::usage);
    }

    @Override
    public VolumeDriver volumes(String pool, Map<String, String> config) {
        return cephVolumes(pool, config);
    }

    private CephVolumes cephVolumes(String pool, Map<String, String> config) {
        return new CephVolumes(new CephKeys(config), images(config), pools.resolve(pool));
    }

    private OsdPool osdPool(Map<String, String> config) {
        return new OsdPool(new CephKeys(config), images(config));
    }

    private RbdImages images(Map<String, String> config) {
        var keys = new CephKeys(config);
        return new RbdImages(
                CephClient.of(host, name(), config), keys.osdPool(), keys.imageOptions());
    }
}
