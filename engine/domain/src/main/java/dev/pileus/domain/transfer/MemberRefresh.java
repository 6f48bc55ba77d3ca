package dev.pileus.domain.transfer;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.transfer.DifferencePulls.Origin;
import dev.pileus.domain.transfer.Differences.Fingerprint;
import dev.pileus.domain.transfer.VolumeRefresh.RefreshSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One refresh from a member of this cluster. On a `dir` pool, where a clone would be a full copy,
/// a refresh that resumes an earlier pull makes its clone of hard links.
///
/// Making and removing those links alters the change time of every file, so the new receipt can be
/// made only after the commit. Until then, the rest of the fingerprint shows other writers.
final class MemberRefresh implements RefreshSource {
    private final DifferencePulls pulls;
    private final VolumeDifferences differences;
    private final Resumptions resumptions;
    private final Origin origin;
    private final PoolVolume target;
    private @Nullable PulledFiles linked;
    private @Nullable PulledFiles arrived;

    private record PulledFiles(String pull, Fingerprint fingerprint) {
        boolean matches(Optional<Fingerprint> files) {
            return files.isPresent()
                    && files.get().apartFromLinks().equals(fingerprint.apartFromLinks());
        }
    }

    MemberRefresh(
            DifferencePulls pulls,
            VolumeDifferences differences,
            Resumptions resumptions,
            Origin origin,
            PoolVolume target) {
        this.pulls = pulls;
        this.differences = differences;
        this.resumptions = resumptions;
        this.origin = origin;
        this.target = target;
    }

    @Override
    public void createClone(PoolVolume volume, PoolVolume clone) throws InterruptedException {
        // New snapshots are replayed into the volume's own files, which the clone must not share.
        if (!volume.has(PoolFeature.COPY_ON_WRITE) && origin.parts().size() == 1) {
            var files = differences.fingerprint(volume);
            var earlier = resumptions.takeReceipt(origin, volume, files);
            if (earlier.isPresent() && differences.link(volume, clone)) {
                linked = new PulledFiles(earlier.get(), files.orElseThrow());
                return;
            }
        }
        RefreshSource.super.createClone(volume, clone);
    }

    @Override
    public void update(PoolVolume clone, List<String> snapshots) throws InterruptedException {
        var before = linked;
        if (before == null) {
            pulls.pull(origin, clone, snapshots);
            return;
        }
        var kept = pulls.pullIntoLinks(origin, clone, before.pull());
        var files = differences.fingerprint(clone);
        if (!before.matches(differences.fingerprint(target))) {
            throw new ApiException(409, "The target was changed during the refresh");
        }
        if (kept.isPresent() && files.isPresent()) {
            arrived = new PulledFiles(kept.get(), files.get());
        }
    }

    /// Makes the receipt for a clone of hard links, once that has replaced the target's files.
    void committed() throws InterruptedException {
        var pulled = arrived;
        if (pulled != null) {
            var files = differences.fingerprint(target);
            if (pulled.matches(files)) {
                resumptions.putReceipt(origin, target, files, pulled.pull());
            }
        }
    }
}
