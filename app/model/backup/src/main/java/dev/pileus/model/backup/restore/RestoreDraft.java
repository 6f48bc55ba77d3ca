package dev.pileus.model.backup.restore;

import dev.pileus.api.Profile;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.ItemTitles;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the steps and remarks of a restore while it is planned.
final class RestoreDraft {
    private static final int NAMED = 12;

    /// The order of the steps. Each phase needs only earlier ones.
    enum Phase {
        GROUPS,
        PROJECTS,
        POOLS,
        RESOURCES,
        NETWORKS,
        NETWORK_ITEMS,
        RULES,
        VOLUMES,
        PROFILES,
        INSTANCES,
        BUCKETS,
        BALANCERS,
        IMAGES,
        CONSTRAINTS,
        SETTINGS,
        STARTS;

        /// Returns whether a failure ends the restore, since instances would come back with wrong
        /// settings.
        boolean isEssential() {
            return compareTo(INSTANCES) < 0 && this != NETWORK_ITEMS && this != VOLUMES;
        }
    }

    private final Map<Phase, List<Step>> steps = new TreeMap<>();
    private final Set<Remark> remarks = new LinkedHashSet<>();
    private final List<BackupRestorePlan.Omitted> omitted = new ArrayList<>();
    private final Set<Phrase> statements = new LinkedHashSet<>();
    private final List<ApiObject> restored = new ArrayList<>();
    private final List<Footprint.Touch> touches = new ArrayList<>();
    private final Set<Step> dispensable = new HashSet<>();
    private final Map<ApiObject, ArchiveTask.NeededProfile> profilesWithVolumes = new HashMap<>();

    static Phrase some(List<String> names) {
        return Phrase.firstOf(names, NAMED, ", ");
    }

    static Phrase someItems(List<String> labels) {
        return ItemTitles.of(labels, NAMED);
    }

    void add(Phase phase, Step step) {
        steps.computeIfAbsent(phase, _ -> new ArrayList<>()).add(step);
    }

    void add(Phase phase, String subject, String actionKey, Task task) {
        add(phase, new Step(subject, Phrase.of(actionKey), Phrase.verbatim(""), "", task));
    }

    /// Adds the step of a profile. Newer versions of LXD refuse one whose volume is missing, so the
    /// failure of such a profile stops only the instances that use it.
    void addProfile(ApiObject object, Profile profile, String actionKey, Task task) {
        var step = new Step(object.title(), Phrase.of(actionKey), Phrase.verbatim(""), "", task);
        add(Phase.PROFILES, step);
        if (DeviceReferences.of(profile.devices()).anyMatch(DeviceReferences::needsVolume)) {
            dispensable.add(step);
            profilesWithVolumes.put(
                    object, new ArchiveTask.NeededProfile(object, profile.devices().keySet()));
        }
    }

    /// Returns those profiles of an archived instance whose failure does not end the restore.
    List<ArchiveTask.NeededProfile> profilesWithVolumes(
            BackupItem item, ClusterDefinitions planned) {
        var project = planned.home(item.project(), ProjectFeatures.PROFILES);
        return Stream.ofNullable(item.instance())
                .flatMap(instance -> instance.profiles().stream())
                .map(name -> ApiObject.of("profiles", project, name))
                .flatMap(profile -> Stream.ofNullable(profilesWithVolumes.get(profile)))
                .toList();
    }

    /// Adds an obstacle, a caution or a note, by its tone.
    void add(Remark remark) {
        remarks.add(remark);
    }

    void touch(Footprint step) {
        touches.addAll(step.touches());
    }

    /// Warns that an existing definition will be kept, if it differs.
    void keep(String key, String subject, List<String> differences) {
        if (!differences.isEmpty()) {
            add(Remark.caution(key, subject, some(differences)));
        }
    }

    /// Records something that was asked for and will not be restored.
    void omit(String subject, Phrase why) {
        omitted.add(new BackupRestorePlan.Omitted(subject, why));
        confirm("restore.confirm.omitted");
    }

    void confirm(String key) {
        statements.add(Phrase.of(key));
    }

    /// Counts an instance or volume that this run or an interrupted one restores.
    void count(ApiObject object) {
        restored.add(object);
    }

    BackupRestorePlan plan(
            StoredBackup backup,
            Phrase target,
            RestoreSelection selection,
            RestoreJournal journal,
            BackupRestorePlan.Findings findings) {
        if (!omitted.isEmpty() && (steps.isEmpty() || selection.isSingle())) {
            add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("restore.nothing"),
                            omitted.getFirst().sentence()));
            steps.clear();
        } else if (steps.isEmpty()) {
            add(Remark.danger("restore.nothing"));
        }
        return new BackupRestorePlan(
                backup,
                target,
                steps.values().stream().flatMap(List::stream).toList(),
                steps.entrySet().stream()
                        .filter(one -> one.getKey().isEssential())
                        .flatMap(one -> one.getValue().stream())
                        .filter(step -> !dispensable.contains(step))
                        .collect(Collectors.toSet()),
                List.copyOf(omitted),
                List.copyOf(remarks),
                List.copyOf(statements),
                List.copyOf(restored),
                journal,
                findings,
                new Footprint(touches));
    }
}
