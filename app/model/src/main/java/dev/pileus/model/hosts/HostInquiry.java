package dev.pileus.model.hosts;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.hosts.services.HostAnswers;
import dev.pileus.model.hosts.services.HostStatements;
import java.util.Collection;
import java.util.Optional;

/// Asks the services on a cluster's hosts outside of a run, with the saved [HostSettings]. All
/// methods block.
public interface HostInquiry {
    /// Returns the saved settings; empty if there are none, or they cannot be used.
    Optional<HostSettings> saved();

    /// Returns the saved settings, or else the host access of the last run, or else none.
    HostSettings settings();

    /// Returns the saved settings, or else those of the last run if it has reached the hosts.
    default Optional<HostSettings> known() {
        return saved().or(() -> Optional.of(settings()).filter(HostSettings::reachesHosts));
    }

    /// Saves the settings, or throws `RollingRunner.RefusedException`.
    void save(HostSettings settings);

    HostStatements statements();

    /// Asks about each of the members alone.
    HostAnswers ask(ClusterImage image, Collection<String> members);

    /// Returns the image with the statements, and with new answers about the members.
    default ClusterImage inform(ClusterImage image, Collection<String> members) {
        var stated = Observations.add(image, statements());
        return Observations.add(stated, ask(stated, members));
    }
}
