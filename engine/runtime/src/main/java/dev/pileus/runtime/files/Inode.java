package dev.pileus.runtime.files;

import dev.pileus.domain.instances.files.FileChange;
import dev.pileus.domain.instances.files.FileEntry;
import dev.pileus.domain.instances.files.FileEntry.FileKind;
import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.runtime.posix.Descriptor;
import dev.pileus.runtime.posix.FileStatus;
import dev.pileus.runtime.posix.KernelFiles;
import dev.pileus.runtime.posix.RootDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.Set;

/// A resolved file, held by descriptor, so that renaming or replacing its path does not affect it.
record Inode(Descriptor found, FileOwners owners) implements AutoCloseable {
    private static final int KIND = 0170000;
    private static final int REGULAR = 0100000;
    private static final int DIRECTORY = 0040000;
    private static final int LINK = 0120000;
    private static final int PERMISSIONS = 07777;

    static final int READ = 4;
    static final int WRITE = 2;

    FileEntry entry() throws IOException {
        var status = FileStatus.of(found);
        return new FileEntry(
                kind(status.mode()),
                status.mode() & PERMISSIONS,
                owners.users().inside(status.uid()),
                owners.groups().inside(status.gid()),
                status.size(),
                status.modified(),
                status.accessed());
    }

    private static FileKind kind(int mode) {
        return switch (mode & KIND) {
            case REGULAR -> FileKind.FILE;
            case DIRECTORY -> FileKind.DIRECTORY;
            case LINK -> FileKind.SYMLINK;
            default -> FileKind.OTHER;
        };
    }

    /// Opens the content of a regular file. Rejects other types: a device node would open the
    /// host's device, and a FIFO would block until the container opens its other end.
    FileChannel open(StandardOpenOption... options) throws IOException {
        var kind = entry().kind();
        if (kind != FileKind.FILE) {
            throw new FileProblem(
                    FileProblem.Kind.IMPOSSIBLE,
                    kind == FileKind.DIRECTORY ? "is a directory" : "is not a regular file");
        }
        KernelFiles.refuse(found);
        var wanted = Set.of(options);
        var writing =
                wanted.contains(StandardOpenOption.WRITE)
                        || wanted.contains(StandardOpenOption.APPEND);
        owners.require(
                found,
                (writing ? WRITE : 0) | (wanted.contains(StandardOpenOption.READ) ? READ : 0));
        try (var same = found.withoutLease(writing)) {
            return FileChannel.open(same.path(), options);
        }
    }

    /// Applies a change, ownership before mode, because `chown` clears the setuid and setgid bits.
    void change(FileChange change) throws IOException {
        KernelFiles.refuse(found);
        if (change.uid().isPresent()
                || change.gid().isPresent()
                || change.mode().isPresent()
                || change.times().isPresent()) {
            owners.own(found);
        }
        if (change.size().isPresent()) {
            try (var content = open(StandardOpenOption.WRITE)) {
                resize(content, change.size().getAsLong());
            }
        }
        if (change.uid().isPresent() || change.gid().isPresent()) {
            var present = entry();
            RootDirectory.own(
                    found,
                    owners.user(change.uid().orElse(present.uid())),
                    owners.group(change.gid().orElse(present.gid())));
        }
        if (change.mode().isPresent() && entry().kind() != FileKind.SYMLINK) {
            Files.setAttribute(found.path(), "unix:mode", change.mode().getAsInt() & PERMISSIONS);
        }
        if (change.times().isPresent()) {
            stamp(change.times().get());
        }
    }

    private static void resize(FileChannel content, long size) throws IOException {
        if (size <= content.size()) {
            content.truncate(size);
        } else {
            content.write(ByteBuffer.allocate(1), size - 1);
        }
    }

    /// Sets the modification and access times of a regular file or directory. Skips other types,
    /// because Java opens a file to set its times, which would block on a FIFO or open a host
    /// device.
    private void stamp(FileChange.Times times) throws IOException {
        var kind = entry().kind();
        if (kind == FileKind.FILE || kind == FileKind.DIRECTORY) {
            Files.getFileAttributeView(found.path(), BasicFileAttributeView.class)
                    .setTimes(
                            FileTime.from(times.modified()), FileTime.from(times.accessed()), null);
        }
    }

    @Override
    public void close() {
        found.close();
    }
}
