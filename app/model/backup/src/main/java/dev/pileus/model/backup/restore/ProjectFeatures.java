package dev.pileus.model.backup.restore;

/// The keys that give a project definitions of its own, instead of those of the default project.
final class ProjectFeatures {
    static final String PROFILES = "features.profiles";
    static final String NETWORKS = "features.networks";
    static final String BUCKETS = "features.storage.buckets";
    static final String VOLUMES = "features.storage.volumes";

    private ProjectFeatures() {}
}
