package dev.pileus.model.backup.worth;

import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a list shows of a [StoredBackup]. Holds no items, so that many large backups fit in memory.
///
/// @param cluster empty without a manifest
/// @param certificate the cluster's fingerprint; empty without a manifest
/// @param scope empty without a manifest
/// @param remarks the damage, then what is missing, then what no backup holds, then what was read
///   while running
public record BackupSummary(
        BackupStore store,
        String name,
        Instant startedAt,
        StoredBackup.State state,
        String cluster,
        String certificate,
        Optional<BackupScope> scope,
        int archives,
        long bytes,
        BackupWorth.Rating test,
        List<Remark> remarks) {

    public BackupSummary {
        remarks = List.copyOf(remarks);
    }

    /// Summarizes a backup.
    ///
    /// @param damage what a verification has found, which a read-only folder cannot record
    public static BackupSummary of(StoredBackup backup, List<Phrase> damage, BackupWorth worth) {
        var manifest = backup.manifest();
        var problems =
                backup.state() == StoredBackup.State.PARTIAL
                        ? Stream.of(Remark.neutral("backup.partial"))
                        : Stream.concat(damage.stream(), backup.problems().stream())
                                .distinct()
                                .map(text -> new Remark(Tone.DANGER, text));
        var omissions =
                manifest.stream()
                        .flatMap(one -> one.omissions().stream())
                        .sorted(Comparator.comparing(one -> !one.reason().isFault()))
                        .map(BackupOmission::remark);
        return new BackupSummary(
                backup.store(),
                backup.name(),
                backup.startedAt(),
                damage.isEmpty() ? backup.state() : StoredBackup.State.DAMAGED,
                manifest.map(one -> one.cluster().name()).orElse(""),
                manifest.map(read -> read.cluster().certificate()).orElse(""),
                manifest.map(BackupManifest::scope),
                backup.items().size(),
                manifest.map(BackupManifest::bytes).orElse(0L),
                worth.rating(backup),
                Stream.of(problems, omissions, Capture.remarks(backup.items()).stream())
                        .flatMap(some -> some)
                        .toList());
    }

    public Tone tone() {
        return switch (state) {
            case COMPLETE -> test.tone() == Tone.DANGER ? Tone.CAUTION : Tone.OK;
            case INCOMPLETE, ORPHANED -> Tone.CAUTION;
            case DAMAGED -> Tone.DANGER;
            case THINNED, PARTIAL, NEWER -> Tone.NEUTRAL;
        };
    }
}
