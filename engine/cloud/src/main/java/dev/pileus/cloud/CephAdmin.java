package dev.pileus.cloud;

import java.util.List;

/// Administers a Ceph cluster through any server that has its admin keyring. If the monitors do not
/// answer, a query fails within half a minute, and a change of pools or members within two minutes.
public interface CephAdmin {
    /// The OSD pool of the storage pool `remote`.
    String RBD_POOL = "pileus_remote";

    /// The name of the CephFS file system behind the storage pool `remote-fs`.
    String FILE_SYSTEM = "pileus_cephfs";

    /// The maximum number of copies of each Ceph object, and the number of members that run a
    /// monitor.
    int REDUNDANCY = 3;

    @RemoteName("CephAdmin.access()")
    CephSetup.CephAccess access();

    @RemoteName("CephAdmin.status()")
    CephStatus status();

    /// Creates the OSD pool, and the CephFS file system if asked, and waits until they accept
    /// writes. Sets the replica count to the number of members with OSDs, up to [#REDUNDANCY], with
    /// each copy on a different member. Never lowers the count.
    @RemoteName("CephAdmin.ensurePools(boolean)")
    void ensurePools(boolean cephfs);

    /// Returns the reasons why the Ceph daemons of the given members cannot all be stopped at once;
    /// empty only if Ceph has confirmed that they can.
    @RemoteName("CephAdmin.obstaclesToStop(List)")
    List<Notice> obstaclesToStop(List<String> members);

    /// Sets or clears `noout` for a member's OSDs, which keeps Ceph from copying their data
    /// elsewhere while they are down.
    @RemoteName("CephAdmin.setNoout(String,boolean)")
    void setNoout(String member, boolean noout);

    /// Returns the warnings and errors about removing a member from Ceph permanently. An error
    /// forbids the removal: too few members would be left for the copies, too little space, or data
    /// would be lost.
    @RemoteName("CephAdmin.checkRemoval(String)")
    List<Notice> checkRemoval(String member);

    /// Begins or goes on moving the data off a member's OSDs. Refuses on an error of
    /// [#checkRemoval].
    ///
    /// @return the placement groups that are left; 0 only if Ceph calls the OSDs safe to destroy
    @RemoteName("CephAdmin.drain(String)")
    int drain(String member);

    /// Cancels a drain: marks the member's OSDs in again, with their earlier weights.
    @RemoteName("CephAdmin.cancelDrain(String)")
    void cancelDrain(String member);

    /// Stops using a member's daemons, and deletes them from Ceph's maps, with their keys. Refuses
    /// unless its OSDs are safe to destroy and the other monitors keep a quorum. Works for a dead
    /// member, too.
    @RemoteName("CephAdmin.purge(String)")
    void purge(String member);
}
