package dev.pileus.model.backup.job;

import dev.pileus.model.backup.restic.ResticLocation;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Says how old the last backup is of what a plan destroys. The remarks are added where a plan is
/// shown, and are no part of it, so that time passing outdates neither a consent nor a plan file.
public final class BackupAge {
    private BackupAge() {}

    /// Returns no remark if the plan destroys nothing, or the cluster has neither a set-up nor a
    /// run on this computer.
    public static List<Remark> of(PlannedChange plan, ClusterImage image, Instant now) {
        return BackupStatus.of(image)
                .map(status -> of(Effect.destroyedBy(plan.effects(image)), status, now))
                .orElse(List.of());
    }

    static List<Remark> of(List<DataIdentity> destroyed, BackupStatus status, Instant now) {
        if (destroyed.isEmpty()) {
            return List.of();
        }
        if (status.setup().isEmpty() && status.runs().isEmpty()) {
            return status
                    .fault()
                    .map(why ->
                            new Remark(
                                    Tone.CAUTION,
                                    Phrase.of(
                                            "backupjob.plan.unknown",
                                            DataIdentity.names(destroyed)),
                                    why))
                    .stream()
                    .toList();
        }
        var held = new LinkedHashMap<DataIdentity, Instant>();
        destroyed.forEach(
                one -> newestCopy(one, status.inventory()).ifPresent(at -> held.put(one, at)));
        var lacking = destroyed.stream().filter(one -> !held.containsKey(one)).toList();
        var remarks = new ArrayList<Remark>();
        if (!lacking.isEmpty()) {
            remarks.add(
                    status.inventory().unanswered().stream()
                            .findFirst()
                            .map(folder ->
                                    new Remark(
                                            Tone.CAUTION,
                                            Phrase.of(
                                                    "backupjob.plan.unknown",
                                                    DataIdentity.names(lacking)),
                                            Phrase.of("backupjob.folder.silent", folder)))
                            .orElseGet(() ->
                                    Remark.danger(
                                            "backupjob.plan.none", DataIdentity.names(lacking))));
        }
        if (!held.isEmpty()) {
            var oldest = Collections.min(held.values());
            boolean byName = held.keySet().stream().anyMatch(BackupAge::isKnownByNameOnly);
            // Looking into a repository would need its password.
            var unseen =
                    status.runs().stream()
                            .filter(run -> held.containsValue(run.startedAt()))
                            .map(RecordedRun::folder)
                            .filter(ResticLocation::matches)
                            .findFirst();
            var limit = Phrase.of(byName ? "backupjob.plan.byName" : limit(destroyed.getFirst()));
            remarks.add(
                    new Remark(
                            byName || unseen.isPresent() || status.isOld(oldest, now)
                                    ? Tone.CAUTION
                                    : Tone.NEUTRAL,
                            Phrase.of(
                                    headline(held),
                                    DataIdentity.names(List.copyOf(held.keySet())),
                                    BackupStatus.age(oldest, now),
                                    new Phrase.FullMoment(oldest)),
                            unseen.<Phrase>map(place ->
                                            new Phrase.Joined(
                                                    " ",
                                                    List.of(
                                                            limit,
                                                            Phrase.of(
                                                                    "backupjob.plan.unseen",
                                                                    place))))
                                    .orElse(limit)));
        }
        return remarks;
    }

    private static String headline(Map<DataIdentity, Instant> held) {
        return switch (held.keySet().iterator().next().kind()) {
            case POOL, PROJECT -> "backupjob.plan.settings";
            case INSTANCE, VOLUME ->
                    Set.copyOf(held.values()).size() == 1
                            ? "backupjob.plan.age"
                            : "backupjob.plan.oldest";
        };
    }

    private static String limit(DataIdentity data) {
        return switch (data.kind()) {
            case INSTANCE, VOLUME -> "backupjob.plan.later";
            case POOL, PROJECT -> "backupjob.plan.definition";
        };
    }

    private static Optional<Instant> newestCopy(DataIdentity data, BackupCoverage inventory) {
        return isKnownByNameOnly(data)
                ? inventory.copies().entrySet().stream()
                        .filter(one -> one.getKey().name().equals(data.name()))
                        .map(Map.Entry::getValue)
                        .max(Comparator.naturalOrder())
                : Optional.ofNullable(inventory.copies().get(data));
    }

    private static boolean isKnownByNameOnly(DataIdentity data) {
        return switch (data.kind()) {
            case INSTANCE, VOLUME -> data.origin().isEmpty();
            case POOL, PROJECT -> false;
        };
    }
}
