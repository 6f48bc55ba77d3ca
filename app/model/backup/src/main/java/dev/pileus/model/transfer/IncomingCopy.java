package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.NewInstance;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A new copy and its volumes, under temporary names until they are verified. Meanwhile the copy
/// has no autostart, no volumes and no fixed addresses, so that the former one can still be
/// started. Methods block.
final class IncomingCopy {
    private final TransferSurvey survey;
    private final ServerApi target;
    private final UnfinishedCopies unfinished;
    private final InstanceKey key;
    private final Map<String, ExportTree> sent = new HashMap<>();
    private final Map<String, String> digests = new HashMap<>();
    private final Map<String, List<String>> snapshots = new HashMap<>();

    IncomingCopy(TransferSurvey survey, ServerApi target, UnfinishedCopies unfinished) {
        this.survey = survey;
        this.target = target;
        this.unfinished = unfinished;
        key = unfinished.own();
    }

    InstanceKey key() {
        return key;
    }

    /// Returns where a volume waits.
    ImportTarget place(VolumeCopy volume) {
        return named(volume.place(), key.name() + "-" + survey.volumes().indexOf(volume));
    }

    private static ImportTarget named(ImportTarget place, String name) {
        return new ImportTarget(place.project(), name, place.pool(), place.member());
    }

    /// Has the servers send the instance, which has no volumes.
    void migrate(StepContext source, SendProgress progress) {
        var wanted = new WantedCopy(survey).definition();
        var overrides = overrides();
        var waiting =
                new NewInstance(
                        key.name(),
                        wanted.type(),
                        wanted.architecture(),
                        wanted.source(),
                        overrides.applyToConfig(wanted.config()),
                        overrides.applyToDevices(wanted.devices()),
                        wanted.profiles(),
                        wanted.ephemeral(),
                        false,
                        wanted.description(),
                        false);
        new ServerMigration(survey, waiting, source, target, progress).run();
    }

    /// Imports the archives. The snapshots keep their keys, as they do when the servers send them.
    void importAll(SourceMoment.Archives archives, InstanceReading original, StepContext source) {
        var volumes = survey.volumes();
        double parts = volumes.size() + 1;
        for (var volume : volumes) {
            var file = archives.of(volume.original());
            var part = source.part(sent.size() / parts, (sent.size() + 1) / parts);
            var upload = ArchiveImport.ofVolume(file, place(volume));
            var files = ArchiveCopy.send(Exportable.of(volume.original()), upload, part, target);
            unfinished.mark(place(volume).volume());
            sent.put(volume.copyTitle(), files);
        }
        var upload =
                ArchiveImport.ofInstance(
                        archives.of(original.instance()),
                        named(survey.place(), key.name()),
                        survey.rewrite().withIdentity(""),
                        original.instance(),
                        overrides().withConfig(newIdentity(original.instance())));
        var part = source.part(volumes.size() / parts, 1);
        sent.put(CopyRecord.ROOT, ArchiveCopy.send(Exportable.of(original), upload, part, target));
    }

    private InstanceOverrides overrides() {
        var devices = survey.rewrite().devices(survey.instance().expandedDevices());
        return CopySwap.parking(survey.instance().config(), devices)
                .withConfig(Map.of(UnfinishedCopies.KEY, key.name()));
    }

    /// Returns the volatile keys that give the copy another identity; an empty one is removed.
    private Map<String, String> newIdentity(Instance original) {
        var renewed = survey.rewrite().config(original);
        var changes = new TreeMap<String, String>();
        original.config().keySet().stream()
                .filter(name -> name.startsWith("volatile.") && !renewed.containsKey(name))
                .forEach(name -> changes.put(name, ""));
        changes.put(Twins.UUID_KEY, renewed.getOrDefault(Twins.UUID_KEY, ""));
        return changes;
    }

    /// Checks the snapshots, compares the files with the archives, and notes them for the record.
    ///
    /// @param expected the names of the original's snapshots that the copy must have
    void verify(InstanceReading original, Set<String> expected, StepContext source) {
        var arrived = InstanceReading.read(target, key);
        var missing =
                original.snapshotsMissingIn(arrived).stream()
                        .filter(expected::contains)
                        .map(name -> "snapshots/" + name)
                        .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw new FailedException(Phrase.of("transfer.differs", missing));
        }
        if (survey.targetRules().blocksExports()) {
            return;
        }
        var there = source.withServer(target);
        var root = Exportable.of(arrived);
        if (sent.containsKey(CopyRecord.ROOT)) {
            var files = root.export(there);
            compare(
                    CopyRecord.ROOT,
                    survey.originalTitle(),
                    files,
                    arrived.instance().expandedConfig());
            digests.put(CopyRecord.ROOT, FormerCopy.rootDigest(arrived.instance(), () -> files));
        } else {
            digests.put(
                    CopyRecord.ROOT,
                    FormerCopy.rootDigest(arrived.instance(), () -> root.present(there)));
        }
        for (var volume : survey.volumes()) {
            var copy = VolumeReading.read(target, place(volume).volume());
            // Leaves the snapshots to the comparison, since the plan's list may be out of date.
            volume.requireWhole(copy, copy.snapshots());
            var disk = volume.copyTitle();
            var files = Exportable.of(copy).export(there);
            compare(disk, volume.original().title(), files, copy.volume().config());
            digests.put(disk, files.digest());
            snapshots.put(disk, copy.snapshots());
        }
    }

    /// Skips the snapshots that the target may have taken or expired by itself since the import.
    private void compare(String disk, String title, ExportTree files, Map<String, String> config) {
        var archive = Objects.requireNonNull(sent.get(disk));
        var differences =
                config.keySet().stream().anyMatch(name -> name.startsWith("snapshots."))
                        ? archive.withSnapshotsOf(files).differences(files.withSnapshotsOf(archive))
                        : archive.differences(files);
        if (differences.isPresent()) {
            throw new FailedException(
                    Phrase.of("transfer.content.differs", title, differences.get()));
        }
    }

    /// Removes the marks of the volumes. That of the instance goes with its temporary
    /// configuration.
    void unmarkVolumes() {
        survey.volumes().forEach(volume -> unfinished.unmark(place(volume).volume()));
    }

    CopyRecord record() {
        return CopyRecord.of(survey.makesStandby(), digests, snapshots);
    }
}
