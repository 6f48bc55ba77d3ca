package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.store.BackupAttachment;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Surrounds one kind of steps with what the planner gives it for a restore of everything.
final class StepFixture {
    static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final RestoreJournal JOURNAL = new RestoreJournal(Path.of("unused"));

    final SampleBackup backup = new SampleBackup();
    final RestoreDraft draft = new RestoreDraft();

    StoredBackup stored(List<BackupAttachment> files) {
        var plain = backup.manifest();
        var manifest =
                new BackupManifest(
                        plain.version(),
                        plain.startedAt(),
                        plain.finishedAt(),
                        plain.cluster(),
                        plain.scope(),
                        plain.items(),
                        plain.omissions(),
                        files);
        return new StoredBackup(
                "ID",
                new BackupFolder(Path.of("unused")),
                "ID",
                StoredBackup.State.COMPLETE,
                Optional.of(manifest),
                List.of());
    }

    RestoreScope scope() {
        return new RestoreScope(
                backup.manifest(), backup.definitions(), RestoreSelection.EVERYTHING);
    }

    TargetSurvey target(ClusterImage image) {
        return new TargetSurvey(
                image,
                backup.presentVolumes,
                Map.of(),
                KeyTranslation.NONE,
                List.of(),
                Set.of(),
                JOURNAL,
                Map.of());
    }

    BackupRestorePlan plan() {
        return draft.plan(
                stored(List.of()),
                Phrase.verbatim("new"),
                RestoreSelection.EVERYTHING,
                JOURNAL,
                new BackupRestorePlan.Findings(List.of("ID"), List.of(), true));
    }

    /// Returns the subject and the details of each step.
    static List<String> rows(BackupRestorePlan plan) {
        return plan.steps().stream()
                .map(step -> (step.subject() + " " + ENGLISH.text(step.effect())).strip())
                .toList();
    }

    static String remarks(BackupRestorePlan plan) {
        return plan.cautions().stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
