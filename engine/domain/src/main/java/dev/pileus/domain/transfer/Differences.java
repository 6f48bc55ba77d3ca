package dev.pileus.domain.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;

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

    /// Fills an empty directory with the directories of a tree and with hard links to its files,
    /// which gives those a new change time. Only [#applyToLinks] may change the result.
    ///
    /// @return false if the file system refuses, which leaves `to` incomplete
    boolean link(Path from, Path to) throws InterruptedException;

    /// Works as [#apply] on the result of [#link]: copies each file before it changes it.
    void applyToLinks(Path folder, InputStream difference) throws InterruptedException;

    /// Returns the fingerprint of a tree, without reading the contents of its files; empty if the
    /// tree is unreadable or has nested subvolumes. It omits the root's own metadata and
    /// `backup.yaml`, which are sent again after [Sender#suspend].
    Optional<Fingerprint> fingerprint(Path folder) throws InterruptedException;

    /// Digests of the names and inodes in a tree. A btrfs snapshot has those of its original.
    ///
    /// @param exact differs after any later change
    /// @param apartFromLinks omits the change times, so that [#link] does not affect it
    record Fingerprint(String exact, String apartFromLinks) {}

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

        /// Announces that the next pass reads a snapshot of a btrfs subvolume, to be taken after
        /// this call. [Pass#LIVE] then treats successive snapshots as one tree.
        void expectClone(Path subvolume) throws IOException;

        /// Prepares for a long wait by moving a large index out of memory. The next pass replaces
        /// the `backup.yaml` in the root, which the receiving member rewrites meanwhile.
        void suspend() throws IOException;

        @Override
        void close();
    }
}
