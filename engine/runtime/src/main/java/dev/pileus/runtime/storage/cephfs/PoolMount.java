package dev.pileus.runtime.storage.cephfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.PathLocks;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// This member's mount of a pool, which is used only after its client has been recorded for
/// fencing. Thread-safe.
record PoolMount(CephFsMount mount, MemberClients clients) {
    /// The mount points whose present client this process has recorded.
    private static final Set<Path> REGISTERED = ConcurrentHashMap.newKeySet();

    /// Mounts the pool unless it is mounted, and replaces a client that has died or was fenced.
    ///
    /// @throws ApiException 503 if Ceph does not answer
    void connect() {
        // outside of the lock, so that callers do not queue up while Ceph is away
        if (isConnected() && mount.isAlive()) {
            return;
        }
        PathLocks.run(
                mount.point(),
                () -> {
                    if (!mount.isMounted() || !mount.isAlive()) {
                        REGISTERED.remove(mount.point());
                        mount.unmount();
                        mount.mount();
                    }
                    if (!REGISTERED.contains(mount.point())) {
                        clients.register(mount.clientId());
                        REGISTERED.add(mount.point());
                    }
                });
    }

    /// Confirms that files which were just reported as missing are so; 500 if the client was
    /// fenced.
    void confirmAbsences() {
        if (!mount.isAlive()) {
            throw new ApiException(
                    500, "This member has lost its connection to the CephFS; try again");
        }
    }

    boolean isConnected() {
        return REGISTERED.contains(mount.point()) && mount.isMounted();
    }

    /// Unmounts the pool. The record stays, since containers may still hold the client.
    void disconnect() {
        PathLocks.run(
                mount.point(),
                () -> {
                    REGISTERED.remove(mount.point());
                    mount.unmount();
                });
    }
}
