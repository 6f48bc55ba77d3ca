package dev.pileus.runtime.transfer;

import dev.pileus.base.Retry;
import dev.pileus.base.Sha256;
import dev.pileus.domain.transfer.Differences.Fingerprint;
import dev.pileus.runtime.posix.EntryStatus;
import dev.pileus.runtime.posix.EntryStatus.Timestamp;
import dev.pileus.runtime.posix.PathHandle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;

/// Computes the [Fingerprint] of a tree. It omits what a resumed pass always sends: the root's own
/// metadata and [TreeComparison#RECORD].
final class TreeFingerprint {
    private static final Comparator<Timestamp> BY_TIME =
            Comparator.comparingLong(Timestamp::seconds).thenComparingInt(Timestamp::nanos);

    private static final Duration POLL = Duration.ofMillis(2);

    /// Limits the wait for the file system's clock to a little more than a tick of one second.
    private static final int MOST_POLLS = 600;

    private final MessageDigest exact = Sha256.newDigest();
    private final MessageDigest apartFromLinks = Sha256.newDigest();
    private final ByteBuffer fields = ByteBuffer.allocate(64);
    private final SortedListing listing = new SortedListing();
    private Timestamp newest = new Timestamp(0, 0);

    private TreeFingerprint() {}

    static Fingerprint of(PathHandle root) throws IOException {
        var walk = new TreeFingerprint();
        walk.directory(root, 0);
        walk.awaitNextTick(root);
        var content = walk.apartFromLinks.digest();
        return new Fingerprint(
                HexFormat.of().formatHex(walk.exact.digest(content)),
                HexFormat.of().formatHex(content));
    }

    private void directory(PathHandle directory, int depth) throws IOException {
        Wire.checkDepth(depth);
        listing.each(
                directory,
                name -> {
                    if (depth > 0 || !name.equals(TreeComparison.RECORD)) {
                        entry(directory, name, depth);
                    }
                });
    }

    private void entry(PathHandle directory, String name, int depth) throws IOException {
        var status = directory.status(name).orElseThrow(() -> new IOException("a file vanished"));
        var changed = status.version().changed();
        newest = BY_TIME.compare(changed, newest) > 0 ? changed : newest;
        exact.update(fields.clear().putLong(changed.seconds()).putInt(changed.nanos()).flip());
        fields.clear().putInt(depth).putInt(name.length()).putLong(status.version().inode());
        fields.putInt(status.mode()).putInt(status.uid()).putInt(status.gid());
        fields.putLong(status.modified().seconds()).putInt(status.modified().nanos());
        apartFromLinks.update(fields.putLong(status.size()).flip());
        apartFromLinks.update(name.getBytes(StandardCharsets.ISO_8859_1));
        if (status.type() == EntryStatus.DIRECTORY) {
            try (var below = directory.child(name)) {
                if (below.isSubvolume(status)) {
                    throw new IOException("a clone does not keep the inodes around a subvolume");
                }
                directory(below, depth + 1);
            }
        }
    }

    /// Touches the root until its change time is the latest in the tree, since a write in the tick
    /// of a file's last change would leave that file's change time as it is.
    private void awaitNextTick(PathHandle root) throws IOException {
        for (var poll = 0; ; poll++) {
            var status = root.status();
            if (BY_TIME.compare(status.version().changed(), newest) > 0) {
                return;
            }
            if (poll == MOST_POLLS || (poll > 0 && !Retry.pause(POLL))) {
                throw new IOException("a file has changed in the future");
            }
            root.setTimes(status.accessed(), status.modified());
        }
    }
}
