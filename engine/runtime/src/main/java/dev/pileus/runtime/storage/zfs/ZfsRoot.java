package dev.pileus.runtime.storage.zfs;

import static dev.pileus.runtime.storage.zfs.Zfs.ZFS;
import static dev.pileus.runtime.storage.zfs.Zfs.ZPOOL;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.labels.LoopFile;
import dev.pileus.runtime.storage.zfs.Zfs.Dataset;
import dev.pileus.runtime.storage.zfs.ZfsSource.Backing;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The zpool or dataset that holds a storage pool. Its user property `pileus:owner` names the
/// member and the pool. If the driver creates it, the same command also sets `pileus:created`.
final class ZfsRoot {
    private static final Logger LOG = LoggerFactory.getLogger(ZfsRoot.class);
    private static final String OWNER = "pileus:owner";
    private static final String CREATED = "pileus:created";

    /// The largest `referenced` size, in bytes, at which a ZFS file system counts as empty.
    private static final long EMPTY = 1 << 20;

    private final ZfsSource source;
    private final LoopFile loop;
    private final String dataset;
    private final String owner;

    ZfsRoot(ZfsSource source, LoopFile loop) {
        this.source = source;
        this.loop = loop;
        this.dataset = source.dataset();
        this.owner = loop.stateDir() + " " + loop.pool();
    }

    /// Returns whether the dataset is imported and belongs to this pool.
    boolean isOwn() {
        return Zfs.exists(dataset) && Zfs.get(dataset, OWNER).get(OWNER).equals(owner);
    }

    private boolean wasCreated() {
        return Zfs.get(dataset, CREATED).get(CREATED).equals(owner);
    }

    /// Creates or takes over the dataset, and creates the parent of the volumes in it.
    void create(Map<String, String> config) {
        if (isOwn()) {
            requireEmpty(List.of(dataset, source.volumes()));
        } else if (source.backing() == Backing.EXISTING) {
            takeOver();
        } else {
            createZpool(config);
        }
        if (!Zfs.exists(source.volumes())) {
            var command =
                    new ArrayList<>(
                            List.of(
                                    "create",
                                    "-o",
                                    "mountpoint=none",
                                    "-o",
                                    "setuid=on",
                                    "-o",
                                    "exec=on",
                                    "-o",
                                    "devices=on"));
            if (!Zfs.isFuse()) {
                command.addAll(
                        List.of("-o", "acltype=posixacl", "-o", "xattr=sa", "-o", "relatime=on"));
            }
            command.add(source.volumes());
            ZFS.run(command.toArray(String[]::new));
        }
    }

    private void takeOver() {
        // Refuses to import the zpool: that would mount its file systems before they could be
        // checked.
        if (!Zfs.isImported(source.zpool())) {
            throw new ApiException(
                    400,
                    "The zpool \"%s\" does not exist, or is not imported"
                            .formatted(source.zpool()));
        }
        if (!Zfs.exists(dataset)) {
            ZFS.run(
                    "create",
                    "-o",
                    "mountpoint=none",
                    "-o",
                    OWNER + "=" + owner,
                    "-o",
                    CREATED + "=" + owner,
                    dataset);
            return;
        }
        if (!Zfs.get(dataset, OWNER).get(OWNER).isEmpty()) {
            throw new ApiException(
                    400, "\"%s\" is used by another storage pool".formatted(dataset));
        }
        requireEmpty(List.of(dataset));
        Zfs.set(dataset, OWNER, owner);
    }

    private void requireEmpty(List<String> allowed) {
        if (holdsData(allowed)) {
            throw new ApiException(
                    400,
                    "Provided ZFS pool (or dataset) isn't empty; \"zfs list -r -t all %s\" shows what it holds"
                            .formatted(dataset));
        }
    }

    /// Returns whether the dataset has files, or there are other datasets than the allowed ones.
    private boolean holdsData(List<String> allowed) {
        var tree = Zfs.tree(dataset, "type,referenced,mounted,mountpoint");
        var root = tree.getFirst();
        var files =
                root.get("mounted").equals("yes") && root.get("mountpoint").startsWith("/")
                        ? new File(root.get("mountpoint")).list()
                        : null;
        return !tree.stream().map(Dataset::name).allMatch(allowed::contains)
                || !root.get("type").equals("filesystem")
                || root.number("referenced") > EMPTY
                || (files != null && files.length > 0);
    }

    private void createZpool(Map<String, String> config) {
        if (Zfs.isImported(dataset)) {
            throw new ApiException(
                    400,
                    "A zpool named \"%s\" already exists; name it as source, or set zfs.pool_name to another name"
                            .formatted(dataset));
        }
        var command =
                new ArrayList<>(
                        List.of(
                                "create",
                                "-m",
                                "none",
                                "-O",
                                "compression=on",
                                "-O",
                                OWNER + "=" + owner,
                                "-O",
                                CREATED + "=" + owner));
        if (source.backing() == Backing.LOOP_FILE) {
            loop.create(config);
            command.addAll(List.of("-o", "cachefile=none"));
        } else {
            prepareDevices(config);
            if (Flags.isOn(config.getOrDefault("source.wipe", ""))) {
                command.add("-f");
            }
        }
        if (!Zfs.isFuse()) {
            command.addAll(List.of("-o", "autotrim=on"));
        }
        command.add(dataset);
        command.addAll(source.layout());
        source.devices().forEach(device -> command.add(device.toString()));
        try {
            ZPOOL.run(command.toArray(String[]::new));
        } catch (ApiException e) {
            deleteBlankLoopFile();
            throw e;
        }
    }

    private void prepareDevices(Map<String, String> config) {
        for (var device : source.devices()) {
            if (!PoolDevice.isBlockDevice(device)) {
                throw new ApiException(
                        400,
                        "%s is not a block device; custom loop file locations are not supported"
                                .formatted(device));
            }
        }
        source.devices().forEach(device -> PoolDevice.requireEmpty(device, config));
    }

    void deleteBlankLoopFile() {
        if (source.backing() == Backing.LOOP_FILE && !loop.holdsData()) {
            loop.delete();
        }
    }

    /// Imports the zpool unless it is imported.
    void importZpool() {
        if (Zfs.isImported(source.zpool())) {
            return;
        }
        var command = new ArrayList<>(List.of("import"));
        if (!Zfs.isFuse()) {
            command.add("-N");
        }
        if (source.backing() == Backing.LOOP_FILE) {
            // Forces the import: no other host can be using the loop file, but this host's ID may
            // have changed.
            command.addAll(
                    List.of(
                            "-f",
                            "-o",
                            "cachefile=none",
                            "-d",
                            String.valueOf(loop.path().getParent())));
        }
        command.add(source.zpool());
        ZPOOL.run(command.toArray(String[]::new));
    }

    /// Returns the name of a dataset or snapshot that still exists below the pool's `volumes`
    /// dataset; empty if there is none.
    Optional<String> leftover() {
        return Zfs.exists(source.volumes())
                ? Zfs.tree(source.volumes(), "type").stream()
                        .skip(1)
                        .map(Dataset::name)
                        .reduce((_, last) -> last)
                : Optional.empty();
    }

    /// Destroys the dataset if the driver created it and it holds nothing else; otherwise releases
    /// it. It must be this pool's, and the volumes must be gone.
    void delete() {
        leftover()
                .ifPresent(name -> {
                    throw new ApiException(400, "ZFS pool has leftover datasets: " + name);
                });
        if (Zfs.exists(source.volumes())) {
            ZFS.run("destroy", source.volumes());
        }
        var created = wasCreated();
        if (!created || holdsData(List.of(dataset))) {
            if (created) {
                LOG.warn(
                        "Keeping {}, because it holds data that is not of storage pool {}",
                        dataset,
                        loop.pool());
                ZFS.run("inherit", CREATED, dataset);
            }
            ZFS.run("inherit", OWNER, dataset);
        } else if (!dataset.equals(source.zpool())) {
            ZFS.run("destroy", dataset);
        } else {
            Zfs.runWhenIdle(ZPOOL, Zfs.PATIENCE, "destroy", dataset);
            if (source.backing() == Backing.LOOP_FILE) {
                loop.delete();
            }
        }
    }
}
