package dev.pileus.model.backup.store;

import java.io.IOException;
import java.io.OutputStream;

/// A backup that is being written. Until [#publish] it is at most listed as partial, whatever
/// happens to the process. Several threads may write different files at once.
///
/// A [StoreException] ends the run. An [IOException] fails only the file that was being written.
public interface BackupDraft extends AutoCloseable {
    /// Receives the content of one file. Closing it without [#commit] discards that, also on an
    /// interrupted thread.
    abstract class Output extends OutputStream {
        /// Blocks until the file is stored durably, and returns its size.
        public abstract long commit() throws IOException;

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }
    }

    /// Begins a file of a path under which none is committed.
    ///
    /// @param file a [BackupItem#file] or [BackupAttachment#file]
    Output create(String file) throws IOException;

    /// Drops a committed file.
    void discard(String file) throws IOException;

    /// Adds the files of [BackupManifest#describe], makes the draft a backup under the name of
    /// [BackupNames#published], and returns that as read from the store.
    StoredBackup publish(BackupManifest manifest, BackupDefinitions definitions) throws IOException;

    /// Removes the draft unless it was published.
    @Override
    void close() throws IOException;
}
