package dev.pileus.runtime.transfer;

import dev.pileus.runtime.posix.EntryStatus;
import dev.pileus.runtime.posix.EntryStatus.Version;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.PathHandle;
import dev.pileus.runtime.posix.VersionProbe;
import dev.pileus.runtime.transfer.DifferenceWriter.Creation;
import dev.pileus.runtime.transfer.HardLinks.FirstName;
import dev.pileus.runtime.transfer.TreeIndex.Entry;
import dev.pileus.runtime.transfer.TreeIndex.IndexReader;
import dev.pileus.runtime.transfer.TreeIndex.IndexWriter;
import dev.pileus.runtime.transfer.TreeIndex.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One transfer pass over a directory tree: compares it with the index of the receiver's copy, and
/// writes the difference and the next index. That index is built from the same descriptors and
/// buffers as the sent data, so it matches the receiver's copy even if the tree changes meanwhile.
/// One thread creates, runs and closes the comparison.
final class TreeComparison implements AutoCloseable {
    /// The file in the root of an instance's volume that each member writes for itself.
    static final String RECORD = "backup.yaml";

    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final @Nullable IndexReader base;
    private final DifferenceWriter difference;
    private final IndexWriter index;
    private final Trust trust;
    private final boolean last;

    private final ChunkComparison chunks;
    private final HardLinks links = new HardLinks();
    private final SortedListing listing = new SortedListing();
    private final VersionProbe probe = new VersionProbe();
    private long lastSign = System.nanoTime();
    private boolean receiverHasSubvolumes;

    /// Decides when an unchanged file version (device, inode and ctime) lets a transfer pass skip
    /// reading the file.
    ///
    /// @param versions whether the versions in the receiver's index were recorded from this same
    ///   tree
    /// @param quiet tests whether any later write to a file is sure to change its ctime; only then
    ///   is its version recorded for the next pass
    /// @param resumed whether the receiver's [#RECORD] may differ from its index
    record Trust(boolean versions, Predicate<Version> quiet, boolean resumed) {
        static final Trust NONE = new Trust(false, _ -> false, false);
    }

    /// Prepares a pass that writes the changes to `difference` and the next index to `index`.
    ///
    /// @param base the receiver's index; null to replace the receiver's whole tree
    /// @param last whether the next index is discarded, so that the copy may deviate from it
    TreeComparison(
            @Nullable IndexReader base,
            DifferenceWriter difference,
            IndexWriter index,
            Trust trust,
            boolean last) {
        this.last = last;
        this.base = base;
        this.difference = difference;
        this.index = index;
        this.trust = trust;
        this.chunks = new ChunkComparison(difference, index, this::checkCancelledAndKeepAlive);
    }

    void run(PathHandle root) throws IOException {
        var had = base == null ? null : base.root();
        receiverHasSubvolumes = had != null && had.isSubvolume();
        directory("", root, root.status(), had);
        if (base != null) {
            base.end();
        }
        index.end();
        difference.end();
    }

    /// Compares a directory recursively with the receiver's copy.
    ///
    /// @param had the directory's entry in the receiver's index, whose reader must be positioned at
    ///   the directory's children; null if the receiver lacks the directory
    private void directory(
            String name, PathHandle directory, EntryStatus status, @Nullable Entry had)
            throws IOException {
        var metadata = EntryMetadata.of(directory, status);
        var isSubvolume = directory.isSubvolume(status);
        if (isSubvolume && !name.isEmpty() && directory.isReadOnly()) {
            metadata = metadata.asReadOnlySubvolume();
        }
        var digest = metadata.digest();
        var version = isSubvolume ? TreeIndex.SUBVOLUME : version(status);
        index.entry(new Entry(Kind.DIRECTORY, name, digest, version));
        var creation = isSubvolume ? Creation.SUBVOLUME : Creation.DIRECTORY;
        difference.enter(name, had == null ? creation : Creation.NONE);
        if (trust.resumed() && name.isEmpty()) {
            difference.remove(RECORD);
        }
        if (had != null && trust.versions() && had.version().equals(status.version())) {
            knownEntries(directory);
        } else {
            listedEntries(directory, new ReceivedEntries(had == null ? null : base().entry()));
        }
        difference.leave(metadata, had == null || !had.digest().equals(digest));
        index.endDirectory();
    }

    /// Compares the entries of an unchanged directory without listing it: creating, removing or
    /// renaming one would have changed the directory's ctime.
    private void knownEntries(PathHandle directory) throws IOException {
        for (var had = base().entry(); had != null; had = base().entry()) {
            entry(directory, had.name(), had);
        }
    }

    private void listedEntries(PathHandle directory, ReceivedEntries received) throws IOException {
        listing.each(
                directory,
                name -> {
                    var had = received.upTo(name);
                    entry(directory, name, had);
                    received.passed(had);
                });
        received.removeRest();
    }

    private void entry(PathHandle directory, String name, @Nullable Entry had) throws IOException {
        checkCancelledAndKeepAlive();
        try {
            if (had != null && trust.resumed() && name.equals(RECORD) && difference.isInRoot()) {
                base().skip(had);
                read(directory, name, null);
            } else if (had == null || !isUntouched(directory, had)) {
                read(directory, name, had);
            }
        } catch (ErrnoException e) {
            throw TreeFailure.at(difference.pathOf(name), e);
        }
    }

    private void read(PathHandle directory, String name, @Nullable Entry had) throws IOException {
        PathHandle file;
        try {
            file = directory.child(name);
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.ENOENT) {
                throw e;
            }
            remove(had);
            return;
        }
        try (file) {
            var status = file.status();
            if (status.type() == EntryStatus.DIRECTORY) {
                directory(name, file, status, asDirectory(had, file.isSubvolume(status)));
                return;
            }
            var first = links.find(status.version());
            if (first.isPresent() && status.links() > 1) {
                link(name, first.get(), ofKind(had, Kind.LINK));
            } else if (status.type() == EntryStatus.REGULAR) {
                regular(name, file, status, ofKind(had, Kind.FILE));
            } else {
                special(name, file, status, ofKind(had, Kind.SPECIAL));
            }
        }
    }

    /// Copies an entry to the next index without reading its file, if device, inode and ctime are
    /// unchanged; returns whether it did.
    private boolean isUntouched(PathHandle directory, Entry had) throws IOException {
        if (!trust.versions()
                || had.kind() == Kind.DIRECTORY
                || had.version().equals(TreeIndex.UNKNOWN)) {
            return false;
        }
        if (!probe.hasVersion(directory, had.name(), had.version())) {
            return false;
        }
        var names = probe.links();
        if (names > 1 && links.find(had.version()).isPresent()) {
            return false;
        }
        // Reuses the old index entry: its ctime was recorded while the file had no writer, so any
        // later write would have changed it.
        index.entry(had);
        if (had.kind() == Kind.FILE) {
            for (var chunk = base().chunk(); chunk != null; chunk = base().chunk()) {
                index.chunk(chunk);
            }
            index.endFile();
        }
        if (names > 1) {
            links.add(had.version(), new FirstName(difference.pathOf(had.name()), false));
        }
        return true;
    }

    private void link(String name, FirstName first, @Nullable Entry had) throws IOException {
        var path = first.path().getBytes(StandardCharsets.ISO_8859_1);
        var digest = Digest128.of(path, path.length);
        index.entry(new Entry(Kind.LINK, name, digest, TreeIndex.UNKNOWN));
        if (had == null || first.created() || !had.digest().equals(digest)) {
            difference.link(name, first.path());
        }
    }

    private void special(String name, PathHandle file, EntryStatus status, @Nullable Entry had)
            throws IOException {
        var metadata = EntryMetadata.of(file, status);
        var digest = metadata.digest();
        index.entry(new Entry(Kind.SPECIAL, name, digest, version(status)));
        var changed = had == null || !had.digest().equals(digest);
        if (changed) {
            difference.special(name, metadata);
        }
        remember(name, status, changed);
    }

    private void regular(String name, PathHandle file, EntryStatus status, @Nullable Entry had)
            throws IOException {
        var metadata = EntryMetadata.of(file, status);
        var digest = metadata.digest();
        index.entry(new Entry(Kind.FILE, name, digest, version(status)));
        var patch = chunks.patch(name, metadata, had == null ? null : base());
        if (had == null || !had.digest().equals(digest)) {
            patch.open();
        }
        patch.compare(file, status.allocated() < status.size());
        index.endFile();
        if (last && patch.end() < status.size()) {
            // Cuts off the zeros that stand for the lost end of a file that has shrunk.
            difference.open(name, false, metadata.withSize(patch.end()));
            difference.closeFile();
        }
        // A receiver may patch a copy of the file, to which the other names must be linked again.
        remember(name, status, patch.isOpen());
    }

    private Version version(EntryStatus status) {
        return trust.quiet().test(status.version()) ? status.version() : TreeIndex.UNKNOWN;
    }

    private void remember(String name, EntryStatus status, boolean created) {
        if (status.links() > 1) {
            links.add(status.version(), new FirstName(difference.pathOf(name), created));
        }
    }

    /// Returns `had`, a file's entry in the receiver's index, if it has the same kind as the
    /// sender's file. Otherwise skips the entry and returns null, so that the file is sent as new
    /// and replaces the receiver's.
    private @Nullable Entry ofKind(@Nullable Entry had, Kind kind) throws IOException {
        if (had == null || had.kind() == kind) {
            return had;
        }
        base().skip(had);
        return null;
    }

    /// Works as [#ofKind] for a directory. A plain one and a subvolume replace each other, unless
    /// the receiver has only plain ones.
    private @Nullable Entry asDirectory(@Nullable Entry had, boolean isSubvolume)
            throws IOException {
        if (had != null && receiverHasSubvolumes && had.isSubvolume() != isSubvolume) {
            base().skip(had);
            return null;
        }
        return ofKind(had, Kind.DIRECTORY);
    }

    private void remove(@Nullable Entry had) throws IOException {
        if (had != null) {
            difference.remove(had.name());
            base().skip(had);
        }
    }

    private IndexReader base() {
        return Objects.requireNonNull(base);
    }

    /// Throws if the transfer was cancelled, and sends a keep-alive every 2 s, since a pass without
    /// changes writes nothing else.
    private void checkCancelledAndKeepAlive() throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the transfer was cancelled");
        }
        if (System.nanoTime() - lastSign > KEEP_ALIVE_NANOS) {
            difference.keepAlive();
            index.flush();
            lastSign = System.nanoTime();
        }
    }

    @Override
    public void close() {
        probe.close();
        links.close();
        chunks.close();
    }

    /// The entries that the receiver has in one directory, read in step with the sender's names.
    private final class ReceivedEntries {
        private @Nullable Entry next;

        ReceivedEntries(@Nullable Entry first) {
            next = first;
        }

        /// Sends removals for the receiver's entries that sort before `name`, and returns its entry
        /// of that name, or null.
        @Nullable Entry upTo(String name) throws IOException {
            while (next != null && next.name().compareTo(name) < 0) {
                removeNext();
            }
            return next != null && next.name().equals(name) ? next : null;
        }

        void passed(@Nullable Entry entry) throws IOException {
            if (entry != null) {
                next = base().entry();
            }
        }

        void removeRest() throws IOException {
            while (next != null) {
                removeNext();
            }
        }

        private void removeNext() throws IOException {
            remove(next);
            next = base().entry();
        }
    }
}
