package dev.pileus.runtime.storage.lvm;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;

/// The metadata volume of a thin pool. When it is full, I/O fails in all thin volumes and the pool
/// needs an offline repair.
///
/// @param thinPool as `GROUP/POOL`
/// @param size in bytes
/// @param percent how much of it is used
record ThinMetadata(String thinPool, long size, double percent) {
    private static final int BLOCK = 4096;
    private static final int LIMIT_PERCENT = 90;

    /// Returns the used and total blocks, which the API reports in place of inodes.
    Usage blocks() {
        long total = size / BLOCK;
        return new Usage(Math.round(total * percent / 100), total);
    }

    /// Throws 400 if the remaining blocks must be kept for writes to the existing volumes.
    void requireRoom() {
        if (percent >= LIMIT_PERCENT) {
            throw new ApiException(
                    400,
                    "The metadata of thin pool \"%s\" is %d%% full: delete snapshots, or enlarge it with \"lvextend --poolmetadatasize\""
                            .formatted(thinPool, (int) percent));
        }
    }
}
