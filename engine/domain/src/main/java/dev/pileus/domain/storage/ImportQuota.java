package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Limits the files that arrive from outside the cluster.
///
/// With soft quotas, a volume or its snapshots may hold more than its size: it may have been shrunk
/// since. They are therefore written first, and bounded by the project's disk limit instead.
///
/// @param projectLimit the largest size in bytes that the project allows a volume in this pool
public record ImportQuota(VolumeSettings settings, OptionalLong projectLimit) {
    /// Creates a volume, replacing an existing one, fills it, and gives it its size.
    ///
    /// @throws ApiException 400 if the files exceed what the project allows
    public void fill(PoolVolume staged, VolumeFiller files) throws InterruptedException {
        staged.createToFill(settings);
        if (isChecked(staged)) {
            // Leaves room for two states, since deleted files count until the next commit.
            staged.resize(2 * ceiling());
        }
        files.fill(staged);
        check(staged);
        staged.filled(settings);
    }

    /// Checks a filled volume and its snapshots, with their nested subvolumes.
    ///
    /// @throws ApiException 400 if the files exceed what the project allows
    public void check(PoolVolume staged) {
        if (!isChecked(staged)) {
            return;
        }
        var counted = staged.countedUsage();
        var used = counted > 0 ? counted : staged.usage(VolumeDriver.CURRENT).used();
        if (used > PoolVolume.withMargin(settings.size())) {
            throw new ApiException(
                    400,
                    "The files take more than the volume's size of %s, which a project with a disk limit does not allow"
                            .formatted(Sizes.words(settings.size())));
        }
        if (Stream.concat(Stream.of(VolumeDriver.CURRENT), staged.snapshots().stream())
                .anyMatch(part -> staged.usage(part).used() > ceiling())) {
            throw new ApiException(
                    400,
                    "The files or a snapshot take more than the disk limit of the project, %s"
                            .formatted(Sizes.words(projectLimit.orElseThrow())));
        }
    }

    private boolean isChecked(PoolVolume staged) {
        return staged.hasSoftQuotas() && projectLimit.isPresent() && settings.size() > 0;
    }

    private long ceiling() {
        return PoolVolume.withMargin(projectLimit.orElseThrow());
    }
}
