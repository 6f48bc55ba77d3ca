package dev.pileus.runtime.storage.lvm;

import static dev.pileus.runtime.storage.lvm.Lvm.LVM;

import dev.pileus.runtime.storage.labels.Label;
import dev.pileus.runtime.storage.labels.LabelStore;
import dev.pileus.runtime.storage.lvm.Lvm.LogicalVolume;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thin volumes of a pool, named `pileus_ID`. A label is a tag that begins with `pileus=`. The
/// host does not activate the volumes at boot, and snapshots are never activated.
record LvmStore(String group, String thinPool) implements LabelStore {
    private static final Logger LOG = LoggerFactory.getLogger(LvmStore.class);
    private static final String PREFIX = "pileus_";
    private static final String TAG = "pileus=";
    private static final String SKIP_AT_BOOT = "--setactivationskip=y";
    private static final String ALSO_SKIPPED = "--ignoreactivationskip";

    @Override
    public Map<String, Label> labels() {
        var labels = new HashMap<String, Label>();
        for (var volume : Lvm.volumes(group)) {
            if (volume.pool().equals(thinPool) && isLabelled(volume)) {
                volume.tags().stream()
                        .filter(tag -> tag.startsWith(TAG))
                        .findAny()
                        .ifPresent(tag ->
                                labels.put(
                                        volume.name().substring(PREFIX.length()),
                                        Label.parse(tag.substring(TAG.length()))));
            }
        }
        return labels;
    }

    static boolean isLabelled(LogicalVolume volume) {
        return volume.name().startsWith(PREFIX)
                && volume.tags().stream().anyMatch(tag -> tag.startsWith(TAG));
    }

    @Override
    public void create(String id, Label label, long bytes) {
        LVM.run(
                "lvcreate",
                "--yes",
                "--name",
                PREFIX + id,
                "--thinpool",
                thinPool,
                "--virtualsize",
                Lvm.size(bytes),
                "--addtag",
                tag(label),
                SKIP_AT_BOOT,
                ALSO_SKIPPED,
                group);
    }

    @Override
    public void snapshot(String origin, String id, Label label) {
        Lvm.metadata(group + "/" + thinPool).requireRoom();
        clone(origin, id, label);
    }

    @Override
    public void clone(String origin, String id, Label label) {
        LVM.run(
                "lvcreate",
                "--snapshot",
                "--name",
                PREFIX + id,
                "--addtag",
                tag(label),
                SKIP_AT_BOOT,
                name(origin));
    }

    @Override
    public void relabel(Map<String, Label> objects, Label label) {
        var command = new ArrayList<>(List.of("lvchange", "--addtag", tag(label)));
        objects.values().stream()
                .filter(old -> !old.equals(label))
                .forEach(old -> command.addAll(List.of("--deltag", tag(old))));
        objects.keySet().forEach(id -> command.add(name(id)));
        LVM.run(command.toArray(String[]::new));
    }

    /// Removes the unused logical volumes, and returns the IDs of those that are gone. LVM refuses
    /// to remove one that is open, as it is while any namespace has it mounted.
    @Override
    public Set<String> destroyUnused(Set<String> unused, Set<String> spared) {
        var command = new ArrayList<>(List.of("lvremove", "--yes"));
        unused.forEach(id -> command.add(name(id)));
        var ended = LVM.attempt(command.toArray(String[]::new));
        var destroyed = new HashSet<>(unused);
        if (!ended.succeeded()) {
            LOG.info(
                    "Cannot remove all deleted volumes of {} yet: {}",
                    group,
                    ended.errors().strip());
            destroyed.removeAll(labels().keySet());
        }
        return destroyed;
    }

    LogicalVolume describe(String id) {
        return Lvm.volumes(name(id)).getFirst();
    }

    /// Activates a volume unless it is active, and returns its device.
    Path activate(String id) {
        var device = Path.of("/dev", name(id));
        if (!Files.exists(device)) {
            LVM.run("lvchange", "--activate=y", ALSO_SKIPPED, name(id));
        }
        return device;
    }

    /// Deactivates a volume.
    ///
    /// @return false if it is in use
    boolean deactivate(String id) {
        return LVM.attempt("lvchange", "--activate=n", name(id)).succeeded();
    }

    void extend(String id, long bytes) {
        LVM.run("lvextend", "--size", Lvm.size(bytes), name(id));
    }

    /// Cuts off the end of a volume whose file system has been shrunk.
    void truncate(String id, long bytes) {
        LVM.run("lvreduce", "--force", "--size", Lvm.size(bytes), name(id));
    }

    String name(String id) {
        return group + "/" + PREFIX + id;
    }

    private static String tag(Label label) {
        return TAG + label.text();
    }
}
