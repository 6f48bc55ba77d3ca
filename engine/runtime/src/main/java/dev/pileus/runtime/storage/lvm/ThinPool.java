package dev.pileus.runtime.storage.lvm;

import static dev.pileus.runtime.storage.lvm.Lvm.LVM;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.labels.LoopFile;
import dev.pileus.runtime.storage.lvm.Lvm.Group;
import dev.pileus.runtime.storage.lvm.Lvm.LogicalVolume;
import dev.pileus.runtime.storage.lvm.LvmSource.Backing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The LVM thin pool and volume group that hold a storage pool. The tag `pileus_owner` on the thin
/// pool identifies the member and the storage pool. A thin pool or group that the driver creates
/// gets the tag `pileus_created` in the same command.
final class ThinPool {
    static final String FORCE_REUSE = "lvm.vg.force_reuse";
    static final String GROUP_METADATA = "lvm.metadata_size";
    static final String POOL_METADATA = "lvm.thinpool_metadata_size";

    private static final Logger LOG = LoggerFactory.getLogger(ThinPool.class);
    private static final StorageTool LOSETUP = new StorageTool("losetup", "mount");
    private static final String OWNER = "pileus_owner=";
    private static final List<String> STOCK_TAGS = List.of("incus_pool", "lxd_pool");

    /// The bytes of a loop file that LVM's header and rounding may leave unallocated.
    private static final long SLACK = 16 << 20;

    private final LvmSource source;
    private final LoopFile loop;
    private final Map<String, String> config;
    private final String ownerTag;
    private final String createdTag;

    ThinPool(LvmSource source, LoopFile loop, Map<String, String> config) {
        this.source = source;
        this.loop = loop;
        this.config = config;
        var owner =
                UUID.nameUUIDFromBytes(
                        (loop.stateDir() + " " + loop.pool()).getBytes(StandardCharsets.UTF_8));
        this.ownerTag = OWNER + owner;
        this.createdTag = "pileus_created=" + owner;
    }

    /// Creates or takes over the volume group and the thin pool. A new group is removed on failure.
    void create() {
        var group = Lvm.group(source.group());
        if (source.backing() == Backing.EXISTING) {
            createIn(
                    group.orElseThrow(() ->
                            new ApiException(
                                    400,
                                    "The requested volume group \"%s\" does not exist"
                                            .formatted(source.group()))));
        } else if (group.isPresent()) {
            createIn(
                    group.filter(found -> found.tags().contains(createdTag))
                            .orElseThrow(() ->
                                    new ApiException(
                                            400,
                                            "A volume group named \"%s\" already exists; name it as source, or set lvm.vg_name to another name"
                                                    .formatted(source.group()))));
        } else {
            var device = prepareDevice();
            try {
                createGroup(device);
                createThinPool();
            } catch (ApiException e) {
                delete();
                throw e;
            }
        }
    }

    private String prepareDevice() {
        if (source.backing() == Backing.LOOP_FILE) {
            if (!loop.holdsData()) {
                detach();
            }
            loop.create(config);
            return attach();
        }
        if (!PoolDevice.isBlockDevice(source.device())) {
            throw new ApiException(
                    400,
                    "%s is not a block device; custom loop file locations are not supported"
                            .formatted(source.device()));
        }
        PoolDevice.requireEmpty(source.device(), config);
        return source.device().toString();
    }

    private void createGroup(String device) {
        var command = new ArrayList<>(List.of("vgcreate", "--addtag", createdTag));
        if (bytes(GROUP_METADATA) > 0) {
            command.addAll(List.of("--metadatasize", Lvm.size(bytes(GROUP_METADATA))));
        }
        command.addAll(List.of(source.group(), device));
        LVM.run(command.toArray(String[]::new));
    }

    private void createIn(Group group) {
        var volumes = Lvm.volumes(source.group());
        var existing = find(volumes);
        if (!Flags.isOn(config.getOrDefault(FORCE_REUSE, ""))) {
            if (volumes.size() > existing.stream().count()) {
                throw new ApiException(
                        400, "Volume group \"%s\" is not empty".formatted(source.group()));
            }
            if (STOCK_TAGS.stream().anyMatch(group.tags()::contains)) {
                throw new ApiException(
                        400,
                        "Volume group \"%s\" is already used by Incus or LXD"
                                .formatted(source.group()));
            }
        }
        existing.ifPresentOrElse(this::takeOver, this::createThinPool);
    }

    private void takeOver(LogicalVolume thinPool) {
        if (!new LvmStore(source.group(), source.thinPool()).labels().isEmpty()
                || thinPool.tags().stream()
                        .anyMatch(tag -> tag.startsWith(OWNER) && !tag.equals(ownerTag))) {
            throw new ApiException(
                    400,
                    "Thin pool \"%s\" is used by another storage pool"
                            .formatted(source.thinPoolPath()));
        }
        if (!thinPool.tags().contains(ownerTag)) {
            if (bytes("size") > 0) {
                throw new ApiException(400, "Cannot specify size when using an existing thin pool");
            }
            LVM.run("lvchange", "--addtag", ownerTag, source.thinPoolPath());
        }
    }

    private void createThinPool() {
        var command =
                new ArrayList<>(
                        List.of(
                                "lvcreate",
                                "--yes",
                                "--type=thin-pool",
                                "--zero=y",
                                "--name",
                                source.thinPool(),
                                "--addtag",
                                ownerTag,
                                "--addtag",
                                createdTag));
        command.add(
                source.backing() != Backing.LOOP_FILE && bytes("size") > 0
                        ? "--size=" + Lvm.size(bytes("size"))
                        : "--extents=100%FREE");
        if (bytes(POOL_METADATA) > 0) {
            command.add("--poolmetadatasize=" + Lvm.size(bytes(POOL_METADATA)));
        }
        command.add(source.group());
        LVM.run(command.toArray(String[]::new));
    }

    /// Attaches the loop file, activates the thin pool, and lets both grow to the key `size`.
    void activate() {
        var device = "";
        if (source.backing() == Backing.LOOP_FILE) {
            loop.grow(config);
            device = attach();
        }
        var thinPool =
                find(Lvm.volumes(source.group()))
                        .filter(this::isOwn)
                        .orElseThrow(() ->
                                new ApiException(
                                        500,
                                        "The thin pool \"%s\" is missing, or does not belong to this storage pool"
                                                .formatted(source.thinPoolPath())));
        LVM.run("lvchange", "--activate=y", source.thinPoolPath());
        if (source.backing() == Backing.LOOP_FILE) {
            fillLoopFile(device);
        } else if (bytes("size") > thinPool.size()) {
            LVM.run("lvextend", "--size", Lvm.size(bytes("size")), source.thinPoolPath());
        }
    }

    private void fillLoopFile(String device) {
        var allocated =
                Lvm.group(source.group()).map(group -> group.size() - group.free()).orElse(0L);
        if (loop.bytes() - allocated > SLACK + bytes(GROUP_METADATA)) {
            LOSETUP.run("--set-capacity", device);
            LVM.run("pvresize", device);
            LVM.run("lvextend", "--extents=+100%FREE", source.thinPoolPath(), device);
        }
    }

    /// Deactivates the volume group and detaches its loop device, if the pool is in a loop file.
    /// Other volume groups are left to the host.
    void deactivate() {
        if (source.backing() == Backing.LOOP_FILE
                && Lvm.group(source.group())
                        .filter(group -> group.tags().contains(createdTag))
                        .isPresent()) {
            LVM.run("vgchange", "--activate=n", source.group());
            detach();
        }
    }

    /// Attaches the loop file, if the storage pool has been created in one, and returns whether the
    /// thin pool exists and belongs to this storage pool.
    boolean open() {
        if (source.backing() == Backing.LOOP_FILE
                && config.containsKey(LvmSource.SOURCE)
                && loop.holdsData()) {
            attach();
        }
        return Lvm.group(source.group()).isPresent()
                && find(Lvm.volumes(source.group())).filter(this::isOwn).isPresent();
    }

    /// Removes the thin pool and the volume group, each only if the driver created it and it is
    /// empty.
    void delete() {
        var group = Lvm.group(source.group());
        if (group.isPresent()) {
            find(Lvm.volumes(source.group())).filter(this::isOwn).ifPresent(this::deleteThinPool);
            if (group.get().tags().contains(createdTag)) {
                deleteGroup();
            }
        }
        if (source.backing() == Backing.LOOP_FILE && loop.exists() && !loop.holdsData()) {
            detach();
            loop.delete();
        }
    }

    private void deleteThinPool(LogicalVolume thinPool) {
        var inside =
                Lvm.volumes(source.group()).stream()
                        .filter(volume -> volume.pool().equals(source.thinPool()))
                        .toList();
        if (inside.stream().anyMatch(LvmStore::isLabelled)) {
            throw new ApiException(400, "A deleted volume of the storage pool is still in use");
        }
        if (thinPool.tags().contains(createdTag) && inside.isEmpty()) {
            LVM.run("lvremove", "--yes", source.thinPoolPath());
        } else {
            LVM.run(
                    "lvchange",
                    "--deltag",
                    ownerTag,
                    "--deltag",
                    createdTag,
                    source.thinPoolPath());
        }
    }

    private void deleteGroup() {
        if (!Lvm.volumes(source.group()).isEmpty()) {
            LOG.warn(
                    "Keeping volume group {}, because it holds volumes that are not of storage pool {}",
                    source.group(),
                    loop.pool());
            LVM.run("vgchange", "--deltag", createdTag, source.group());
            return;
        }
        var devices = Lvm.devices(source.group());
        LVM.run("vgremove", source.group());
        // Removes the physical volume only if it is the only one; otherwise the administrator has
        // added devices.
        if (devices.size() == 1) {
            LVM.run("pvremove", devices.getFirst());
        }
    }

    private Optional<LogicalVolume> find(List<LogicalVolume> volumes) {
        return volumes.stream()
                .filter(volume -> volume.isThinPool() && volume.name().equals(source.thinPool()))
                .findAny();
    }

    private boolean isOwn(LogicalVolume thinPool) {
        return thinPool.tags().contains(ownerTag);
    }

    private String attach() {
        return LOSETUP.run("--find", "--show", "--nooverlap", loop.path().toString()).strip();
    }

    private void detach() {
        if (loop.exists()) {
            LOSETUP.run("--noheadings", "--output=NAME", "--associated", loop.path().toString())
                    .lines()
                    .forEach(device -> LOSETUP.run("--detach", device.strip()));
        }
    }

    private long bytes(String key) {
        return config.getOrDefault(key, "").isEmpty()
                ? 0
                : VolumeSizes.bytes(config.getOrDefault(key, ""));
    }
}
