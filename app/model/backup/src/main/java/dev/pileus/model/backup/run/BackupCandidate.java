package dev.pileus.model.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupItem.Kind;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An instance, custom volume or bucket that is to be exported. The components are those of its
/// [BackupItem].
record BackupCandidate(
        String project,
        String name,
        String pool,
        String member,
        boolean running,
        @Nullable Instance instance,
        @Nullable StorageVolume volume) {

    static BackupCandidate of(Instance instance) {
        var pool =
                disks(instance)
                        .filter(disk -> "/".equals(disk.get("path")))
                        .map(disk -> disk.getOrDefault("pool", ""))
                        .findFirst()
                        .orElse("");
        var member = instance.location().equals("none") ? "" : instance.location();
        return new BackupCandidate(
                instance.project(), instance.name(), pool, member, instance.isUp(), instance, null);
    }

    static BackupCandidate of(String project, String pool, StorageVolume volume) {
        return new BackupCandidate(
                project, volume.name(), pool, volume.location(), false, null, volume);
    }

    static Stream<Map<String, String>> disks(Instance instance) {
        return instance.expandedDevices().values().stream()
                .filter(device -> "disk".equals(device.get("type")));
    }

    BackupCandidate asRunning() {
        return new BackupCandidate(project, name, pool, member, true, instance, volume);
    }

    Kind kind() {
        if (volume == null) {
            return Kind.INSTANCE;
        }
        return volume.type().equals(StorageVolume.BUCKET) ? Kind.BUCKET : Kind.VOLUME;
    }

    boolean isBucket() {
        return kind() == Kind.BUCKET;
    }

    String label() {
        return BackupItem.label(kind(), project, pool, name, member);
    }

    Phrase title() {
        return BackupItem.title(kind(), project, pool, name, member);
    }

    String uuid() {
        var config = volume == null ? Objects.requireNonNull(instance).config() : volume.config();
        return config.getOrDefault("volatile.uuid", "");
    }

    DataIdentity identity() {
        return stored("archive", 0, "").identity();
    }

    /// Returns whether an instance is listed without its devices, since its member has not
    /// answered.
    boolean isBare() {
        return pool.isEmpty();
    }

    boolean isIso() {
        return volume != null && volume.contentType().equals(StorageVolume.ISO);
    }

    /// Returns whether it is the disk of a virtual machine, or a block volume.
    boolean isBlock() {
        return volume == null
                ? Objects.requireNonNull(instance).isVirtualMachine()
                : volume.contentType().equals(StorageVolume.BLOCK);
    }

    ArchiveFormat format(BackupSettings settings) {
        return isIso() ? ArchiveFormat.ISO : settings.format();
    }

    /// Returns whether the archive travels compressed, and is stored as a plain tarball.
    boolean isUnpackedFor(BackupStore store) {
        return store.deduplicates() && !isIso();
    }

    /// Reads the names of its snapshots; blocks.
    List<String> snapshots(ServerApi api) {
        if (isIso() || isBucket()) {
            return List.of();
        }
        return volume != null
                ? api.volumes().snapshots(pool, volume)
                : api.instances().snapshots(project, name).stream()
                        .map(InstanceSnapshot::name)
                        .toList();
    }

    ExportSource source() {
        return volume == null
                ? ExportSource.instance(project, name)
                : new ExportSource(project, pool, member, name, isBucket());
    }

    BackupItem stored(String file, long bytes, String sha256) {
        return new BackupItem(
                kind(), project, name, pool, member, uuid(), file, bytes, sha256, running, instance,
                volume);
    }
}
