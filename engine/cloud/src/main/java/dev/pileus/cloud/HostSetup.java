package dev.pileus.cloud;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The operating system of a server: its inventory, its disks and the record of its set-up.
public interface HostSetup {
    /// Describes the server. Changes nothing, and reports a missing daemon instead of failing.
    @RemoteName("HostSetup.inspect()")
    HostReport inspect();

    /// Returns the time on the server's clock.
    @RemoteName("HostSetup.clock()")
    Instant clock();

    /// Accepts and closes connections on the ports for a minute, or until [#stopListening], so that
    /// other servers can probe them.
    ///
    /// @return the ports that another program holds
    @RemoteName("HostSetup.listen(List)")
    List<Integer> listen(List<Integer> ports);

    @RemoteName("HostSetup.stopListening()")
    void stopListening();

    /// Tests whether this server can connect to the given ports of other servers. Tries all
    /// addresses and ports at once, for a few seconds.
    ///
    /// @return by address, the ports that did not accept; addresses without any are left out
    @RemoteName("HostSetup.probe(List,List)")
    Map<String, List<Integer>> probe(List<String> addresses, List<Integer> ports);

    /// Records on the server's disk that it takes part in a set-up, so that a later run can
    /// continue it. Replaces the settings of an earlier run with the same id, and keeps the disks
    /// that it has claimed.
    @RemoteName("HostSetup.begin(CloudSpec)")
    void begin(CloudSpec spec);

    /// Erases a disk for a set-up, once: a disk that this set-up has claimed is left as it is.
    /// Refuses a disk that is in use, that differs from the one chosen, or that holds data without
    /// [DiskChoice#wipe].
    ///
    /// @return a path of the disk that is the same after a reboot, where the system has one
    @RemoteName("HostSetup.claimDisk(String,DiskChoice)")
    String claimDisk(String setupId, DiskChoice disk);

    /// Records that the set-up is complete, which also ends `cloud join`.
    @RemoteName("HostSetup.finish(String)")
    void finish(String setupId);
}
