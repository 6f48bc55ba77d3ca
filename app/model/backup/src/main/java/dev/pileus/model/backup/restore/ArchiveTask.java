package dev.pileus.model.backup.restore;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlacementKeys;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Verifies one archive of a backup and imports it, or completes the import of an interrupted run.
///
/// @param volumes those that this restore must have imported before
/// @param postconditions empty for an instance that a later step starts
/// @param groups those that earlier steps create if they are missing
record ArchiveTask(
        StoredBackup backup,
        BackupItem item,
        ArchiveImport upload,
        List<ApiObject> volumes,
        List<NeededProfile> profiles,
        RestoreJournal journal,
        List<Postcondition> postconditions,
        List<ClusterGroup> groups)
        implements Task, Expecting {
    /// The progress (0 to 1) at which the checksum is known.
    private static final double VERIFIED = 0.15;

    @Override
    public void run(StepContext context) {
        var server = context.server();
        volumes.forEach(volume ->
                requireRestored(
                        journal.find(volume, server),
                        Phrase.of("restore.item.needs", volume.title())));
        profiles.forEach(profile -> profile.require(server));
        var object = ApiObject.of(item.kind(), upload.target());
        if (upload instanceof ArchiveImport.OfInstance instance
                && journal.find(object, server)
                        .filter(one -> one.archive().equals(item.sha256()))
                        .isPresent()) {
            instance.finish(context);
        } else {
            BackupVerifier.verify(
                            backup,
                            item,
                            ArchiveTransfer.progress(item.bytes(), 0, VERIFIED, context))
                    .ifPresent(damage -> {
                        backup.mark(true);
                        throw new FailedException(
                                new Phrase.Joined(
                                        " ", List.of(damage, Phrase.of("restore.item.damaged"))));
                    });
            upload.requireFreeName(server);
            journal.begin(object, item.sha256(), expectedUuid());
            upload.create(context.part(VERIFIED, 1));
        }
        journal.end(object, item.sha256(), server);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {

        return upload instanceof ArchiveImport.OfInstance instance
                ? PlacementKeys.effects(instance.source(), upload.target().key(), groups, image)
                : List.of();
    }

    private String expectedUuid() {
        return upload instanceof ArchiveImport.OfInstance instance
                ? instance.rewrite()
                        .config(instance.source().config())
                        .getOrDefault(Twins.UUID_KEY, "")
                : "";
    }

    private static void requireRestored(Optional<RestoreJournal.Entry> entry, Phrase otherwise) {
        if (entry.filter(RestoreJournal.Entry::done).isEmpty()) {
            throw new FailedException(otherwise);
        }
    }

    /// Leaves out the backup, which lists every archive: steps are keys of maps.
    @Override
    public int hashCode() {
        return upload.target().hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ArchiveTask task
                && upload.equals(task.upload)
                && volumes.equals(task.volumes);
    }

    /// A profile that an earlier step must have restored with its devices.
    record NeededProfile(ApiObject profile, Set<String> devices) {
        void require(ServerApi server) {
            if (profile.find(server)
                    .filter(found -> found.path("devices").propertyNames().containsAll(devices))
                    .isEmpty()) {
                throw new FailedException(Phrase.of("restore.item.needs", profile.title()));
            }
        }
    }

    /// Starts an instance, provided that it is the restored one.
    record Start(ImportTarget target, RestoreJournal journal) implements Task, Expecting {
        @Override
        public List<Postcondition> postconditions() {
            return List.of(target.expecting(true));
        }

        @Override
        public void run(StepContext context) {
            var server = context.server();
            requireRestored(
                    journal.find(ApiObject.of(BackupItem.Kind.INSTANCE, target), server),
                    Phrase.of("restore.item.notStarted"));
            if (target.findInstance(server).filter(Instance::isUp).isEmpty()) {
                context.finish(
                        server.instances()
                                .change(
                                        target.project(),
                                        target.name(),
                                        new InstanceState.InstanceStateChange(
                                                "start", 0, false, false)),
                        Duration.ofHours(1));
            }
        }
    }
}
