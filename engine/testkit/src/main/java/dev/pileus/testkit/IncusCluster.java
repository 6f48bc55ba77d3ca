package dev.pileus.testkit;

/// A cluster of real Incus daemons: version 7.0, unless it is an [Incus6Cluster].
public sealed class IncusCluster extends RealCluster permits Incus6Cluster {
    IncusCluster(ClusterOptions options) {
        this(Peer.INCUS, options);
    }

    IncusCluster(Peer peer, ClusterOptions options) {
        super(peer, options);
    }

    /// Three members `m1` to `m3`.
    public static IncusCluster start() {
        return start(ClusterOptions.size(3));
    }

    /// Starts a cluster as wanted.
    ///
    /// @throws IllegalStateException when Incus cannot run here, saying why
    public static IncusCluster start(ClusterOptions options) {
        return formPeers(() -> new IncusCluster(options));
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
