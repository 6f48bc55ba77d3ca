package dev.pileus.domain.backups;

import dev.pileus.domain.Urls;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.volumes.StoredVolume;

/// The instance or custom volume that backups are made of.
///
/// @param id its row ID
/// @param url its API URL, which may have a query
public record BackupOwner(ArchiveKind kind, long id, String project, String url) {
    public static BackupOwner of(StoredInstance instance) {
        return new BackupOwner(
                ArchiveKind.INSTANCE, instance.id(), instance.project(), instance.url());
    }

    public static BackupOwner of(StoredVolume volume, String url) {
        return new BackupOwner(ArchiveKind.VOLUME, volume.id(), volume.project(), url);
    }

    /// Returns the API URL of the named backup of this instance or volume.
    public String url(String backup) {
        var query = url.contains("?") ? url.indexOf('?') : url.length();
        return url.substring(0, query) + "/backups/" + Urls.encode(backup) + url.substring(query);
    }

    /// Returns the lifecycle event for a backup of this instance or volume.
    ///
    /// @param verb such as `created`
    LifecycleEvent event(String verb, String backup) {
        var noun = kind == ArchiveKind.INSTANCE ? "instance" : "storage-volume";
        return LifecycleEvent.of(noun + "-backup-" + verb, url(backup)).in(project);
    }

    /// Returns a background task for a backup operation, with the description and resources that
    /// Incus gives it.
    BackgroundTask task(Work work, BackgroundTask.TaskBody body) {
        return kind == ArchiveKind.INSTANCE
                ? BackgroundTask.of(work.ofInstance, body).in(project).about("instances", url)
                : BackgroundTask.of(work.ofVolume, body).in(project).about("storage_volumes", url);
    }

    /// The background operations that create, rename or delete a backup, each with its description
    /// for an instance and for a custom volume.
    enum Work {
        CREATE("Backing up instance", "Creating custom volume backup"),
        RENAME("Renaming instance backup", "Renaming custom volume backup"),
        DELETE("Removing instance backup", "Deleting custom volume backup");

        private final String ofInstance;
        private final String ofVolume;

        Work(String ofInstance, String ofVolume) {
            this.ofInstance = ofInstance;
            this.ofVolume = ofVolume;
        }
    }
}
