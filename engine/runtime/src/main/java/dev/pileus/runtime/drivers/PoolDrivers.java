package dev.pileus.runtime.drivers;

import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.runtime.storage.btrfs.BtrfsDriver;
import dev.pileus.runtime.storage.ceph.CephDriver;
import dev.pileus.runtime.storage.ceph.CephHost;
import dev.pileus.runtime.storage.cephfs.CephFsDriver;
import dev.pileus.runtime.storage.dir.DirDriver;
import dev.pileus.runtime.storage.lvm.LvmDriver;
import dev.pileus.runtime.storage.zfs.ZfsDriver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The registry of storage drivers.
public final class PoolDrivers {
    private PoolDrivers() {}

    /// Returns all drivers, whether or not they work on this host.
    ///
    /// @param stateDir the member's state directory
    public static List<PoolDriver> all(Path stateDir) {
        var drivers = new ArrayList<PoolDriver>();
        drivers.add(new BtrfsDriver(stateDir));
        drivers.add(new DirDriver(stateDir));
        drivers.add(new LvmDriver(stateDir));
        drivers.add(new ZfsDriver(stateDir));
        drivers.add(new CephDriver(stateDir, CephHost.DEFAULT));
        drivers.add(new CephFsDriver(stateDir, CephHost.DEFAULT));
        return List.copyOf(drivers);
    }
}
