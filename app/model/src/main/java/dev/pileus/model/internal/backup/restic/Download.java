package dev.pileus.model.internal.backup.restic;

import dev.pileus.model.change.StepPlan.FailedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/// Streams the file of a snapshot. It takes no lock in the repository, so a prune or a new tag may
/// move the data meanwhile. Damage therefore counts only if a second attempt meets it too.
final class Download extends InputStream {
    private final ResticStore store;
    private final Snapshot snapshot;
    private ResticProcess process;
    private long position;
    private boolean repeated;

    Download(ResticStore store, Snapshot snapshot) {
        this.store = store;
        this.snapshot = snapshot;
        process = start(snapshot);
    }

    private ResticProcess start(Snapshot current) {
        var restic = store.restic();
        return restic.start(
                restic.command(List.of("dump", "--no-lock", current.id(), "/" + current.file())));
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
            var current =
                    repeated
                            ? Optional.<Snapshot>empty()
                            : store.refresh().find(snapshot.run(), snapshot.original());
            if (current.isEmpty()) {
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
