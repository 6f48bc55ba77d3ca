package dev.pileus.cloud;

import java.util.List;

/// A Ceph cluster, through any server that has its keyring. If the monitors do not answer, a
/// question fails within half a minute, and a change of pools or members within two.
public interface CephAdmin {
    /// The OSD pool of the storage pool `remote`.
    String RBD_POOL = "pileus_remote";

    /// The file system of the storage pool `remote-fs`.
    String FILE_SYSTEM = "pileus_cephfs";

    /// The most copies of each object, and the number of members with a monitor.
    int REDUNDANCY = 3;

    CephSetup.CephAccess access();

    CephStatus status();

    /// Creates the OSD pool, and the file system if asked, and waits until they accept writes. Sets
    /// the number of copies to that of the members with OSDs, up to [#REDUNDANCY], each on another
    /// member. Never lowers it.
    void ensurePools(boolean cephfs);

    /// Returns why all Ceph daemons of these members cannot stop together now; empty only if Ceph
    /// has confirmed that they can.
    List<Notice> obstaclesToStop(List<String> members);

    /// Sets or clears `noout` for a member's OSDs, which keeps Ceph from copying their data
    /// elsewhere while they are down.
    void setNoout(String member, boolean noout);

    /// Returns what speaks against taking a member out of Ceph for good. An error forbids it: too
    /// few members would be left for the copies, too little space, or data would be lost.
    List<Notice> checkRemoval(String member);

    /// Begins or goes on moving the data off a member's OSDs. Refuses on an error of
    /// [#checkRemoval].
    ///
    /// @return the placement groups that are left; 0 only if Ceph calls the OSDs safe to destroy
    int drain(String member);

    /// Takes a member's OSDs back in, after a drain that is not to be finished.
    void cancelDrain(String member);

    /// Stops using a member's daemons, and deletes them from Ceph's maps, with their keys. Refuses
    /// unless its OSDs are safe to destroy and the other monitors keep a quorum. Works for a dead
    /// member, too.
    void purge(String member);
}
