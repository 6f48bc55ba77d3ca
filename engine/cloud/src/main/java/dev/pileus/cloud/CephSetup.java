package dev.pileus.cloud;

import java.util.List;

/// Ceph's files and daemons on one server. A daemon is named after its member, runs as a systemd
/// unit, and is up when the call returns.
public interface CephSetup {
    /// Creates a Ceph cluster with authentication and this server's monitor, and configures the
    /// server as its client.
    ///
    /// @param fsid the new cluster's id
    /// @param address this server's, in the public network
    @RemoteName("CephSetup.bootstrap(String,String,String,Ceph)")
    CephAccess bootstrap(String fsid, String member, String address, CloudSpec.Ceph settings);

    /// Writes the configuration and keyrings of a cluster. Refuses to replace those of another.
    @RemoteName("CephSetup.configure(CephAccess)")
    void configure(CephAccess access);

    /// Adds a monitor, a manager and a metadata server.
    ///
    /// @param address this server's, in the public network
    @RemoteName("CephSetup.addControlDaemons(String,String)")
    void addControlDaemons(String member, String address);

    /// Creates and starts an OSD on a disk or loop file of this server.
    ///
    /// @param device the path that [HostSetup#claimDisk] has returned; empty for a loop file
    @RemoteName("CephSetup.addOsd(String,DiskChoice,String)")
    void addOsd(String member, DiskChoice disk, String device);

    /// Starts `cloud serve` as a systemd unit.
    @RemoteName("CephSetup.startService(String)")
    ServiceAddress startService(String address);

    /// Stops and disables the server's Ceph daemons, and deletes their files and the keyrings.
    /// Refuses while Ceph still needs one of them. `cloud serve` ends after it has answered.
    @RemoteName("CephSetup.remove(String)")
    void remove(String member);

    /// The ID, monitor addresses, networks and admin key that a server needs to take part in a Ceph
    /// cluster.
    ///
    /// @param monitors as in `mon_host`
    /// @param adminKey the secret of `client.admin`; never log it
    record CephAccess(
            String fsid,
            List<String> monitors,
            String publicNetwork,
            String internalNetwork,
            String adminKey) {
        public CephAccess {
            monitors = List.copyOf(monitors);
        }

        /// Returns whether a Ceph key has the type `aes256k`. A key begins with its type as two
        /// bytes in little-endian order, here 2.
        public static boolean isAes256k(String base64) {
            return base64.strip().matches("Ag[A-D].*");
        }

        @Override
        public String toString() {
            return "CephAccess[" + fsid + "]";
        }
    }
}
