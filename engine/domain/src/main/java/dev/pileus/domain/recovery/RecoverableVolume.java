package dev.pileus.domain.recovery;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.profiles.Devices.KnownNetworks;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import dev.pileus.domain.volumes.Volumes;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A custom volume without a row. It has no record, since all its files are the user's, so only its
/// name, its snapshots' names and a btrfs quota are known.
record RecoverableVolume(
        PoolVolume files,
        String project,
        String name,
        Map<String, String> config,
        List<String> snapshots,
        Instant foundAt)
        implements Recoverable {
    static RecoverableVolume read(PoolVolume files, String project, String name, Instant now) {
        var quota = files.countedUsage() == 0 ? 0 : files.usage(VolumeDriver.CURRENT).total();
        return new RecoverableVolume(
                files,
                project,
                name,
                quota == 0 ? Map.of() : Map.of("size", quota + "B"),
                Recoverable.named(files.snapshots()),
                now);
    }

    @Override
    public RecoveryFindings.Entry entry() {
        return new RecoveryFindings.Entry(files.pool(), project, "volume", name, snapshots.size());
    }

    @Override
    public List<String> missing(Reader reader, KnownNetworks networks) {
        return List.of();
    }

    @Override
    public Batch insert(Reader reader, ThisMember here) {
        if (!Projects.owner(reader, project, Feature.STORAGE_VOLUMES).name().equals(project)) {
            throw new ApiException(
                    400, "Project \"%s\" needs features.storage.volumes=true".formatted(project));
        }
        var rows =
                snapshots.stream()
                        .map(snapshot ->
                                new StoredVolumeSnapshot(
                                        0, snapshot, "", config, foundAt, null, true, 0))
                        .toList();
        return Volumes.recovered(
                new StoredVolume(
                        0,
                        files.pool(),
                        project,
                        name,
                        here.id(),
                        here.name(),
                        "",
                        config,
                        foundAt,
                        rows,
                        true,
                        0,
                        files.has(PoolFeature.SHARED)));
    }
}
