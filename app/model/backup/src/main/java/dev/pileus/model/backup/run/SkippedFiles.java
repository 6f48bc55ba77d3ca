package dev.pileus.model.backup.run;

import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.run.ScopeContents.Attachment;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.cluster.Reads;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Looks for the files that LXD leaves out of the export of a custom volume without a word: all at
/// its top whose names begin with `backup.yaml`. Only a running instance can list a volume.
record SkippedFiles(ServerApi api, SurveyReads reads) {
    private static final Pattern SKIPPED = Pattern.compile("(?s)backup\\.yaml.*");

    /// Records each volume that has such files, or that cannot be listed; blocks.
    void omit(List<BackupCandidate> candidates, ScopeContents inventory) {
        var attachments = inventory.attachments();
        for (var one : candidates) {
            var volume = one.volume();
            if (volume != null && volume.contentType().equals(StorageVolume.FILESYSTEM)) {
                attachments.getOrDefault(one.label(), List.of()).stream()
                        .flatMap(attachment -> skipped(attachment).stream())
                        .findFirst()
                        .ifPresentOrElse(
                                names ->
                                        names.forEach(name ->
                                                reads.omit(Reason.SKIPPED, one.label(), name)),
                                () -> reads.omit(Reason.UNLISTED, one.label(), ""));
            }
        }
    }

    private Optional<List<String>> skipped(Attachment attachment) {
        var user = attachment.user();
        return Optional.of(attachment.path())
                .filter(path -> user.isRunning() && !path.isEmpty())
                .flatMap(path ->
                        Reads.attempt(
                                () -> api.backups().fileNames(user.project(), user.name(), path)))
                .map(names -> names.stream().filter(SKIPPED.asMatchPredicate()).sorted().toList());
    }
}
