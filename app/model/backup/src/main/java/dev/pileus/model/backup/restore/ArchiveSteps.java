package dev.pileus.model.backup.restore;

import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.backup.restore.ConfigRewrite.Twin;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Plans the imports of a restore: where each volume and instance goes, or why it is left out. Used
/// for one plan.
final class ArchiveSteps {
    /// Where a volume of the backup will be.
    ///
    /// @param restored false if the target's own volume of that name takes its place
    private record PlacedVolume(ImportTarget target, boolean restored) {}

    private final RestoreFidelity fidelity;
    private final boolean mixed;
    private final RestoreScope scope;
    private final RestoreRequest request;
    private final Map<String, String> members;
    private final TargetSurvey survey;
    private final ClusterDefinitions planned;
    private final ConfigRewrite rewrite;
    private final RestoreDraft draft;
    private final TargetCheck check;
    private final RestoreNamesakes existing;
    private final Map<BackupItem, PlacedVolume> volumes = new HashMap<>();
    private final Set<ImportTarget> claimed = new HashSet<>();
    private final Map<String, String> renamedVolumes = new HashMap<>();
    private final List<String> resumed = new ArrayList<>();

    /// Prepares the planning.
    ///
    /// @param members the complete mapping
    /// @param planned the definitions that the target will have
    ArchiveSteps(
            RestoreFidelity fidelity,
            RestoreScope scope,
            RestoreRequest request,
            Map<String, String> members,
            TargetSurvey survey,
            ClusterDefinitions planned,
            ConfigRewrite rewrite,
            RestoreDraft draft) {
        this.fidelity = fidelity;
        mixed = fidelity.isMixed(scope.items());
        this.scope = scope;
        this.request = request;
        this.members = members;
        this.survey = survey;
        this.planned = planned;
        this.rewrite = rewrite;
        this.draft = draft;
        existing = new RestoreNamesakes(survey);
        check = new TargetCheck(survey.image(), planned, survey.volumes(), survey.space());
    }

    void addAll() {
        if (!request.newName().isEmpty()) {
            // A second instance must not write into the volumes of the first.
            scope.instances().stream()
                    .flatMap(one ->
                            scope.volumesOf(one, RestoreScope.instance(one).devices()).stream())
                    .forEach(one ->
                            renamedVolumes.put(
                                    one.pool() + "/" + one.name(),
                                    one.name() + "-" + request.newName()));
        }
        existing.onSilentMembers(scope.instances()).forEach(draft::add);
        scope.volumes().forEach(this::addVolume);
        scope.instances().stream()
                .sorted(Comparator.comparingLong(ArchiveSteps::bootPriority).reversed())
                .forEach(this::addInstance);
        if (!resumed.isEmpty()) {
            draft.add(Remark.neutral("restore.note.resumed", RestoreDraft.some(resumed)));
        }
    }

    private static long bootPriority(BackupItem item) {
        var priority = RestoreScope.instance(item).setting("boot.autostart.priority");
        return priority.matches("-?\\d{1,18}") ? Long.parseLong(priority) : 0;
    }

    private void addVolume(BackupItem item) {
        var target = volumeTarget(item);
        var title = target.key().title();
        var earlier = earlier(item, target);
        if (displacesNamesake(item, target) || !claimed.add(target)) {
            draft.omit(item.label(), Phrase.of("restore.item.collides"));
        } else if (earlier.isPresent() && !earlier.get().done()) {
            // Servers list a volume before they have unpacked it.
            draft.omit(title, Phrase.of("restore.item.unconfirmed"));
        } else if (earlier.isPresent()) {
            keepRestored(item, target);
            volumes.put(item, new PlacedVolume(target, true));
        } else if (survey.volumes().contains(target.volume())) {
            if (request.selection().includes(item)) {
                draft.omit(title, Phrase.of("restore.item.exists"));
            }
            existing.fromOtherArchive(item, target).ifPresent(draft::add);
            volumes.put(item, new PlacedVolume(target, false));
        } else if (admits(
                title,
                check.addVolume(
                        RestoreScope.volume(item), target, item.bytes(), fidelity.content(item)))) {
            addImport(
                    item,
                    "restore.step.volume",
                    new ArchiveImport.OfVolume(
                            fidelity.backup(item).file(item), target, fidelity.time()),
                    List.of());
            volumes.put(item, new PlacedVolume(target, true));
        }
    }

    /// Returns the place of the volume if the target has it, even after a move; or else its mapped
    /// place.
    private ImportTarget volumeTarget(BackupItem item) {
        var pool = rewrite.pool(item.pool());
        var target =
                new ImportTarget(
                        planned.home(item.project(), ProjectFeatures.VOLUMES),
                        renamedVolumes.getOrDefault(item.pool() + "/" + item.name(), name(item)),
                        pool,
                        "");
        if (!TargetCheck.isPerMember(survey.image(), planned, pool)) {
            return target;
        }
        var owner =
                item.member().isEmpty()
                        ? scope.instances().stream()
                                .filter(one -> scope.volumesOf(one).contains(item))
                                .findFirst()
                                .orElse(item)
                        : item;
        var mapped = member(owner);
        boolean unique = scope.volumesNamed(item.project(), item.pool(), item.name()).count() == 1;
        var elsewhere = unique ? survey.image().memberNames() : List.of(item.member());
        var namesakes =
                Stream.concat(
                        elsewhere.stream().filter(item.member()::equals),
                        Stream.concat(Stream.of(mapped), elsewhere.stream()));
        return namesakes
                .map(target::on)
                .filter(one -> survey.volumes().contains(one.volume()) && earlierIsSame(item, one))
                .findFirst()
                .orElse(target.on(mapped));
    }

    /// Returns whether the target is the place of another member's volume of the same name.
    private boolean displacesNamesake(BackupItem item, ImportTarget target) {
        return target.name().equals(item.name())
                && scope.volumesNamed(item.project(), target.pool(), item.name())
                        .anyMatch(other ->
                                !other.equals(item)
                                        && other.member().equals(target.member())
                                        && survey.volumes().contains(target.volume())
                                        && earlier(item, target).isEmpty());
    }

    /// Returns false if an interrupted restore has put another archive there.
    private boolean earlierIsSame(BackupItem item, ImportTarget target) {
        return !survey.earlier().containsKey(ApiObject.of(item.kind(), target))
                || earlier(item, target).isPresent();
    }

    private void addInstance(BackupItem item) {
        var needed = scope.volumesOf(item);
        var attached = needed.stream().flatMap(one -> Stream.ofNullable(volumes.get(one))).toList();
        var member =
                attached.stream()
                        .map(one -> one.target().member())
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .orElseGet(() -> member(item));
        var target =
                new ImportTarget(item.project(), name(item), rewrite.pool(item.pool()), member);
        var title = target.key().title();
        var earlier = earlier(item, target);
        var missing = needed.stream().filter(one -> !volumes.containsKey(one)).findFirst();
        if (earlier.filter(RestoreJournal.Entry::done).isPresent()) {
            keepRestored(item, target);
            // It may have been moved since the earlier run.
            addStart(item, target.on(""));
        } else if (earlier.isEmpty() && survey.image().instance(target.key()).isPresent()) {
            draft.omit(title, Phrase.of("restore.item.exists"));
        } else if (changesDependentVolume(item)) {
            draft.omit(title, Phrase.of("restore.item.dependent"));
        } else if (missing.isPresent()) {
            draft.omit(title, Phrase.of("restore.item.needs", missing.get().name()));
        } else {
            importInstance(item, target, attached, earlier.isPresent());
        }
    }

    /// Returns whether a volume within the instance's archive would need another name or pool.
    private boolean changesDependentVolume(BackupItem item) {
        return DeviceReferences.of(RestoreScope.instance(item).devices())
                .filter(DeviceReferences::isDependent)
                .anyMatch(disk ->
                        !request.newName().isEmpty() || rewrite.pools().containsKey(disk.pool()));
    }

    private void importInstance(
            BackupItem item, ImportTarget target, List<PlacedVolume> attached, boolean begun) {
        var source = RestoreScope.instance(item);
        var title = target.key().title();
        var discs = missingDiscs(item, target);
        var sources = new HashMap<>(renamedVolumes);
        discs.forEach(disc -> sources.put(disc.pool() + "/" + disc.volume(), ""));
        var twin = existing.twin(item, target);
        var named =
                rewrite.withVolumes(sources)
                        .withIdentity(twin == Twin.NO ? "" : existing.unusedUuid(item, target));
        var mapped = named.overridingProfiles(source, target, planned);
        var own =
                named.withTwin(twin)
                        .overridingProfiles(source, target, planned)
                        .sparingOriginal(source, target, planned);
        if (!begun
                && !admits(
                        title,
                        check.add(source, target, own, item.bytes(), fidelity.content(item)))) {
            return;
        }
        discs.forEach(
                disc -> fidelity.add(Remark.caution("restore.differs.iso", title, disc.volume())));
        check.importCaution(source, target).ifPresent(draft::add);
        mapped.added().keySet().stream()
                .sorted()
                .forEach(device ->
                        draft.add(Remark.neutral("restore.note.override", title, device)));
        var restored =
                attached.stream().filter(PlacedVolume::restored).map(PlacedVolume::target).toList();
        DeviceReferences.of(ExpandedInstance.of(source, target, own, planned).devices())
                .filter(DeviceReferences::needsVolume)
                .filter(device ->
                        restored.stream()
                                .noneMatch(one ->
                                        one.pool().equals(device.pool())
                                                && one.name().equals(device.volume())))
                .forEach(device -> {
                    draft.add(Remark.caution("restore.item.presentVolume", title, device.volume()));
                    draft.confirm("restore.confirm.volumes");
                });
        addImport(
                item,
                begun ? "restore.step.finish" : "restore.step.instance",
                new ArchiveImport.OfInstance(
                        fidelity.backup(item).file(item),
                        target,
                        own,
                        source,
                        fidelity.options(target)),
                restored.stream().map(one -> ApiObject.of(BackupItem.Kind.VOLUME, one)).toList());
        if (twin != Twin.NO) {
            var devices = ExpandedInstance.of(source, target, mapped, planned).devices();
            RestoreNamesakes.ofTwin(title, twin, devices).forEach(draft::add);
        } else if (!scope.manifest()
                .cluster()
                .certificate()
                .equals(survey.image().server().environment().certificateFingerprint())) {
            draft.add(Remark.neutral("restore.note.originals"));
        }
        addStart(item, target);
    }

    /// Returns the disks whose ISO volume neither the backup nor the target has.
    private List<DeviceReferences> missingDiscs(BackupItem item, ImportTarget target) {
        var home = scope.home(item.project(), ProjectFeatures.VOLUMES);
        return DeviceReferences.of(RestoreScope.instance(item).expandedDevices())
                .filter(disk -> disk.needsVolume() && fidelity.isUnsavedIso(item, home, disk))
                .filter(disk -> !check.hasVolume(rewrite.pool(disk.pool()), disk.volume(), target))
                .toList();
    }

    private void addImport(
            BackupItem item, String actionKey, ArchiveImport upload, List<ApiObject> needs) {
        var target = upload.target();
        var backup = fidelity.backup(item);
        var place = VolumeChange.place(target.pool(), target.member());
        var details =
                new ArrayList<>(List.of(Phrase.verbatim(place), new Phrase.Bytes(item.bytes())));
        if (mixed) {
            details.add(Phrase.verbatim(backup.id()));
        }
        if (!item.capture().isOneMoment()) {
            details.add(item.capture().words());
        }
        if (item.capture().fault().isPresent()) {
            draft.confirm("restore.confirm.live");
        }
        fidelity.add(item, target);
        if (fidelity.movesContainers()) {
            draft.confirm("restore.confirm.moved");
        }
        draft.touch(
                target.creating(
                        item.kind() == BackupItem.Kind.VOLUME
                                ? target.volume()
                                : target.instance()));
        draft.add(
                item.kind() == BackupItem.Kind.VOLUME ? Phase.VOLUMES : Phase.INSTANCES,
                new Step(
                        target.key().title(),
                        Phrase.of(actionKey),
                        new Phrase.Joined(" · ", details),
                        "",
                        new ArchiveTask(
                                backup,
                                item,
                                upload,
                                needs,
                                draft.profilesWithVolumes(item, planned),
                                survey.journal(),
                                expected(item, target),
                                scope.groups())));
        draft.count(ApiObject.of(item.kind(), target));
    }

    private List<Postcondition> expected(BackupItem item, ImportTarget target) {
        if (item.kind() == BackupItem.Kind.VOLUME) {
            return List.of(StoredObjects.volume(target.volume()).exists());
        }
        return starts(item) ? List.of() : List.of(target.expecting(false));
    }

    private boolean starts(BackupItem item) {
        return request.starts() && (item.running() || request.selection().isSingle());
    }

    private void addStart(BackupItem item, ImportTarget target) {
        if (!request.starts()) {
            draft.add(Remark.neutral("restore.note.stopped"));
        } else if (starts(item)) {
            draft.touch(Footprint.of(Right.POWER, target.instance()));
            draft.add(
                    Phase.STARTS,
                    target.key().title(),
                    "restore.step.start",
                    new ArchiveTask.Start(target, survey.journal()));
        }
    }

    private void keepRestored(BackupItem item, ImportTarget target) {
        draft.count(ApiObject.of(item.kind(), target));
        fidelity.addRestored(item);
        resumed.add(target.key().title());
    }

    /// Adds the cautions among the findings, or leaves the subject out if one is an obstacle.
    private boolean admits(String subject, List<Remark> findings) {
        var obstacles =
                findings.stream().filter(TargetCheck::isObstacle).map(Remark::sentences).toList();
        if (obstacles.isEmpty()) {
            findings.forEach(draft::add);
            if (findings.stream().anyMatch(AddressConflicts::isDuplicate)) {
                draft.confirm("restore.confirm.addresses");
            }
        } else {
            draft.omit(subject, new Phrase.Joined(" ", obstacles));
        }
        return obstacles.isEmpty();
    }

    private Optional<RestoreJournal.Entry> earlier(BackupItem item, ImportTarget target) {
        return Optional.ofNullable(survey.earlier().get(ApiObject.of(item.kind(), target)))
                .filter(one -> one.archive().equals(item.sha256()));
    }

    private String name(BackupItem item) {
        return request.newName().isEmpty() || !request.selection().includes(item)
                ? item.name()
                : request.newName();
    }

    /// Returns the mapped member. What had none goes to the first that is online.
    private String member(BackupItem item) {
        var mapped = members.get(item.member());
        return mapped != null
                ? mapped
                : Stream.concat(
                                ImportPlan.members(survey.image()).stream(),
                                survey.image().memberNames().stream())
                        .findFirst()
                        .orElse("");
    }
}
