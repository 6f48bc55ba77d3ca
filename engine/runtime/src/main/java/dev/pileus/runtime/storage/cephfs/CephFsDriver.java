package dev.pileus.runtime.storage.cephfs;

import static dev.pileus.runtime.storage.ceph.CephClient.CEPH;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.ceph.CephClient;
import dev.pileus.runtime.storage.ceph.CephHost;
import dev.pileus.runtime.storage.ceph.SharedKeys;
import dev.pileus.runtime.storage.ceph.StateFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The storage driver `cephfs`: custom volumes in a directory of a Ceph file system, which each
/// member mounts at `storage-pools/POOL` when it first needs a volume.
public final class CephFsDriver implements PoolDriver {
    private final Path stateDir;
    private final CephHost host;

    /// Creates the cephfs driver of this member.
    ///
    /// @param stateDir the member's state directory
    public CephFsDriver(Path stateDir, CephHost host) {
        this.stateDir = stateDir.toAbsolutePath().normalize();
        this.host = host;
    }

    @Override
    public String name() {
        return "cephfs";
    }

    @Override
    public Optional<String> obstacle() {
        return StorageTool.obstacle(CEPH, RemoteFiles.GETFATTR, RemoteFiles.SETFATTR)
                .or(() ->
                        CephHost.hasModule("ceph")
                                ? Optional.empty()
                                : StorageTool.obstacle(CephFsMount.FUSE)
                                        .map(why -> "the kernel has no module ceph, and " + why));
    }

    @Override
    public Set<PoolFeature> features() {
        return CephFsVolumes.FEATURES;
    }

    @Override
    public Options keys() {
        return CephFsKeys.OPTIONS;
    }

    @Override
    public Map<String, String> complete(String pool, Map<String, String> config) {
        var keys = SharedKeys.complete(name(), CephFsKeys.PATH, config);
        if (!keys.containsKey(CephFsKeys.PATH)) {
            throw new ApiException(400, "Missing required source name/path");
        }
        return keys;
    }

    @Override
    public Map<String, String> create(String pool, Map<String, String> config) {
        var own = SharedKeys.ofMember(CephFsKeys.PATH, config);
        if (new CephFsKeys(config).usesFscache() && !CephHost.hasModule("ceph")) {
            throw new ApiException(400, "cephfs.fscache needs the kernel's module ceph");
        }
        directory(config).claim();
        return own;
    }

    @Override
    public Map<String, String> join(String pool, Map<String, String> config) {
        var own = SharedKeys.ofMember(CephFsKeys.PATH, config);
        directory(config).requireClaimed();
        return own;
    }

    @Override
    public void deactivate(String pool, Map<String, String> config) {
        mount(pool, config).disconnect();
    }

    @Override
    public void leave(String pool, Map<String, String> config) {
        deactivate(pool, config);
        StateFiles.delete(point(pool));
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        leave(pool, config);
        directory(config).release();
        mount(pool, config).clients().clear();
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        mount(pool, config).connect();
        var figures =
                Stream.of(
                                new RemoteFiles(host)
                                        .run(
                                                "stat",
                                                "--file-system",
                                                "--format=%S %b %f",
                                                point(pool))
                                        .strip()
                                        .split(" ", -1))
                        .map(Long::valueOf)
                        .toList();
        var total = figures.get(0) * figures.get(1);
        return new PoolUsage(
                new Usage(total - figures.get(0) * figures.get(2), total), new Usage(0, 0));
    }

    @Override
    public VolumeDriver volumes(String pool, Map<String, String> config) {
        return new CephFsVolumes(mount(pool, config), new RemoteFiles(host));
    }

    private PoolMount mount(String pool, Map<String, String> config) {
        var client = CephClient.of(host, name(), config);
        var keys = new CephFsKeys(config);
        return new PoolMount(
                new CephFsMount(client, keys, keys.directory(), point(pool)),
                new MemberClients(client, keys));
    }

    private PoolDirectory directory(Map<String, String> config) {
        var client = CephClient.of(host, name(), config);
        var keys = new CephFsKeys(config);
        var point = stateDir.resolve("cephfs-setup").resolve("root");
        return new PoolDirectory(client, keys, new CephFsMount(client, keys, "", point));
    }

    private Path point(String pool) {
        return stateDir.resolve("storage-pools").resolve(pool);
    }
}
