package dev.pileus.model.rolling.internal;

import dev.pileus.model.rolling.HostAccess;
import java.util.Objects;
import java.util.Set;

/// What this console has saved about the hosts of one cluster. It is never read from the cluster,
/// since the gate command runs as root.
///
/// @param stateDirectory the daemon's, by which a host is identified
/// @param elsewhere see [HostStatements]
public record HostSettings(
        HostAccess access, String stateDirectory, Set<String> elsewhere, String gate) {
    public HostSettings {
        Objects.requireNonNull(access.usual().way());
        stateDirectory = stateDirectory.strip();
        elsewhere = Set.copyOf(elsewhere);
        gate = gate.strip();
    }

    /// Returns whether commands reach any host.
    public boolean reachesHosts() {
        return !access.equals(HostAccess.BY_HAND);
    }
}
