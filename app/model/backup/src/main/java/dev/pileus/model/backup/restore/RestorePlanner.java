package dev.pileus.model.backup.restore;

import dev.pileus.api.StatusCode;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Plans restores into one cluster, as it was when it was read.
public final class RestorePlanner {
    private static final Set<Part> NEEDED =
            EnumSet.of(
                    Part.SERVER,
                    Part.MEMBERS,
                    Part.INSTANCES,
                    Part.POOLS,
                    Part.NETWORKS,
                    Part.PROFILES,
                    Part.PROJECTS);

    private final BackupChoice choice;
    private final StoredBackup backup;
    private final BackupDefinitions saved;
    private final TargetSurvey target;
    private final String remote;
    private final Function<String, MemberUpload> ways;

    RestorePlanner(
            BackupChoice choice,
            BackupDefinitions saved,
            TargetSurvey target,
            String remote,
            Function<String, MemberUpload> ways) {
        this.choice = choice;
        backup = choice.backup();
        this.saved = saved;
        this.target = target;
        this.remote = remote;
        this.ways = ways;
    }

    /// Reads the backup's definitions, and what the image lacks of the target; blocks.
    ///
    /// @throws FailedException if the backup has no usable manifest, or the image is incomplete
    public static RestorePlanner read(
            BackupLocation from, RestoreSelection selection, Sources sources, ClusterImage image) {
        var choice = BackupChoice.of(from, sources.book().directory(), selection, sources.clock());
        var server = sources.connection().api();
        var journal = RestoreJournal.of(sources.book().directory(), image);
        var manifest = choice.backup().requireManifest();
        NEEDED.stream()
                .flatMap(part -> Doubt.about(image, part).stream())
                .findFirst()
                .ifPresent(doubt -> {
                    throw new FailedException(DoubtTexts.of(doubt));
                });
        var saved = choice.definitions();
        return new RestorePlanner(
                choice,
                saved,
                TargetSurvey.read(server, image, manifest, saved, journal),
                sources.remote(),
                member -> MemberUpload.to(server, member));
    }

    /// Returns the pools, networks and members that a selection needs.
    public List<MappingChoice> choices(RestoreSelection selection) {
        return new MappingDefaults(scope(selection), target.image()).choices();
    }

    /// Returns a caution for the selected archives that have failed their test; blocks.
    public List<Remark> failedTests(RestoreSelection selection) {
        return choice.failures(choice.items().stream().filter(selection::includes).toList());
    }

    StoredBackup backup() {
        return backup;
    }

    /// Reads the start of each archive; blocks.
    BackupRestorePlan plan(RestoreRequest request, Optional<SettingsRestore> settings) {
        var draft = new RestoreDraft();
        var scope = scope(request.selection());
        var fidelity = new RestoreFidelity(choice, target.image(), ways);
        var fault = fault(request, scope);
        if (fault.isPresent()) {
            draft.add(fault.get());
        } else {
            var mapping =
                    new MappingDefaults(scope, target.image()).complete(request.mapping(), draft);
            var rewrite =
                    ConfigRewrite.NONE
                            .withKeys(target.keys())
                            .withPools(mapping.pools())
                            .withNetworks(mapping.networks());
            var planned = addDefinitions(scope, mapping, rewrite, draft);
            new ArchiveSteps(
                            fidelity,
                            scope,
                            request,
                            mapping.members(),
                            target,
                            planned,
                            rewrite,
                            draft)
                    .addAll();
            var buckets = new BucketSteps(fidelity, request, mapping, target, planned, draft);
            scope.buckets().forEach(buckets::add);
            settings.ifPresent(one -> one.addSteps(scope, target, mapping, planned, draft));
            addDoubts(scope, request.selection(), draft);
            addDamage(fidelity.findings().backups(), draft);
            fidelity.notes().forEach(draft::add);
            fidelity.refusals().forEach(draft::add);
        }
        var image = target.image();
        var hosts =
                image.members().isEmpty()
                        ? List.of(image.server().environment().serverName())
                        : image.memberNames();
        return draft.plan(
                backup,
                Phrase.firstOf(remote.isEmpty() ? hosts : List.of(remote), 3, ", "),
                request.selection(),
                target.journal(),
                fidelity.findings());
    }

    private RestoreScope scope(RestoreSelection selection) {
        return new RestoreScope(choice.source().manifest(), saved, selection);
    }

    private Optional<Remark> fault(RestoreRequest request, RestoreScope scope) {
        var selection = request.selection();
        var found = scope.items().filter(selection::includes).map(BackupItem::label).toList();
        if (found.isEmpty()
                && (selection.isSingle()
                        || scope.projects().isEmpty()
                        || !(scope.isEverything()
                                || scope.manifest()
                                        .scope()
                                        .includesProject(selection.project())))) {
            return Optional.of(
                    Remark.danger(
                            "restore.selection.none",
                            selection.isSingle() ? selection.name() : selection.project()));
        }
        if (selection.isSingle() && found.size() > 1) {
            return Optional.of(
                    Remark.danger("restore.selection.several", RestoreDraft.some(found)));
        }
        if (!request.newName().matches("|\\w[\\w.-]*")) {
            return Optional.of(Remark.danger("restore.selection.name", request.newName()));
        }
        boolean importing =
                target.image().operations().stream()
                        .anyMatch(one ->
                                one.statusCode() == StatusCode.RUNNING
                                        && one.description().matches("Restoring .*backup"));
        return Optional.of(Remark.danger("restore.importing"))
                .filter(_ ->
                        importing
                                && target.earlier().values().stream().anyMatch(one -> !one.done()));
    }

    /// Returns the definitions that the target will have.
    private ClusterDefinitions addDefinitions(
            RestoreScope scope, RestoreMapping mapping, ConfigRewrite rewrite, RestoreDraft draft) {
        var now = target.image().definitions();
        var projects = new ProjectSteps(target, rewrite, draft);
        var infrastructure =
                new InfrastructureSteps(
                        target,
                        rewrite,
                        mapping.members(),
                        new StockCommands(target.image().server().product(), remote),
                        draft);
        projects.groups(scope.groups(), mapping.members());
        var withProjects =
                new ClusterDefinitions(
                        now.pools(),
                        now.networks(),
                        List.of(),
                        Map.of(),
                        now.profiles(),
                        projects.projects(scope.projects()));
        new ResourceSteps(target, mapping, draft).add(scope.resources());
        return new ClusterDefinitions(
                infrastructure.pools(scope),
                infrastructure.networks(scope, withProjects),
                List.of(),
                Map.of(),
                projects.profiles(scope.profiles(), withProjects),
                withProjects.projects());
    }

    /// Names the damaged backup unless the plan's title names it alone, since the damage would be
    /// blamed on the backups in the title.
    private void addDamage(List<String> inTitle, RestoreDraft draft) {
        for (var problem : backup.problems()) {
            draft.add(
                    inTitle.equals(List.of(backup.id()))
                            ? new Remark(Tone.CAUTION, problem)
                            : Remark.caution("restore.choice.unsound", backup.id(), problem));
        }
    }

    private void addDoubts(RestoreScope scope, RestoreSelection selection, RestoreDraft draft) {
        for (var omission : scope.omissions()) {
            if (omission.reason().isFault()) {
                draft.omit(
                        omission.subject().isEmpty() ? backup.id() : omission.subject(),
                        Phrase.of("restore.item.notSaved", omission.remark().headline()));
            } else {
                draft.add(omission.remark());
            }
        }
        var taken = scope.manifest().scope();
        if (!selection.isSingle() && !selection.isWithin(taken)) {
            draft.add(
                    Remark.caution(
                            "restore.note.narrow",
                            RestoreDraft.some(
                                    Stream.concat(
                                                    taken.projects().stream(),
                                                    taken.selectors().stream())
                                            .toList())));
        }
        if (target.image().isRestricted()) {
            draft.add(Remark.caution("restore.note.partialView"));
        }
        if (!target.keys().equals(KeyTranslation.NONE) && target.keys().known().isEmpty()) {
            draft.add(Remark.caution("restore.note.keysUnknown"));
        }
    }
}
