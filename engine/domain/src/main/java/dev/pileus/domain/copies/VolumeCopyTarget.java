package dev.pileus.domain.copies;

import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.domain.Urls;
import dev.pileus.domain.backups.PortableKeys;
import dev.pileus.domain.copies.CopyOperations.CopySubject;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.domain.volumes.CustomVolumeRefresh;
import dev.pileus.domain.volumes.VolumeCreation;
import java.util.List;
import java.util.Optional;

/// Creates or refreshes custom volumes on this member with what another server sends, under the
/// checks of an import. Thread-safe.
public final class VolumeCopyTarget {
    private final CopyOperations operations;
    private final VolumeDifferences differences;
    private final VolumeCreation creation;
    private final CustomVolumeRefresh refresh;

    public VolumeCopyTarget(
            CopyOperations operations,
            VolumeDifferences differences,
            VolumeCreation creation,
            CustomVolumeRefresh refresh) {
        this.operations = operations;
        this.differences = differences;
        this.creation = creation;
        this.refresh = refresh;
    }

    /// Starts an operation that receives a volume.
    public Operation receive(String project, String pool, NewVolume wanted, ReceiveRequest from) {
        var existing = refresh.existing(pool, project, wanted);
        var url = Urls.in(project, "storage-pools", pool, "volumes", "custom", wanted.name());
        return operations.start(
                new CopySubject("Creating storage volume", project, "storage_volumes", url),
                from.remote(),
                link -> {
                    var snapshots = snapshots(wanted, CopyOffer.receive(link, false));
                    var files = new IncomingFiles(differences, link, false);
                    if (existing.isPresent()) {
                        refresh.refreshFromOutside(
                                project,
                                existing.get(),
                                snapshots,
                                wanted.source().refreshExcludeOlder(),
                                files::update);
                    } else {
                        create(project, pool, wanted, snapshots.orElse(List.of()), files);
                    }
                    link.confirm();
                });
    }

    private void create(
            String project,
            String pool,
            NewVolume wanted,
            List<VolumeSnapshot> snapshots,
            IncomingFiles files) {
        var names = snapshots.stream().map(VolumeSnapshot::name).toList();
        creation.create(
                pool,
                project,
                new NewVolume(
                        wanted.name(),
                        wanted.type(),
                        wanted.contentType(),
                        wanted.description(),
                        PortableKeys.ofVolume(wanted.config()),
                        NewVolume.Source.NONE),
                snapshots,
                staged -> files.fill(staged, names));
    }

    /// Returns the source's snapshots; empty if either side leaves them out.
    private static Optional<List<VolumeSnapshot>> snapshots(NewVolume wanted, CopyOffer offer) {
        return offer.withSnapshots() && !wanted.source().volumeOnly()
                ? Optional.of(
                        offer.volumeSnapshots().stream().map(VolumeCopyTarget::portable).toList())
                : Optional.empty();
    }

    private static VolumeSnapshot portable(VolumeSnapshot snapshot) {
        return new VolumeSnapshot(
                snapshot.name(),
                snapshot.description(),
                PortableKeys.ofVolume(snapshot.config()),
                snapshot.contentType(),
                snapshot.createdAt(),
                snapshot.expiresAt());
    }
}
