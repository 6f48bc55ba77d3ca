package dev.pileus.runtime.storage.cephfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.PathLocks;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// This member's mount of a pool, which is used only after its client has been recorded for
/// fencing. Thread-safe.
record PoolMount(CephFsMount mount, MemberClients clients) {
    /// The mount points whose current CephFS client this process has recorded for fencing.
    private static final Set<Path> REGISTERED = ConcurrentHashMap.newKeySet();

    /// Mounts the pool unless it is mounted, and replaces a client that has died or was fenced.
    ///
    /// @throws ApiException 503 if Ceph does not answer
    void connect() {
        // Checks the mount outside the lock first, so that callers do not queue up while Ceph is
        // unreachable.
        if (isConnected() && mount.isAlive()) {
            return;
        }
        PathLocks.run(
                mount.point(),
                () -> {
                    if (!mount.isMounted() || !mount.isAlive()) {
                        REGISTERED.remove(mount.point());
                        mount.abort();
                        mount.mount();
                    }
                    if (!REGISTERED.contains(mount.point())) {
                        clients.register(mount.clientId());
                        REGISTERED.add(mount.point());
                    }
                });
    }

    /// Aborts the client if Ceph has blocklisted it. The client itself is not asked, since it may
    /// never answer.
    void abortIfFenced() {
        PathLocks.run(
                mount.point(),
                () -> {
                    if (mount.isMounted() && clients.isOwnFenced()) {
                        REGISTERED.remove(mount.point());
                        mount.abort();
                    }
                });
    }

    /// Fails with 500 if the CephFS client has died or was fenced. Called after files were reported
    /// missing, since a blocklisted client reports that for every file.
    void confirmAbsences() {
        if (!mount.isAlive() || !mount.isMounted()) {
            throw new ApiException(
                    500, "This member has lost its connection to the CephFS; try again");
        }
    }

    boolean isConnected() {
        return REGISTERED.contains(mount.point()) && mount.isMounted();
    }

    /// Unmounts the pool. The client's address stays recorded for fencing, since containers may
    /// still use the mount.
    void disconnect() {
        PathLocks.run(
                mount.point(),
                () -> {
                    REGISTERED.remove(mount.point());
                    mount.unmount();
                });
    }
}
