package dev.pileus.runtime.storage.btrfs;

import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.posix.BtrfsDirectory;
import dev.pileus.runtime.posix.ErrnoException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The quota groups of one btrfs file system. Quotas are enabled only when the first limit is set,
/// since accounting slows down snapshots. A limit belongs to a subvolume's ID: it survives a
/// rename, and snapshots do not inherit it.
final class QuotaGroups {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaGroups.class);

    private final BtrfsDirectory anywhere;
    private final HostFiles figures;

    /// Accesses the quota groups of the file system that holds a directory.
    ///
    /// @param anywhere a directory of the file system, which the caller keeps open
    QuotaGroups(BtrfsDirectory anywhere) throws IOException {
        this.anywhere = anywhere;
        this.figures = new HostFiles(Path.of("/sys/fs/btrfs", anywhere.fileSystem().toString()));
    }

    private boolean areEnabled() {
        return figures.exists("qgroups");
    }

    /// Sets a subvolume's quota. The first quota on a file system waits for the scan of all
    /// subvolumes.
    ///
    /// @param bytes 0 for none
    void limit(long subvolume, long bytes) throws IOException {
        if (bytes == limit(subvolume)) {
            return;
        }
        var first = !areEnabled();
        // Enables quotas even if they seem enabled, since the call waits for another thread that is
        // still enabling them.
        anywhere.enableQuotas();
        anywhere.limit(subvolume, bytes);
        if (first) {
            anywhere.awaitQuotaScan();
        }
    }

    /// Returns a subvolume's limit in bytes; 0 if it has none.
    long limit(long subvolume) {
        return figure(subvolume, "max_referenced").orElse(0);
    }

    /// Returns the bytes that count against a subvolume's limit; empty if they are not counted.
    /// Deleted files count until the next commit, which takes up to 30 s.
    OptionalLong used(long subvolume) {
        var written = figure(subvolume, "referenced");
        return written.isEmpty() || isCountWrong()
                ? OptionalLong.empty()
                : OptionalLong.of(written.getAsLong() + figure(subvolume, "rsv_data").orElse(0));
    }

    /// Deletes the quota group of a deleted subvolume. Newer kernels refuse, and delete it
    /// themselves later.
    void forget(long subvolume) throws IOException {
        try {
            if (areEnabled()) {
                anywhere.deleteQuotaGroup(subvolume);
            }
        } catch (ErrnoException e) {
            LOG.debug("Quota group 0/{} is left to the kernel: {}", subvolume, e.words());
        }
    }

    /// Starts a quota rescan if the kernel has marked the accounting inconsistent, as it does when
    /// a large snapshot is deleted. Until the rescan, it enforces no limit.
    void repair() throws IOException {
        if (isCountWrong()) {
            anywhere.startQuotaScan();
        }
    }

    private boolean isCountWrong() {
        return figures.flag("qgroups/inconsistent");
    }

    private OptionalLong figure(long subvolume, String name) {
        return figures.number("qgroups/0_" + subvolume + "/" + name);
    }
}
