package dev.pileus.testkit;

/// A cluster of real Incus 6.0 daemons, driven by the client of the same version.
public final class Incus6Cluster extends IncusCluster {
    private Incus6Cluster(ClusterOptions options) {
        super(Peer.INCUS_6, options);
    }

    /// Starts a cluster with these options.
    ///
    /// @throws IllegalStateException when Incus 6.0 cannot run here, saying why
    public static Incus6Cluster start(ClusterOptions options) {
        return formPeers(() -> new Incus6Cluster(options));
    }
}
