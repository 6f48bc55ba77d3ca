package dev.pileus.domain.recovery;

import java.util.List;

/// What a scan of pools has found.
///
/// @param missing the projects, profiles and networks that must be created before an import
/// @param skipped the locations of the data that an import leaves alone, each with the reason
public record RecoveryFindings(List<Entry> volumes, List<String> missing, List<String> skipped) {
    /// An instance or custom volume that can be imported.
    ///
    /// @param type `container` or `volume`
    public record Entry(String pool, String project, String type, String name, int snapshots) {}
}
