package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The instance that a refresh replaces, with those of its volumes that are replaced too.
///
/// @param volumeBackups the names of the backups that the server stores, by the volume's title
/// @param digests of the files as the plan found them, by disk; empty unless it is `COMPARED`
record FormerCopy(
        InstanceReading reading,
        List<VolumeReading> volumes,
        Map<String, List<String>> volumeBackups,
        Knowledge knowledge,
        Map<String, String> digests) {
    /// What is known about its files, which decides whether it may be deleted.
    enum Knowledge {
        /// It has run, or is the original. The user gives up all that it has written.
        USED,
        /// Its project forbids exports. The user gives up whatever was written into it.
        UNREADABLE,
        /// Nothing tells what it held when it was copied, so it is kept under another name.
        UNRECORDED,
        /// Its files were compared with its [CopyRecord].
        COMPARED
    }

    /// Reads the volumes, and exports the files if a record exists; blocks.
    static FormerCopy read(TransferSurvey survey, InstanceReading earlier, ServerApi target) {
        var volumes =
                survey.volumes().stream()
                        .map(copy -> copy.place().volume())
                        .filter(survey.target().volumes()::contains)
                        .map(volume -> VolumeReading.read(target, volume))
                        .filter(volume -> volume.isUsedBy(earlier.instance()))
                        .toList();
        var backups = new HashMap<String, List<String>>();
        for (var volume : volumes) {
            backups.put(volume.title(), volume.storedBackups(target).orElse(List.of()));
        }
        var knowledge = knowledge(survey, earlier, volumes);
        var digests =
                knowledge == Knowledge.COMPARED
                        ? digests(StepContext.detached(target), earlier, volumes, name -> name)
                        : Map.<String, String>of();
        return new FormerCopy(earlier, volumes, backups, knowledge, digests);
    }

    static Knowledge knowledge(
            TransferSurvey survey, InstanceReading earlier, List<VolumeReading> volumes) {
        var copy = earlier.instance();
        if (!earlier.isStopped() || CopyMarker.wasStarted(survey.instance(), copy)) {
            return Knowledge.USED;
        }
        if (survey.targetRules().blocksExports()) {
            return Knowledge.UNREADABLE;
        }
        var recorded = CopyRecord.read(copy).map(CopyRecord::digests).orElse(Map.of());
        return recorded.containsKey(CopyRecord.ROOT)
                        && volumes.stream()
                                .map(VolumeReading::title)
                                .allMatch(recorded::containsKey)
                ? Knowledge.COMPARED
                : Knowledge.UNRECORDED;
    }

    /// Exports the present files of an instance and its volumes; blocks.
    ///
    /// @param naming gives the name that each has now
    private static Map<String, String> digests(
            StepContext target,
            InstanceReading instance,
            List<VolumeReading> volumes,
            UnaryOperator<String> naming) {
        var digests = new TreeMap<String, String>();
        var root = Exportable.of(instance).renamed(naming);
        digests.put(CopyRecord.ROOT, rootDigest(instance.instance(), () -> root.present(target)));
        for (var volume : volumes) {
            digests.put(
                    volume.title(), Exportable.of(volume).renamed(naming).present(target).digest());
        }
        return digests;
    }

    /// Does not read the disk of a virtual machine, into which no server writes while it is
    /// stopped.
    static String rootDigest(Instance instance, Supplier<ExportTree> files) {
        return instance.isVirtualMachine() ? "" : files.get().digest();
    }

    Instance instance() {
        return reading.instance();
    }

    /// Returns the disks that have been written to since they were copied.
    List<String> writtenDisks() {
        var recorded = CopyRecord.read(instance()).map(CopyRecord::digests).orElse(Map.of());
        return digests.keySet().stream()
                .filter(disk -> !Objects.equals(digests.get(disk), recorded.get(disk)))
                .sorted()
                .toList();
    }

    /// Returns whether the files still are what the user has agreed to lose; blocks.
    boolean isUnwritten(StepContext target, UnaryOperator<String> naming) {
        return knowledge != Knowledge.COMPARED
                || digests.equals(digests(target, reading, volumes, naming));
    }

    /// Returns the snapshots of a volume that it neither arrived with, nor has from a schedule.
    List<String> ownSnapshots(VolumeReading volume) {
        var arrived =
                CopyRecord.read(instance())
                        .map(found -> found.snapshots().get(volume.title()))
                        .orElse(List.of());
        return volume.snapshots().stream()
                .filter(name -> !arrived.contains(name) && !mayBeScheduled(volume, name))
                .toList();
    }

    /// Goes by the text before the pattern's first placeholder, since no server records what has
    /// taken a snapshot.
    private static boolean mayBeScheduled(VolumeReading volume, String snapshot) {
        var config = volume.volume().config();
        var pattern = config.getOrDefault(SnapshotSettings.PATTERN, "snap%d");
        return config.containsKey(SnapshotSettings.SCHEDULE)
                && snapshot.startsWith(pattern.replaceFirst("[{%].*", ""));
    }

    /// Fails if the instance, or the users, backups or own snapshots of a volume have changed since
    /// the plan; blocks.
    void requireAsPlanned(ServerApi target, String title) {
        var now = InstanceReading.read(target, InstanceKey.of(instance()));
        if (!now.isUntouchedSince(reading)
                || !volumes.stream().allMatch(volume -> isAsPlanned(target, volume))) {
            throw new FailedException(Phrase.of("transfer.changed", title));
        }
    }

    private boolean isAsPlanned(ServerApi target, VolumeReading planned) {
        var now = VolumeReading.read(target, planned.entity());
        var announced = volumeBackups.getOrDefault(planned.title(), List.of());
        return now.otherUsers(instance()).isEmpty()
                && ownSnapshots(planned).containsAll(ownSnapshots(now))
                && announced.containsAll(now.storedBackups(target).orElse(List.of()));
    }
}
