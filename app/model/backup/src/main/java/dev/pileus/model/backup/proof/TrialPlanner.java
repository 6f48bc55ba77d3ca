package dev.pileus.model.backup.proof;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.api.Project;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.ConfigRewrite;
import dev.pileus.model.backup.restore.DeviceReferences;
import dev.pileus.model.backup.restore.ImportLimits;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.restore.KeyTranslation;
import dev.pileus.model.backup.restore.TargetCheck;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.ItemTitles;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/// Plans the test of each instance: where it and its volumes go, or why it cannot be proven.
///
/// @param saved the projects of the backup
/// @param space see [TargetCheck#standaloneSpace]
/// @param ways tells how an archive reaches a member that is online
record TrialPlanner(
        BackupChoice choice,
        List<Project> saved,
        ProofRequest request,
        ScratchProject project,
        ClusterImage image,
        Map<String, MemberState.Usage> space,
        KeyTranslation keys,
        Function<String, MemberUpload> ways) {

    /// Returns the faults of the request, which must not be recorded as those of a backup.
    List<Remark> obstacles() {
        var found = new ArrayList<Remark>();
        if (!request.pool().isEmpty() && !ImportPlan.pools(image, false).contains(request.pool())) {
            found.add(Remark.danger("restore.check.pool", request.pool()));
        }
        if (!request.member().isEmpty() && !ImportPlan.members(image).contains(request.member())) {
            found.add(Remark.danger("exports.import.away", request.member()));
        }
        return found;
    }

    InstanceTrial plan(BackupItem item) {
        var source = item.instance();
        if (source == null) {
            throw new FailedException(Phrase.of("backup.file.malformed", BackupManifest.FILE));
        }
        var target = new ImportTarget(project.name(), item.name(), pool(item.pool()), member(item));
        var check = check();
        var found = new ArrayList<Remark>();
        var imports = new LinkedHashMap<BackupItem, ArchiveImport>();
        var devices = new TreeMap<String, Map<String, String>>();
        for (var entry : Isolation.devices(source).entrySet()) {
            var device = new DeviceReferences(entry.getValue());
            var mapped = new TreeMap<>(entry.getValue());
            mapped.computeIfPresent("pool", (_, name) -> pool(name));
            if (device.needsVolume()) {
                var volume = volume(item, device);
                if (volume.isEmpty()) {
                    if (!isUnexportedIso(item, device)) {
                        found.add(Remark.danger("proof.volume.missing", device.volume()));
                    }
                    continue;
                }
                if (!imports.containsKey(volume.get())) {
                    var place = place(volume.get(), imports.size(), target);
                    Optional.ofNullable(volume.get().volume())
                            .map(one ->
                                    check.addVolume(
                                            one,
                                            place,
                                            volume.get().bytes(),
                                            content(volume.get())))
                            .ifPresent(found::addAll);
                    imports.put(
                            volume.get(),
                            ArchiveImport.ofVolume(
                                    choice.backupOf(volume.get()).file(volume.get()), place));
                }
                var within = device.get("source").substring(device.volume().length());
                mapped.put(
                        "source",
                        Objects.requireNonNull(imports.get(volume.get())).target().name() + within);
            } else if (device.isDependent() && !pool(device.pool()).equals(device.pool())) {
                found.add(Remark.danger("restore.item.dependent"));
            }
            devices.put(entry.getKey(), mapped);
        }
        var definition = definition(source, devices);
        found.addAll(
                check.add(definition, target, ConfigRewrite.NONE, item.bytes(), content(item)));
        if (ImportPlan.members(image).contains(target.member())
                && ways.apply(target.member()) == MemberUpload.CERTIFICATE) {
            found.add(Remark.neutral("restore.note.certificate", item.label()));
        }
        imports.put(
                item,
                ArchiveImport.ofReplaced(choice.backupOf(item).file(item), target, definition));
        imports.keySet().stream()
                .filter(archive -> choice.backupOf(archive).requireManifest().mayLackFiles(archive))
                .forEach(one ->
                        found.add(Remark.danger("proof.lacksFiles", ItemTitles.of(one.label()))));
        var command =
                request.command().isEmpty()
                        ? source.setting(ProofRequest.COMMAND_KEY).strip()
                        : request.command();
        var readiness = ReadinessCheck.of(source, request.limit()).filter(_ -> command.isEmpty());
        readiness
                .flatMap(ReadinessCheck::fault)
                .ifPresent(fault -> found.add(new Remark(Tone.CAUTION, fault)));
        var line = readiness.map(ReadinessCheck::command).orElse(command);
        return new InstanceTrial(item, source, definition, imports, line, readiness, found);
    }

    private static ImportLimits.Content content(BackupItem item) {
        return ImportLimits.Content.of(item.bytes(), item.unpackedBytes(), 0, false);
    }

    private Instance definition(Instance source, Map<String, Map<String, String>> devices) {
        var seed = project.name() + source.project() + source.name();
        var config =
                ConfigRewrite.NONE
                        .withKeys(keys)
                        .withIdentity(
                                UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                                        .toString())
                        .config(Isolation.config(source, request.privileged()));
        config.put(ScratchProject.MARK, project.owner());
        return new Instance(
                source.name(),
                project.name(),
                source.type(),
                source.status(),
                source.statusCode(),
                source.location(),
                source.architecture(),
                source.description(),
                false,
                false,
                List.of(),
                config,
                devices,
                config,
                devices,
                source.createdAt(),
                source.lastUsedAt(),
                null,
                null);
    }

    /// Returns a check for one instance alone, since the one before is deleted by then.
    private TargetCheck check() {
        var now = image.definitions();
        var planned =
                new ClusterDefinitions(
                        now.pools(),
                        now.networks(),
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(project.definition()));
        return new TargetCheck(image, planned, Set.of(), space);
    }

    private Optional<BackupItem> volume(BackupItem user, DeviceReferences device) {
        var labels = labels(user, device);
        return choice.items().stream()
                .filter(one -> one.kind() == BackupItem.Kind.VOLUME && labels.contains(one.label()))
                .findFirst();
    }

    private boolean isUnexportedIso(BackupItem user, DeviceReferences device) {
        var labels = labels(user, device);
        return choice.backupOf(user).requireManifest().omissions().stream()
                .anyMatch(one ->
                        one.reason() == BackupOmission.Reason.ISO
                                && labels.contains(one.subject()));
    }

    /// Returns the labels that an attached volume has in a shared pool and in a local one.
    private List<String> labels(BackupItem user, DeviceReferences device) {
        boolean own =
                saved.stream()
                        .anyMatch(one ->
                                one.name().equals(user.project())
                                        && one.hasOwn(ScratchProject.VOLUMES));
        var label =
                String.join(
                        "/",
                        own ? user.project() : Project.DEFAULT,
                        device.pool(),
                        device.volume());
        return List.of(label, label + "@" + user.member());
    }

    private ImportTarget place(BackupItem volume, int index, ImportTarget user) {
        var pool = pool(volume.pool());
        boolean shared =
                image.definitions()
                        .pool(pool)
                        .filter(image.capabilities().storage()::isShared)
                        .isPresent();
        return new ImportTarget(
                project.name(), project.volume(index), pool, shared ? "" : user.member());
    }

    private String pool(String original) {
        if (!request.pool().isEmpty()) {
            return request.pool();
        }
        var usual =
                image.definitions().profile(Project.DEFAULT, "default").stream()
                        .flatMap(one -> DeviceReferences.of(one.devices()))
                        .filter(DeviceReferences::isRoot)
                        .map(DeviceReferences::pool);
        return ImportPlan.pools(image, true).contains(original)
                ? original
                : Stream.concat(usual, ImportPlan.pools(image, false).stream())
                        .findFirst()
                        .orElse(original);
    }

    /// Returns the chosen member, or else one that the connection reaches directly.
    private String member(BackupItem item) {
        if (!request.member().isEmpty()) {
            return request.member();
        }
        var online = ImportPlan.members(image);
        return Stream.of(item.member(), image.server().environment().serverName())
                .filter(one -> online.contains(one) && ways.apply(one) == MemberUpload.DIRECT)
                .findFirst()
                .or(() -> online.stream().findFirst())
                .orElse("");
    }
}
