package dev.pileus.runtime.storage.zfs;

import static dev.pileus.runtime.storage.zfs.Zfs.ZFS;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.labels.Label;
import dev.pileus.runtime.storage.labels.LabelStore;
import dev.pileus.runtime.storage.labels.LabelledPool;
import dev.pileus.runtime.storage.zfs.Zfs.Dataset;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The datasets of a pool: file systems named `PARENT/ID`, and snapshots named `PARENT/…@ID`.
/// Labels are in the user property `pileus:label`.
///
/// Nothing is ever renamed, because `zfs rename` unmounts all clones of a dataset. Snapshots
/// without a label, such as those of backup tools, are never destroyed, and keep their file system
/// alive.
final class ZfsStore implements LabelStore {
    private static final Logger LOG = LoggerFactory.getLogger(ZfsStore.class);
    private static final String LABEL = "pileus:label";

    /// The property that keeps `zfs mount -a` from mounting a volume at the path of a former name.
    private static final String MANUAL_MOUNT = "canmount=noauto";

    /// The `usedbydataset` size, in bytes, above which a deleted file system is rolled back to its
    /// last snapshot to free space. One without data of its own takes less.
    private static final long OVERHEAD = 1 << 20;

    private final String parent;

    /// The full names of snapshots by ID. They change when a clone is promoted.
    private final Map<String, String> snapshots = new HashMap<>();

    ZfsStore(String parent) {
        this.parent = parent;
    }

    String parent() {
        return parent;
    }

    /// Returns the full ZFS name of the file system or snapshot with this ID.
    synchronized String name(String id) {
        return snapshots.getOrDefault(id, parent + "/" + id);
    }

    @Override
    public synchronized Map<String, Label> labels() {
        var labels = new HashMap<String, Label>();
        read(LABEL).stream()
                .filter(this::isLabelled)
                .forEach(dataset -> labels.put(id(dataset), Label.parse(dataset.get(LABEL))));
        return labels;
    }

    private List<Dataset> read(String properties) {
        var all = Zfs.tree(parent, properties);
        snapshots.clear();
        all.stream()
                .filter(dataset -> dataset.isSnapshot() && isLabelled(dataset))
                .forEach(snapshot -> snapshots.put(id(snapshot), snapshot.name()));
        return all;
    }

    private boolean isLabelled(Dataset dataset) {
        return !dataset.get(LABEL).isEmpty()
                && dataset.fileSystem().lastIndexOf('/') == parent.length();
    }

    private static String id(Dataset dataset) {
        return dataset.name()
                .substring(dataset.name().lastIndexOf(dataset.isSnapshot() ? '@' : '/') + 1);
    }

    private static String property(Label label) {
        return LABEL + "=" + label.text();
    }

    @Override
    public void create(String id, Label label, long bytes) {
        ZFS.run(
                "create",
                "-o",
                property(label),
                "-o",
                MANUAL_MOUNT,
                "-o",
                "refquota=" + (bytes == 0 ? "none" : bytes),
                name(id));
    }

    @Override
    public synchronized void snapshot(String origin, String id, Label label) {
        var name = name(origin) + "@" + id;
        ZFS.run("snapshot", "-o", property(label), name);
        snapshots.put(id, name);
    }

    @Override
    public synchronized void clone(String origin, String id, Label label) {
        var base = origin;
        if (!snapshots.containsKey(origin)) {
            base = LabelledPool.newId();
            snapshot(origin, base, Label.UNUSED);
        }
        ZFS.run("clone", "-o", property(label), "-o", MANUAL_MOUNT, name(base), name(id));
    }

    @Override
    public void relabel(Map<String, Label> objects, Label label) {
        objects.keySet().forEach(id -> ZFS.run("set", property(label), name(id)));
    }

    @Override
    public synchronized Set<String> destroyUnused(Set<String> unused, Set<String> spared) {
        var destroyed = new HashSet<String>();
        var failed = new HashSet<String>();
        while (true) {
            var tree = new Tree(read(LABEL + ",origin,createtxg,usedbydataset"), spared);
            var leaves =
                    tree.unused().stream()
                            .filter(dataset ->
                                    tree.isLeaf(dataset) && !failed.contains(dataset.name()))
                            .toList();
            for (var leaf : leaves) {
                if (succeeds("destroy", leaf.name())) {
                    destroyed.add(id(leaf));
                } else {
                    failed.add(leaf.name());
                }
            }
            if (leaves.isEmpty() && !promoteOne(tree, failed)) {
                dropOwnData(tree);
                return destroyed;
            }
        }
    }

    /// Runs `zfs promote` on one live clone of a deleted file system, and returns whether it found
    /// one. Otherwise the files that the clone has deleted since would take space for as long as it
    /// exists.
    private boolean promoteOne(Tree tree, Set<String> failed) {
        for (var dataset : tree.unused()) {
            for (var snapshot : tree.snapshots(dataset).reversed()) {
                for (var clone : tree.clones(snapshot)) {
                    if (isLabelled(clone) && !isUnused(clone) && !failed.contains(clone.name())) {
                        if (!succeeds("promote", clone.name())) {
                            failed.add(clone.name());
                        }
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /// Rolls deleted file systems that snapshots keep alive back to their last snapshot, to free
    /// the data written since.
    private static void dropOwnData(Tree tree) {
        for (var dataset : tree.unused()) {
            var kept = tree.snapshots(dataset);
            if (!kept.isEmpty() && dataset.number("usedbydataset") > OVERHEAD) {
                succeeds("rollback", kept.getLast().name());
            }
        }
    }

    private static boolean succeeds(String command, String dataset) {
        try {
            Zfs.runWhenIdle(ZFS, Duration.ofSeconds(1), command, dataset);
            return true;
        } catch (ApiException e) {
            LOG.info("Cannot {} {} yet: {}", command, dataset, e.text());
            return false;
        }
    }

    private boolean isUnused(Dataset dataset) {
        return isLabelled(dataset) && dataset.get(LABEL).equals(Label.UNUSED.text());
    }

    /// The dependencies between the datasets at one moment.
    private final class Tree {
        private final List<Dataset> unused;
        private final Map<String, List<Dataset>> snapshotsByFileSystem;
        private final Map<String, List<Dataset>> clonesByOrigin;

        Tree(List<Dataset> all, Set<String> spared) {
            unused =
                    all.stream()
                            .filter(dataset -> isUnused(dataset) && !spared.contains(id(dataset)))
                            .toList();
            snapshotsByFileSystem =
                    all.stream()
                            .filter(Dataset::isSnapshot)
                            .sorted(
                                    Comparator.comparingLong(
                                            snapshot -> snapshot.number("createtxg")))
                            .collect(Collectors.groupingBy(Dataset::fileSystem));
            clonesByOrigin =
                    all.stream().collect(Collectors.groupingBy(dataset -> dataset.get("origin")));
        }

        List<Dataset> unused() {
            return unused;
        }

        /// Returns the snapshots of a file system, oldest first.
        List<Dataset> snapshots(Dataset dataset) {
            return snapshotsByFileSystem.getOrDefault(dataset.name(), List.of());
        }

        List<Dataset> clones(Dataset snapshot) {
            return clonesByOrigin.getOrDefault(snapshot.name(), List.of());
        }

        boolean isLeaf(Dataset dataset) {
            return snapshots(dataset).isEmpty() && clones(dataset).isEmpty();
        }
    }
}
