package dev.pileus.model.cluster;

/// A part of the cluster image that could not be read.
public record UnreadPart(Part part, Trouble trouble) {
    /// Returns the error message of the server or the system.
    public String reason() {
        return trouble.words();
    }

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
