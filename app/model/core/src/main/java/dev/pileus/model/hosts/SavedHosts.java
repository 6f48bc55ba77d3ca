package dev.pileus.model.hosts;

import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.text.RefusedException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// Keeps the [HostSettings] of a connection's cluster, in the folder `hosts` of the console's
/// configuration directory. All methods may block on files.
public final class SavedHosts {
    private final ClusterConnection connection;
    private final Path directory;
    private final ClusterIdentity cluster;

    /// Opens the settings; may ask the server for the cluster's identity.
    public SavedHosts(ClusterConnection connection, Path directory) {
        this(connection, directory, connection.cluster());
    }

    /// Opens the settings of a cluster that may not answer.
    public static SavedHosts duringOutage(ClusterConnection connection, Path directory) {
        return new SavedHosts(connection, directory, connection.presumedCluster());
    }

    private SavedHosts(ClusterConnection connection, Path directory, ClusterIdentity cluster) {
        this.connection = connection;
        this.directory = directory.toAbsolutePath().normalize();
        this.cluster = cluster;
    }

    public ClusterConnection connection() {
        return connection;
    }

    public HostSettingsFile file() {
        var saved = connection.connection();
        var addresses =
                saved.endpoints().stream()
                        .filter(Endpoint.Https.class::isInstance)
                        .map(Endpoint::toString)
                        .toList();
        return new HostSettingsFile(fileIn("hosts"), saved.name(), addresses);
    }

    private Path fileIn(String folder) {
        return cluster.locate(name -> directory.resolve(folder, name + ".json"));
    }

    /// Returns the saved settings; empty if there are none, or they cannot be used.
    public Optional<HostSettings> saved() {
        try {
            return file().read();
        } catch (RefusedException reportedByStatements) {
            return Optional.empty();
        }
    }

    /// Returns the saved settings, or else the host access of the last run, or else none.
    public HostSettings settings() {
        return saved().orElseGet(this::proposed);
    }

    /// Returns the saved settings, or else those of the last run if it has reached the hosts.
    public Optional<HostSettings> known() {
        return saved().or(() -> Optional.of(proposed()).filter(HostSettings::reachesHosts));
    }

    /// Returns the values with which a form begins: ssh, unless the user has chosen before.
    public HostSettings offered() {
        var usual = proposed();
        var ssh = HostAccess.ssh(HostAccess.USUAL_DESTINATION);
        return known().orElse(
                        new HostSettings(ssh, usual.stateDirectory(), Set.of(), usual.gate()));
    }

    /// Keeps the gate command of a cluster that the connection led to before, so that saving again
    /// does not drop it.
    private HostSettings proposed() {
        var last = RunAccess.read(fileIn(RunAccess.FOLDER));
        var usual = HostCommands.usual(connection.server().product());
        return new HostSettings(
                last.map(RunAccess::access).orElse(HostAccess.BY_HAND),
                last.map(RunAccess::stateDirectory).orElse(usual.stateDirectory()),
                Set.of(),
                file().earlierGateCommand());
    }

    /// Replaces the settings.
    ///
    /// @throws RefusedException if they reach no host, or the file cannot be read or written
    public void save(HostSettings settings) {
        file().write(settings);
    }

    /// Returns the service that runs commands with the present [#settings].
    public Hosts hosts() {
        return Hosts.of(connection.route(), settings());
    }
}
