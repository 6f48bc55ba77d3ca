package dev.pileus.model.backup.run;

import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.change.DataIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares a cluster before and after the exports. A backup is of what existed at its start, so
/// neither a creation nor a deletion makes it incomplete. A rename or a move to another pool does,
/// even after an export that succeeded: servers remove the files before they change the record.
final class ConcurrentChanges {
    private final ScopeContents before;
    private final ScopeContents after;
    private final Set<DataIdentity> existed;
    private final List<BackupCandidate> remaining;

    ConcurrentChanges(ScopeContents before, ScopeContents after) {
        this.before = before;
        this.after = after;
        this.existed = identities(before.all());
        this.remaining = after.all();
    }

    /// Lists the cluster again, and returns the final omissions. Concludes nothing from lists that
    /// may lack entries.
    static List<BackupOmission> review(ServerApi api, BackupSurvey survey, SurveyReads reads) {
        var before = survey.inventory();
        var after =
                reads.get(
                        "projects",
                        () -> ScopeContents.read(api, survey.server(), before.scope(), reads));
        var omissions =
                Stream.concat(survey.omissions().stream(), reads.omissions().stream())
                        .distinct()
                        .toList();
        var doubts = Set.of(Reason.UNREAD, Reason.UNREACHABLE, Reason.PARTIAL_VIEW);
        return omissions.stream().map(BackupOmission::reason).anyMatch(doubts::contains)
                ? omissions
                : new ConcurrentChanges(before, after.orElseThrow()).applyTo(omissions);
    }

    List<BackupOmission> applyTo(List<BackupOmission> omissions) {
        var result = new ArrayList<>(omissions);
        var selected = before.selected();
        var byLabel = remaining.stream().collect(Collectors.groupingBy(BackupCandidate::label));
        for (var one : selected) {
            if (byLabel.getOrDefault(one.label(), List.of()).stream()
                    .anyMatch(now -> isInPlace(one, now))) {
                continue;
            }
            boolean deleted = isDeleted(one);
            // Something that was asked for by name must be in the backup.
            if (deleted && !before.scope().names().contains(one.name())) {
                result.removeIf(omission ->
                        omission.reason() == Reason.FAILED
                                && omission.subject().equals(one.label()));
            }
            result.add(
                    new BackupOmission(deleted ? Reason.DELETED : Reason.MOVED, one.label(), ""));
        }
        var known = identities(selected);
        for (var one : after.selected()) {

            if (!known.contains(one.identity()) && !one.isBare()) {
                // A dependent volume that was detached meanwhile may be in no archive.
                var reason = existed.contains(one.identity()) ? Reason.FAILED : Reason.APPEARED;
                result.add(new BackupOmission(reason, one.label(), ""));
            }
        }
        return result;
    }

    private static boolean isInPlace(BackupCandidate one, BackupCandidate now) {
        return one.isBare()
                || now.isBare()
                || (now.identity().equals(one.identity()) && now.pool().equals(one.pool()));
    }

    /// An instance keeps its UUID when it is renamed or moved. A volume may keep nothing, so that
    /// any new one could be it, as could one in a project that was not listed. A bucket can be
    /// neither renamed nor moved.
    private boolean isDeleted(BackupCandidate gone) {
        var others = remaining.stream().filter(one -> one.kind() == gone.kind());
        return switch (gone.kind()) {
            case INSTANCE ->
                    !gone.uuid().isEmpty()
                            && others.map(BackupCandidate::uuid)
                                    .noneMatch(uuid -> uuid.isEmpty() || uuid.equals(gone.uuid()));
            case BUCKET -> true;
            case VOLUME ->
                    before.scope().projects().isEmpty()
                            && others.allMatch(one ->
                                    existed.contains(one.identity())
                                            && !one.name().equals(gone.name()));
        };
    }

    private static Set<DataIdentity> identities(List<BackupCandidate> all) {
        return all.stream().map(BackupCandidate::identity).collect(Collectors.toSet());
    }
}
