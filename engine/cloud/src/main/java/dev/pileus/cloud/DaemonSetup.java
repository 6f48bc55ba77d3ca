package dev.pileus.cloud;

import dev.pileus.api.MemberConfigKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Sets up clustering, pools and networks on a server's daemon (Incus, LXD or the Pileus engine).
/// Calls that concern the cluster must go to a server that is a member.
public interface DaemonSetup {
    /// Describes the daemon's cluster; empty if the daemon is standalone.
    @RemoteName("DaemonSetup.cluster()")
    Optional<ClusterFacts> cluster();

    /// Makes the daemon listen on the given address, and bootstraps a new cluster with it as the
    /// first member.
    @RemoteName("DaemonSetup.bootstrap(String,String)")
    void bootstrap(String name, String address);

    /// Issues a join token, and revokes earlier ones for that name.
    @RemoteName("DaemonSetup.invite(String)")
    Invitation invite(String name);

    /// Revokes the join tokens issued for the given member name.
    @RemoteName("DaemonSetup.revoke(String)")
    void revoke(String name);

    /// Joins the cluster that has issued the invitation.
    ///
    /// @param config the member's own keys of the cluster's pools and networks
    @RemoteName("DaemonSetup.join(Invitation,String,List)")
    void join(Invitation invitation, String address, List<MemberConfigKey> config);

    /// Removes the entry of a member whose join broke off, and which is therefore not online.
    /// Refuses one that is online or has instances.
    @RemoteName("DaemonSetup.forget(String)")
    void forget(String name);

    /// Sets a member's failure domain, unless that is empty, and adds keys to its configuration. An
    /// empty value removes the key.
    @RemoteName("DaemonSetup.configureMember(String,String,Map)")
    void configureMember(String name, String failureDomain, Map<String, String> config);

    /// Defines a storage pool on each member, and creates it.
    @RemoteName("DaemonSetup.createPool(Definition)")
    void createPool(Definition pool);

    /// Creates and deletes a custom volume on this member. The daemon must map an RBD image to
    /// format it, and mount a CephFS to create a directory.
    ///
    /// @param volume a name that only this set-up uses; a leftover of that name is deleted
    @RemoteName("DaemonSetup.testPool(String,String)")
    void testPool(String pool, String volume);

    /// Defines a network on each member, and creates it.
    @RemoteName("DaemonSetup.createNetwork(Definition)")
    void createNetwork(Definition network);

    /// Adds devices to the default profile, and keys to the server's configuration.
    @RemoteName("DaemonSetup.setDefaults(Map,Map)")
    void setDefaults(Map<String, Map<String, String>> devices, Map<String, String> config);

    /// Adds a client certificate to the trust store, with full access.
    ///
    /// @param certificate in PEM format
    @RemoteName("DaemonSetup.trust(String,String)")
    void trust(String name, String certificate);

    /// Returns a token with which one client gets full access.
    @RemoteName("DaemonSetup.trustToken(String)")
    String trustToken(String name);

    /// The join token, member address and certificate with which a server joins a cluster.
    ///
    /// @param token the encoded join token; never log it
    /// @param address `host:port` of the member that has issued it
    /// @param certificate the cluster's, in PEM format
    record Invitation(String name, String token, String address, String certificate) {
        @Override
        public String toString() {
            return "Invitation[" + name + "]";
        }
    }

    /// The definition of a storage pool or network to create, with its cluster-wide and
    /// member-specific config.
    ///
    /// @param type the pool's driver, or the network's type
    /// @param members the keys of each member, by its name
    record Definition(
            String name,
            String type,
            Map<String, String> config,
            Map<String, Map<String, String>> members) {
        public Definition {
            config = Map.copyOf(config);
            members = Map.copyOf(members);
        }
    }
}
