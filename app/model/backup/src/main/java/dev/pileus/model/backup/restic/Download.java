package dev.pileus.model.backup.restic;

import dev.pileus.model.change.StepPlan.FailedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Streams the file of a snapshot. It takes no lock in the repository, so a prune or a new tag may
/// move the data meanwhile. Damage therefore counts only if a second attempt meets it too.
final class Download extends InputStream {
    private final ResticStore store;
    private final Snapshot snapshot;
    private final boolean cached;
    private ResticProcess process;
    private long position;
    private boolean repeated;

    /// Starts restic.
    ///
    /// @param cached whether restic may use its cache, which hides damage of index and trees
    Download(ResticStore store, Snapshot snapshot, boolean cached) {
        this.cached = cached;
        this.store = store;
        this.snapshot = snapshot;
        process = start(snapshot);
    }

    private ResticProcess start(Snapshot current) {
        var restic = store.restic();
        var file = "/" + current.file();
        return restic.start(
                restic.command(
                        List.of("dump", "--no-lock", "--no-cache=" + !cached, current.id(), file)));
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            int count = process.read(bytes, offset, length);
            position += Math.max(count, 0);
            return count;
        } catch (ResticFault.Failure e) {
            if (e.fault != ResticFault.DAMAGED && e.fault != ResticFault.NO_SNAPSHOT) {
                throw e.at(store.restic().location());
            }
            // Throws if the whole repository has gone, as with its disk.
            var current = store.refresh().findNeeded(snapshot.run(), snapshot.original());
            if (repeated && current.isPresent() && e.fault == ResticFault.NO_SNAPSHOT) {
                // restic also says so of a snapshot that it could not fetch.
                throw new ResticFault.Failure(
                                ResticFault.UNREACHABLE, String.valueOf(e.getMessage()))
                        .at(store.restic().location());
            }
            if (repeated || current.isEmpty()) {
                throw new IOException(new FailedException(e.at(store.restic().location()).words()));
            }
            repeated = true;
            process = start(current.get());
            long delivered = position;
            position = 0;
            skipNBytes(delivered);
            return read(bytes, offset, length);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
