package dev.pileus.model.backup.restic;

import dev.pileus.api.Json;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Streams one file into a snapshot. Closing it before [#finish] kills restic, which then saves
/// none. That may come from another thread during a write.
final class Upload implements AutoCloseable {
    /// More than a pipe holds. Having read that much, restic has its lock.
    private static final int REPEATABLE = 1 << 21;

    private final Restic restic;
    private final ProcessBuilder command;
    private volatile ResticProcess process;
    private boolean closed;
    private long bytes;

    /// All that was written, as long as a stale lock could make another attempt necessary.
    private @Nullable ByteArrayOutputStream head = new ByteArrayOutputStream();

    /// What restic has confirmed.
    ///
    /// @param id see [Snapshot#id]
    /// @param added the new bytes; restic 0.14 counts them before compression
    record Receipt(String id, long bytes, long added) {
        /// Reads the summary of a backup, which must have had that many bytes.
        static Receipt read(String line, long bytes, ResticLocation location) {
            try {
                var summary = Json.mapper().readTree(line);
                var id = summary.path("snapshot_id").asString("");
                if (!id.isEmpty() && summary.path("total_bytes_processed").asLong(0) == bytes) {
                    long added = summary.path("data_added").asLong(0);
                    return new Receipt(id, bytes, summary.path("data_added_packed").asLong(added));
                }
            } catch (JacksonException reportedBelow) {
                // The last line is no summary.
            }
            throw new StoreException(Phrase.of("restic.unconfirmed", location.toString()));
        }
    }

    Upload(Restic restic, String file, Map<String, String> tags) {
        this.restic = restic;
        command = restic.command(Snapshot.backupArguments(file, tags));
        process = restic.start(command).keepingResult();
    }

    void write(byte[] content, int offset, int length) {
        try {
            process.write(content, offset, length);
        } catch (ResticFault.Failure e) {
            repeat(e);
            write(content, offset, length);
            return;
        }
        bytes += length;
        if (bytes > REPEATABLE) {
            head = null;
        } else if (head != null) {
            head.write(content, offset, length);
        }
    }

    Receipt finish() {
        try {
            return Receipt.read(process.finish(), bytes, restic.location());
        } catch (ResticFault.Failure e) {
            repeat(e);
            return finish();
        }
    }

    /// Begins again, once, without stale locks; throws for any other failure.
    private void repeat(ResticFault.Failure failure) {
        if (failure.fault != ResticFault.LOCKED || head == null) {
            throw failure.at(restic.location());
        }
        var written = head.toByteArray();
        head = null;
        bytes = 0;
        restic.unlock();
        synchronized (this) {
            if (closed) {
                throw failure.at(restic.location());
            }
            process = restic.start(command).keepingResult();
        }
        write(written, 0, written.length);
    }

    @Override
    public synchronized void close() {
        closed = true;
        process.close();
    }

    boolean hasLeftLock() {
        return process.wasKilled();
    }
}
