package dev.pileus.model.cluster;

/// A part of the cluster image that could not be read.
///
/// @param reason the error message of the server or the system
public record UnreadPart(Part part, String reason) {
    /// The parts of the cluster image. Each is read independently, so that one failure does not
    /// affect the others.
    public enum Part {
        SERVER,
        MEMBERS,
        GROUPS,
        INSTANCES,
        OPERATIONS,
        WARNINGS,
        CERTIFICATES,
        POOLS,
        NETWORKS,
        IMAGES,
        PROFILES,
        PROJECTS
    }
}
