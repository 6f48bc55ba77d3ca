package dev.pileus.testkit;

/// A cluster of real Incus daemons: version 7.0, unless it is an [Incus6Cluster].
public sealed class IncusCluster extends RealCluster permits Incus6Cluster {
    IncusCluster(ClusterOptions options) {
        this(Peer.INCUS, options);
    }

    IncusCluster(Peer peer, ClusterOptions options) {
        super(peer, options);
    }

    /// Starts three members `m1` to `m3`.
    public static IncusCluster start() {
        return start(ClusterOptions.size(3));
    }

    /// Starts a cluster with these options.
    ///
    /// @throws IllegalStateException when Incus cannot run here, saying why
    public static IncusCluster start(ClusterOptions options) {
        return formPeers(() -> new IncusCluster(options));
    }

    /// Starts a cluster of Incus 7.0 where that is installed, else one of Incus 6.0.
    ///
    /// @throws IllegalStateException when neither can run here, saying why
    public static IncusCluster startNewest(ClusterOptions options) {
        boolean only6 = Peer.INCUS.missing().isPresent() && Peer.INCUS_6.missing().isEmpty();
        return only6 ? Incus6Cluster.start(options) : start(options);
    }

    /// Runs `incus` against the first member that is up.
    ///
    /// @return what it printed
    /// @throws CommandFailedException when it fails, with its standard error
    public String incus(String... arguments) {
        return client(arguments);
    }

    @Override
    public String issueTrustToken(String clientName) {
        return lastLine(client("config", "trust", "add", clientName));
    }
}
