package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Resolves paths with a directory as their root. The kernel enforces this (`openat2(2)` with
/// `RESOLVE_IN_ROOT`, Linux 5.6): absolute symbolic links and `..` stay inside the directory, even
/// if a component is swapped for a link during resolution. The magic links of `/proc` are rejected.
///
/// Creating, renaming and removing resolve the parent directory and never follow the last
/// component. They are denied on [KernelFiles]. Failed system calls throw [ErrnoException].
public final class RootDirectory implements AutoCloseable {
    /// Limit on the size of a listing, since a container can create enough entries to exhaust
    /// memory.
    private static final long MOST_CHARACTERS = 8L << 20;

    /// Estimated memory overhead of one listed name, counted in addition to its characters.
    private static final int NAME_OVERHEAD = 48;

    /// The maximum length of a path, Linux's `PATH_MAX`.
    private static final int LONGEST_PATH = 4096;

    private static final long OPENAT2 = 437;
    private static final long NO_XDEV = 0x01;
    private static final long NO_MAGIC_LINKS = 0x02;
    private static final long BENEATH = 0x08;
    private static final long IN_ROOT = 0x10;

    /// Maximum attempts of `openat2`, which fails with `EAGAIN` on a concurrent rename.
    private static final int ATTEMPTS = 64;

    /// Maximum number of symbolic links followed in one path, as in Linux.
    private static final int MOST_LINKS = 40;

    /// The layout of `struct open_how`, the argument of `openat2(2)`: flags, mode, resolve.
    private static final MemoryLayout HOW = MemoryLayout.sequenceLayout(3, ValueLayout.JAVA_LONG);

    private final Descriptor directory;
    private final @Nullable Guard guard;

    private RootDirectory(Descriptor directory, @Nullable Guard guard) {
        this.directory = directory;
        this.guard = guard;
    }

    /// Checks permissions on behalf of a user with fewer privileges than the host's root.
    public interface Guard {
        /// Throws unless the directory may be traversed.
        void enter(Descriptor directory) throws IOException;

        /// Throws unless entries of a directory may be made, moved or removed.
        void change(Descriptor directory) throws IOException;

        /// Throws unless the user has the owner's rights to the file.
        void own(Descriptor file) throws IOException;
    }

    /// A resolved parent directory and an entry name, which need not exist.
    private record Place(Descriptor parent, String name) implements AutoCloseable {
        @Override
        public void close() {
            parent.close();
        }
    }

    /// Opens a host directory as the root; symbolic links in the given path are followed.
    public static RootDirectory at(Path path) throws IOException {
        return new RootDirectory(open(Fcntl.AT_FDCWD, path.toString(), Fcntl.O_PATH, 0, 0), null);
    }

    /// Opens a host directory as the root, with a guard that checks each traversal and change.
    public static RootDirectory at(Path path, Guard guard) throws IOException {
        return new RootDirectory(open(Fcntl.AT_FDCWD, path.toString(), Fcntl.O_PATH, 0, 0), guard);
    }

    /// Resolves a path to an `O_PATH` descriptor, which identifies a file without opening its
    /// content.
    ///
    /// @param follow whether to follow a symbolic link in the last component
    public Descriptor find(String path, boolean follow) throws IOException {
        return walk(path, follow);
    }

    /// Works as [#find] without a guard, but fails with `EXDEV` at an absolute symbolic link or a
    /// `..` that would leave the directory.
    public Descriptor findBeneath(String path) throws IOException {
        check(path);
        return open(directory.number(), path, Fcntl.O_PATH, 0, BENEATH | NO_MAGIC_LINKS);
    }

    /// Creates a file and opens it for writing.
    ///
    /// @throws ErrnoException `EEXIST` if the path exists
    public Descriptor makeFile(String path, int mode) throws IOException {
        try (var place = place(path)) {
            return open(
                    place.parent.number(),
                    place.name,
                    Fcntl.O_WRONLY | Fcntl.O_CREAT | Fcntl.O_EXCL | Fcntl.O_NOFOLLOW,
                    mode,
                    IN_ROOT | NO_MAGIC_LINKS);
        }
    }

    public void makeDirectory(String path, int mode) throws IOException {
        try (var place = place(path);
                var arena = Arena.ofConfined()) {
            Libc.MKDIRAT.call(place.parent.number(), arena.allocateFrom(place.name), mode);
        }
    }

    /// Creates a symbolic link; its target is stored as given and not resolved.
    public void makeLink(String path, String target) throws IOException {
        try (var place = place(path);
                var arena = Arena.ofConfined()) {
            Libc.SYMLINKAT.call(
                    text(arena, target), place.parent.number(), arena.allocateFrom(place.name));
        }
    }

    /// Creates a hard link to an existing file.
    public void makeName(String path, String existing) throws IOException {
        try (var from = place(existing);
                var to = place(path);
                var arena = Arena.ofConfined()) {
            Libc.LINKAT.call(
                    from.parent.number(),
                    arena.allocateFrom(from.name),
                    to.parent.number(),
                    arena.allocateFrom(to.name),
                    0);
        }
    }

    public void removeFile(String path) throws IOException {
        remove(path, 0);
    }

    public void removeDirectory(String path) throws IOException {
        remove(path, Fcntl.AT_REMOVEDIR);
    }

    private void remove(String path, int flags) throws IOException {
        try (var place = place(path);
                var arena = Arena.ofConfined()) {
            requireMovable(place);
            Libc.UNLINKAT.call(place.parent.number(), arena.allocateFrom(place.name), flags);
        }
    }

    /// Renames a file or directory.
    ///
    /// @param replace whether an existing destination is replaced
    /// @throws ErrnoException `EEXIST` if the destination exists and may not be replaced; `EBUSY`
    ///   for a mount point
    public void rename(String from, String to, boolean replace) throws IOException {
        try (var before = place(from);
                var after = place(to);
                var arena = Arena.ofConfined()) {
            requireMovable(before);
            requireMovable(after);
            Libc.RENAMEAT2.call(
                    before.parent.number(),
                    arena.allocateFrom(before.name),
                    after.parent.number(),
                    arena.allocateFrom(after.name),
                    replace ? 0 : 1);
        }
    }

    /// Checks that an entry may be renamed or removed. In a sticky directory, such as `/tmp`, that
    /// requires ownership. Mount points fail with `EBUSY`: the kernel protects them only within
    /// their own mount namespace, and would unmount them for a call from the daemon's.
    private void requireMovable(Place place) throws IOException {
        long resolve = IN_ROOT | NO_MAGIC_LINKS | NO_XDEV;
        try (var entry =
                open(
                        place.parent.number(),
                        place.name,
                        Fcntl.O_PATH | Fcntl.O_NOFOLLOW,
                        0,
                        resolve)) {
            if (guard != null && FileStatus.of(place.parent).isSticky()) {
                guard.own(entry);
            }
        } catch (ErrnoException e) {
            if (e.errno() == ErrnoException.EXDEV) {
                throw new ErrnoException("mount point", ErrnoException.EBUSY);
            }
            if (e.errno() != ErrnoException.ENOENT) {
                throw e;
            }
        }
    }

    /// Returns the target of a symbolic link.
    ///
    /// @param link a descriptor of the link itself, resolved without following it
    public static String target(Descriptor link) throws IOException {
        return link.target(StandardCharsets.UTF_8);
    }

    /// Changes a file's owner and group to the given host IDs, without following symbolic links.
    public static void own(Descriptor found, long uid, long gid) throws IOException {
        found.setOwner((int) uid, (int) gid);
    }

    /// Returns the unsorted entry names of a directory, decoded as UTF-8. Java's own listing
    /// supports only names in the encoding of the host's locale.
    ///
    /// @throws IOException if the directory cannot be read, or its listing exceeds about 8 million
    ///   characters
    public static List<String> names(Descriptor found) throws IOException {
        try (var opened = open(found.number(), ".", Fcntl.O_RDONLY, 0, IN_ROOT | NO_MAGIC_LINKS)) {
            var names = new ArrayList<String>();
            var characters = new AtomicLong();
            opened.list(
                    StandardCharsets.UTF_8,
                    name -> {
                        names.add(name);
                        if (characters.addAndGet(name.length() + NAME_OVERHEAD) > MOST_CHARACTERS) {
                            throw new IOException("The folder has too many files to list them");
                        }
                    });
            return names;
        }
    }

    private Place place(String path) throws IOException {
        var end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        var start = path.lastIndexOf('/', end - 1) + 1;
        var name = path.substring(start, end);
        if (name.isEmpty() || name.equals(".") || name.equals("..")) {
            throw new ErrnoException("name", ErrnoException.EINVAL);
        }
        check(name);
        var parent = walk(path.substring(0, start), true);
        try {
            KernelFiles.refuse(parent);
            if (guard != null) {
                guard.enter(parent);
                guard.change(parent);
            }
        } catch (IOException e) {
            parent.close();
            throw e;
        }
        return new Place(parent, name);
    }

    private Descriptor walk(String path, boolean follow) throws IOException {
        check(path);
        return guard == null
                ? open(
                        directory.number(),
                        path.isEmpty() ? "/" : path,
                        follow ? Fcntl.O_PATH : Fcntl.O_PATH | Fcntl.O_NOFOLLOW,
                        0,
                        IN_ROOT | NO_MAGIC_LINKS)
                : walk(path, follow || path.endsWith("/"), guard);
    }

    /// Resolves a path component by component, as the kernel does, and consults the guard before
    /// each. Every step starts from the previous descriptor, so swapping a directory for a symbolic
    /// link meanwhile has no effect.
    private Descriptor walk(String path, boolean follow, Guard asked) throws IOException {
        var way = new ArrayDeque<Descriptor>();
        var steps = new ArrayDeque<>(steps(path));
        var links = 0;
        way.push(step(directory, "."));
        try {
            while (!steps.isEmpty()) {
                var name = steps.pop();
                if (name.equals("..")) {
                    if (way.size() > 1) {
                        way.pop().close();
                    }
                    continue;
                }
                if (way.size() > LONGEST_PATH) {
                    throw new ErrnoException("open", ErrnoException.ENAMETOOLONG);
                }
                asked.enter(way.element());
                var found = step(way.element(), name);
                way.push(found);
                if (FileStatus.of(found).isLink() && (follow || !steps.isEmpty())) {
                    if (++links > MOST_LINKS) {
                        throw new ErrnoException("open", ErrnoException.ELOOP);
                    }
                    KernelFiles.refuse(found);
                    var target = target(found);
                    way.pop().close();
                    while (target.startsWith("/") && way.size() > 1) {
                        way.pop().close();
                    }
                    steps(target).reversed().forEach(steps::push);
                }
            }
            return way.pop();
        } finally {
            way.forEach(Descriptor::close);
        }
    }

    private static List<String> steps(String path) {
        return Stream.of(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }

    static Descriptor step(Descriptor from, String name) throws IOException {
        return open(
                from.number(), name, Fcntl.O_PATH | Fcntl.O_NOFOLLOW, 0, IN_ROOT | NO_MAGIC_LINKS);
    }

    /// Rejects overlong paths and NUL bytes, which terminate C strings.
    private static void check(String text) throws ErrnoException {
        if (text.length() > LONGEST_PATH) {
            throw new ErrnoException("name", ErrnoException.ENAMETOOLONG);
        }
        if (text.indexOf('\0') >= 0) {
            throw new ErrnoException("name", ErrnoException.EINVAL);
        }
    }

    static Descriptor open(int at, String path, int flags, int mode, long resolve)
            throws IOException {
        try (var arena = Arena.ofConfined()) {
            var how = arena.allocate(HOW);
            how.setAtIndex(ValueLayout.JAVA_LONG, 0, flags | Fcntl.O_CLOEXEC);
            how.setAtIndex(ValueLayout.JAVA_LONG, 1, mode);
            how.setAtIndex(ValueLayout.JAVA_LONG, 2, resolve);
            for (var attempt = 1; ; attempt++) {
                try {
                    return new Descriptor(
                            Libc.SYSCALL.call(
                                    OPENAT2, at, arena.allocateFrom(path), how, how.byteSize()));
                } catch (ErrnoException e) {
                    if (e.errno() != ErrnoException.EAGAIN || attempt == ATTEMPTS) {
                        throw e;
                    }
                }
            }
        }
    }

    private static MemorySegment text(Arena arena, String text) throws ErrnoException {
        check(text);
        return arena.allocateFrom(text);
    }

    @Override
    public void close() {
        directory.close();
    }
}
