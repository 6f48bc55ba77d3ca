package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.domain.backups.InstanceAccess;
import dev.pileus.domain.backups.VolumeAccess;
import dev.pileus.domain.copies.CopyLink.Selection;
import dev.pileus.domain.copies.CopyOffer.OfferedInstance;
import dev.pileus.domain.copies.CopyOperations.CopySubject;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.transfer.DifferencePulls;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.VolumeSnapshotsService;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Sends this member's instances and custom volumes to other servers, and never changes them. An
/// operation succeeds only once the target has confirmed, since a client that moves then deletes
/// the source. Thread-safe.
public final class CopySource {
    /// The maximum size, in bytes, of the description of existing files that the target sends for a
    /// refresh, and that this member stores during the copy. It suffices for ten million files or
    /// five terabytes.
    private static final long LARGEST_DESCRIPTION = 1L << 30;

    private final CopyOperations operations;
    private final VolumeDifferences differences;
    private final InstanceAccess instances;
    private final VolumeAccess volumes;

    public CopySource(
            CopyOperations operations,
            VolumeDifferences differences,
            InstanceAccess instances,
            VolumeAccess volumes) {
        this.operations = operations;
        this.differences = differences;
        this.instances = instances;
        this.volumes = volumes;
    }

    /// The body of a request to send an instance, a volume or a snapshot.
    ///
    /// @param target null if the other server, or the client, connects to this one
    public record SendRequest(
            boolean migration,
            boolean live,
            boolean instanceOnly,
            boolean containerOnly,
            boolean volumeOnly,
            boolean allowInconsistent,
            @Nullable RemoteOperation target) {
        private boolean withSnapshots() {
            return !instanceOnly && !containerOnly && !volumeOnly;
        }
    }

    /// Starts an operation that sends an instance, or one of its snapshots, to another server.
    ///
    /// @param snapshot the snapshot to send instead of the instance, or [VolumeDriver#CURRENT]
    /// @throws ApiException 400 for a live migration, 404 if the snapshot is missing
    public Operation sendInstance(StoredInstance instance, String snapshot, SendRequest wanted) {
        if (!snapshot.isEmpty()) {
            var _ = instances.snapshots().get(instance, snapshot);
        } else if (wanted.live() && instances.isUp(instance)) {
            throw liveRefusal();
        }
        return start(
                new CopySubject(
                        "Migrating instance", instance.project(), "instances", instance.url()),
                wanted,
                link ->
                        instances
                                .locks()
                                .<RuntimeException>alone(
                                        instance.id(),
                                        held -> instance(held.row(), snapshot, wanted, link)));
    }

    /// Starts an operation that sends a custom volume, or one of its snapshots, to another server.
    ///
    /// @param project the request's project, which may share the volumes of another
    /// @param snapshot the snapshot to send instead of the volume, or [VolumeDriver#CURRENT]
    /// @throws ApiException 404 if the snapshot is missing
    public Operation sendVolume(
            String project, StoredVolume volume, String snapshot, SendRequest wanted) {
        if (!snapshot.isEmpty()) {
            var _ = VolumeSnapshotsService.known(volume, snapshot);
        }
        var url = volumes.service().url(volume);
        return start(
                new CopySubject("Migrating storage volume", project, "storage_volumes", url),
                wanted,
                link ->
                        volumes.locks()
                                .<RuntimeException>alone(
                                        volume.id(),
                                        held -> volume(held.row(), snapshot, wanted, link)));
    }

    static ApiException liveRefusal() {
        return new ApiException(
                400,
                "Unable to perform live container migration: stop the instance, or copy its files with --stateless");
    }

    private Operation start(
            CopySubject subject, SendRequest wanted, CopyOperations.CopyJob sending) {
        return operations.start(
                subject,
                Optional.ofNullable(wanted.target()),
                link -> {
                    sending.run(link);
                    link.awaitConfirmation();
                });
    }

    private void instance(long id, String snapshot, SendRequest wanted, CopyLink link)
            throws InterruptedException {
        var instance = instances.reload(id);
        if (!snapshot.isEmpty()) {
            var _ = instances.snapshots().get(instance, snapshot);
        }
        var all = snapshot.isEmpty() && wanted.withSnapshots();
        var running = snapshot.isEmpty() && instances.isUp(instance);
        var offered =
                new OfferedInstance(
                        instance.own(),
                        running,
                        all ? instances.snapshots().list(instance) : List.of());
        var files = instances.volumes().whole(instance);
        var freezer =
                wanted.allowInconsistent() ? Freezer.NONE : instances.power().freezer(instance);
        send(
                new CopyOffer(all, offered, List.of()),
                new OfferedFiles(files, id, snapshot, running, freezer),
                link);
    }

    private void volume(long id, String snapshot, SendRequest wanted, CopyLink link)
            throws InterruptedException {
        var volume = volumes.reload(id);
        if (!snapshot.isEmpty()) {
            var _ = VolumeSnapshotsService.known(volume, snapshot);
        }
        var files = volumes.files(volume);
        var all = snapshot.isEmpty() && wanted.withSnapshots();
        var snapshots = all ? volumes.snapshots(volume) : List.<VolumeSnapshot>of();
        // Always treats a custom volume's current files as in use, since an instance can start to
        // use it at any time.
        var freezer = wanted.allowInconsistent() ? Freezer.NONE : volumes.freezer(volume);
        var offered = new OfferedFiles(files, id, snapshot, snapshot.isEmpty(), freezer);
        send(new CopyOffer(all, null, snapshots), offered, link);
    }

    /// The volume whose files a copy sends, and whether they may change meanwhile.
    ///
    /// @param last the snapshot that becomes the target's current files, or [VolumeDriver#CURRENT]
    private record OfferedFiles(
            PoolVolume volume, long row, String last, boolean inUse, Freezer freezer) {}

    private void send(CopyOffer offer, OfferedFiles files, CopyLink link)
            throws InterruptedException {
        link.send(offer);
        var selection = link.receive(Selection.class);
        if (!Set.copyOf(offer.snapshotNames()).containsAll(selection.snapshots())) {
            throw CopyFrames.malformed();
        }
        try (var outgoing =
                selection.described()
                        ? differences.to(link.receiveStream(LARGEST_DESCRIPTION))
                        : differences.toEmpty()) {
            for (var snapshot : selection.snapshots()) {
                outgoing.send(files.volume(), snapshot, link::sendStream);
            }
            if (files.inUse()) {
                DifferencePulls.sendOwnFiles(
                        outgoing, files.volume(), files.row(), files.freezer(), link::sendStream);
            } else {
                outgoing.send(files.volume(), files.last(), link::sendStream);
            }
        } catch (IOException e) {
            throw new ApiException(500, "Cannot read what the target has: " + e.getMessage());
        }
    }
}
