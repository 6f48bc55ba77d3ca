package dev.pileus.domain.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/// Makes one directory tree equal to another by sending only what differs. The streams are one-way,
/// carry a format version and detect damage. Owners, modes, times, links, devices, holes and
/// extended attributes are preserved, and no symbolic link is ever followed. Thread-safe.
public interface Differences {
    /// Returns a sender that assumes nothing about the receiving directory: its first stream holds
    /// the whole tree and replaces any files that are there.
    Sender toEmpty();

    /// Returns a sender for a receiving directory that already has files.
    ///
    /// @param description the index of those files, from [#describe]; it is read to its end
    /// @throws IOException if the index cannot be read; a corrupt index is reported only when the
    ///   first difference is sent
    Sender to(InputStream description) throws IOException;

    /// Opens a stream with the index of the receiving directory tree, from which the sending side
    /// ([#to]) computes what to send. Reads all files, which nothing else may change until the
    /// transfer has ended.
    InputStream describe(Path folder);

    /// Applies the next difference of a sender, durably. A failure leaves the tree incomplete.
    ///
    /// @throws dev.pileus.api.ApiException 500 if the stream is cut off or damaged, or a file
    ///   cannot be written
    void apply(Path folder, InputStream difference) throws InterruptedException;

    /// Applies an untrusted difference to an instance's directory, durably. Unlike with [#apply],
    /// the directory keeps its own owner and mode, which shield the files from the host's users.
    ///
    /// @throws dev.pileus.api.ApiException as [#apply] does, and 400 if `rootfs` is no directory
    ///   afterwards
    void applyToInstance(Path folder, InputStream difference) throws InterruptedException;

    /// The kinds of transfer pass, which differ in whether the source tree is read again later.
    enum Pass {
        /// A pass over a tree that no later pass reads again, such as a snapshot. All its files are
        /// read and compared.
        SNAPSHOT,
        /// A pass over a tree that may be in use. The next pass reads the same tree, and skips the
        /// files that have not been touched since.
        LIVE,
        /// The final pass of a transfer. The copy is exact if the source tree is not in use.
        LAST
    }

    /// Computes successive differences for one receiver, and remembers what it has been sent. Not
    /// thread-safe.
    interface Sender extends AutoCloseable {
        /// Opens a stream of the changes that make the receiver's copy equal to a directory tree.
        /// The stream must be read to its end, closed and applied before this method is called
        /// again. Reading fails if a file is unreadable. The folder is open on return, and may then
        /// be renamed.
        InputStream next(Path folder, Pass pass) throws IOException;

        @Override
        void close();
    }
}
