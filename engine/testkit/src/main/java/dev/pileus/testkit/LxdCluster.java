package dev.pileus.testkit;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A cluster of real LXD daemons.
public final class LxdCluster extends RealCluster {
    /// The value of `core.trust_password`, unless the cluster options set another one.
    public static final String TRUST_PASSWORD = "pileus-testkit";

    private static final Logger LOG = LoggerFactory.getLogger(LxdCluster.class);

    private LxdCluster(ClusterOptions options) {
        super(Peer.LXD, options);
    }

    /// Starts two members `m1` and `m2`.
    public static LxdCluster start() {
        return start(ClusterOptions.size(2));
    }

    /// Starts a cluster with these options.
    ///
    /// @throws IllegalStateException when LXD cannot run here, saying why
    public static LxdCluster start(ClusterOptions options) {
        LOG.info(LxdPrograms.CHOSEN.describe());
        return formPeers(() -> new LxdCluster(options));
    }

    /// Runs `lxc` against the first member that is up.
    ///
    /// @return what it printed
    /// @throws CommandFailedException when it fails, with its standard error
    public String lxc(String... arguments) {
        return client(arguments);
    }

    /// Returns the program `lxd`, which also holds the tools for the database.
    public Path daemonProgram() {
        return ProgramPaths.find(LxdPrograms.CHOSEN.program("lxd")).orElseThrow();
    }

    /// Returns whether the servers accept [#TRUST_PASSWORD]; LXD 6 has no such setting.
    public boolean hasTrustPassword() {
        return server().at("/environment/server_version").asString().startsWith("5.");
    }

    @Override
    Map<String, String> serverConfig(Map<String, String> wanted) {
        var config = new LinkedHashMap<String, String>(wanted);
        if (hasTrustPassword()) {
            config.putIfAbsent("core.trust_password", TRUST_PASSWORD);
        }
        return config;
    }

    @Override
    public String issueTrustToken(String clientName) {
        return lastLine(client("config", "trust", "add", "--name", clientName));
    }
}
