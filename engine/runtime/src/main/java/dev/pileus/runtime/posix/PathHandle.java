package dev.pileus.runtime.posix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pileus.runtime.posix.EntryStatus.Timestamp;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// An `O_PATH` descriptor of a file of any type, for walking a tree one entry at a time. No method
/// follows a symbolic link, so a process that changes the tree cannot lead a walk out of it.
///
/// Names are the kernel's bytes, one per character (ISO 8859-1), since they need not be UTF-8. The
/// calls block, and belong on a platform thread.
public final class PathHandle implements AutoCloseable {
    static final int STATX_BASIC_STATS = 0x7ff;

    private static final int LONGEST_NAME = 255;

    private final Descriptor file;

    private PathHandle(Descriptor file) {
        this.file = file;
    }

    /// Opens a directory of the host; symbolic links in the given path are followed.
    public static PathHandle at(Path folder) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var path = arena.allocateFrom(folder.toString());
            return new PathHandle(
                    new Descriptor(Libc.OPEN.call(path, Fcntl.O_PATH | Fcntl.O_CLOEXEC)));
        }
    }

    /// Opens an entry of this directory.
    public PathHandle child(String name) throws IOException {
        var flags = Fcntl.O_PATH | Fcntl.O_NOFOLLOW | Fcntl.O_CLOEXEC;
        var opened =
                file.whileOpen(arena -> Libc.OPENAT.call(file.number(), entry(arena, name), flags));
        return new PathHandle(new Descriptor(opened));
    }

    public EntryStatus status() throws IOException {
        try (var arena = Arena.ofConfined()) {
            return status(arena, arena.allocateFrom(""), Fcntl.AT_EMPTY_PATH);
        }
    }

    /// Returns the status of an entry of this directory; empty if there is none.
    public Optional<EntryStatus> status(String name) throws IOException {
        try (var arena = Arena.ofConfined()) {
            return Optional.of(status(arena, entry(arena, name), Fcntl.AT_SYMLINK_NOFOLLOW));
        } catch (ErrnoException e) {
            if (e.errno() == ErrnoException.ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private EntryStatus status(Arena arena, MemorySegment name, int flags) throws IOException {
        var status = arena.allocate(EntryStatus.LENGTH, Long.BYTES);
        Libc.STATX.call(file.number(), name, flags, STATX_BASIC_STATS, status);
        return EntryStatus.of(status);
    }

    /// Reports the names in this directory in any order; none if it has been deleted.
    public void list(Consumer<String> names) throws IOException {
        try (var opened = open(Fcntl.O_RDONLY)) {
            opened.list(ISO_8859_1, names::accept);
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.ENOENT) {
                throw e;
            }
        }
    }

    /// Returns the target of this symbolic link.
    public String target() throws IOException {
        return file.target(ISO_8859_1);
    }

    /// Opens this regular file for reading, without changing its access time.
    public FileContent reading() throws IOException {
        return new FileContent(open(Fcntl.O_RDONLY));
    }

    /// Opens this regular file for writing.
    public FileContent writing() throws IOException {
        return new FileContent(open(Fcntl.O_WRONLY));
    }

    private Descriptor open(int access) throws IOException {
        try {
            return reopen(access | Fcntl.O_NOATIME);
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.EPERM) {
                throw e;
            }
            // Retries without O_NOATIME, which only root and the file's owner may use.
            return reopen(access);
        }
    }

    private Descriptor reopen(int flags) throws IOException {
        return new Descriptor(
                file.whileOpen(arena -> Libc.OPEN.call(path(arena), flags | Fcntl.O_CLOEXEC)));
    }

    public ExtendedAttributes attributes() {
        return new ExtendedAttributes(file);
    }

    /// Sets the owner, which clears the set-ID bits and the capabilities.
    public void setOwner(int uid, int gid) throws IOException {
        file.setOwner(uid, gid);
    }

    /// Sets the permission bits of anything but a symbolic link.
    public void setMode(int mode) throws IOException {
        file.whileOpen(arena -> Libc.CHMOD.call(path(arena), mode & ~EntryStatus.TYPE));
    }

    public void setTimes(Timestamp accessed, Timestamp modified) throws IOException {
        file.whileOpen(arena -> {
            var times =
                    arena.allocateFrom(
                            ValueLayout.JAVA_LONG,
                            accessed.seconds(),
                            accessed.nanos(),
                            modified.seconds(),
                            modified.nanos());
            return Libc.UTIMENSAT.call(Fcntl.AT_FDCWD, path(arena), times, 0);
        });
    }

    /// Creates a directory that only its owner can use.
    public void makeDirectory(String name) throws IOException {
        file.whileOpen(arena -> Libc.MKDIRAT.call(file.number(), entry(arena, name), 0700));
    }

    /// Creates a subvolume in this directory, which must be on btrfs.
    public void makeSubvolume(String name) throws IOException {
        if (name.length() > LONGEST_NAME) {
            throw new ErrnoException("name", ErrnoException.ENAMETOOLONG);
        }
        try (var directory = BtrfsDirectory.at(file.path())) {
            directory.createSubvolume(checked(name).getBytes(ISO_8859_1));
        }
    }

    /// Returns whether this is the root directory of a btrfs subvolume.
    public boolean isSubvolume() throws IOException {
        return isSubvolume(status());
    }

    /// Works as [#isSubvolume()] with this file's known status, mostly without a system call.
    public boolean isSubvolume(EntryStatus status) throws IOException {
        if (status.type() != EntryStatus.DIRECTORY
                || status.version().inode() != BtrfsDirectory.ROOT_INODE) {
            return false;
        }
        try (var directory = BtrfsDirectory.at(file.path())) {
            return directory.isOnBtrfs();
        }
    }

    /// Returns the read-only flag of this subvolume.
    public boolean isReadOnly() throws IOException {
        try (var directory = BtrfsDirectory.at(file.path())) {
            return directory.isReadOnly();
        }
    }

    /// Sets the read-only flag if this is a subvolume.
    public void setReadOnly(boolean readOnly) throws IOException {
        if (isSubvolume() && isReadOnly() != readOnly) {
            try (var directory = BtrfsDirectory.at(file.path())) {
                directory.setReadOnly(readOnly);
            }
        }
    }

    /// Creates an empty regular file, a pipe, a socket or a device node that only its owner can
    /// use.
    public void makeNode(String name, int type, long device) throws IOException {
        file.whileOpen(
                arena -> Libc.MKNODAT.call(file.number(), entry(arena, name), type | 0600, device));
    }

    public void makeSymlink(String name, String target) throws IOException {
        file.whileOpen(arena ->
                Libc.SYMLINKAT.call(
                        arena.allocateFrom(target, ISO_8859_1), file.number(), entry(arena, name)));
    }

    /// Creates a hard link to an entry of another directory.
    public void makeLink(String name, PathHandle directory, String existing) throws IOException {
        file.whileOpen(arena ->
                Libc.LINKAT.call(
                        directory.file.number(),
                        entry(arena, existing),
                        file.number(),
                        entry(arena, name),
                        0));
    }

    /// Removes an entry, which must be empty if it is a directory.
    public void remove(String name, boolean directory) throws IOException {
        file.whileOpen(arena ->
                Libc.UNLINKAT.call(
                        file.number(), entry(arena, name), directory ? Fcntl.AT_REMOVEDIR : 0));
    }

    /// Writes all changes of this directory's file system to the disk.
    public void syncFileSystem() throws IOException {
        try (var opened = open(Fcntl.O_RDONLY)) {
            Libc.SYNCFS.call(opened.number());
        }
    }

    int number() {
        return file.number();
    }

    private MemorySegment path(Arena arena) {
        return arena.allocateFrom(file.path().toString());
    }

    private static MemorySegment entry(Arena arena, String name) throws ErrnoException {
        return arena.allocateFrom(checked(name), ISO_8859_1);
    }

    /// Returns the name of an entry. Fails with `EINVAL` if it is empty, `.` or `..`, or contains a
    /// slash or NUL, so that it cannot lead out of the directory.
    static String checked(String name) throws ErrnoException {
        if (name.isEmpty()
                || name.equals(".")
                || name.equals("..")
                || name.indexOf('/') >= 0
                || name.indexOf(0) >= 0) {
            throw new ErrnoException("name", ErrnoException.EINVAL);
        }
        return name;
    }

    @Override
    public void close() {
        file.close();
    }
}
