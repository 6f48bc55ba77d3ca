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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A directory that is `/` for every path given here. The kernel itself walks them so (`openat2(2)`
/// with `RESOLVE_IN_ROOT`, Linux 5.6): absolute links and `..` lead back into the directory, and
/// whoever swaps a component for a link during the walk gains nothing. Links of `/proc` that lead
/// anywhere are refused.
///
/// What is made, moved or removed is named by its last component inside of a directory that was
/// walked to, and that is never followed. Nothing of it happens in [KernelFiles].
public final class RootDirectory implements AutoCloseable {
    /// Whoever has a container can fill a folder with names until they fit into no memory.
    private static final long MOST_CHARACTERS = 8L << 20;

    /// What a name takes besides its letters.
    private static final int NAME_OVERHEAD = 48;

    /// As Linux itself takes them.
    private static final int LONGEST_PATH = 4096;

    private static final long OPENAT2 = 437;
    private static final long NO_XDEV = 0x01;
    private static final long NO_MAGIC_LINKS = 0x02;
    private static final long IN_ROOT = 0x10;

    private static final int AT_FDCWD = -100;
    private static final int AT_REMOVEDIR = 0x200;
    private static final int AT_EMPTY_PATH = 0x1000;

    private static final int O_RDONLY = 0;
    private static final int O_WRONLY = 1;
    private static final int O_CREAT = 0100;
    private static final int O_EXCL = 0200;
    private static final int O_CLOEXEC = 02000000;
    private static final int O_PATH = 010000000;

    /// Differs between processors.
    private static final int O_NOFOLLOW =
            System.getProperty("os.arch").equals("aarch64") ? 0100000 : 0400000;

    /// How often a walk begins anew because somebody moved directories meanwhile.
    private static final int ATTEMPTS = 64;

    private static final int LONGEST_LINK = 4096;

    /// As Linux itself follows.
    private static final int MOST_LINKS = 40;

    private static final int LISTING = 1 << 15;

    /// `struct open_how`: flags, mode, resolve.
    private static final MemoryLayout HOW = MemoryLayout.sequenceLayout(3, ValueLayout.JAVA_LONG);

    private final Descriptor directory;
    private final @Nullable Guard guard;

    private RootDirectory(Descriptor directory, @Nullable Guard guard) {
        this.directory = directory;
        this.guard = guard;
    }

    /// Decides what may be done with directories on behalf of somebody who may do less than the
    /// host's root.
    public interface Guard {
        /// Throws unless the way may lead through a directory.
        void enter(Descriptor directory) throws IOException;

        /// Throws unless entries of a directory may be made, moved or removed.
        void change(Descriptor directory) throws IOException;

        /// Throws unless a file may be treated as by its owner.
        void own(Descriptor file) throws IOException;
    }

    /// A place in a directory: where something is, or could be.
    private record Place(Descriptor parent, String name) implements AutoCloseable {
        @Override
        public void close() {
            parent.close();
        }
    }

    /// Takes a directory of the host; links on the way to it are followed.
    public static RootDirectory at(Path path) throws IOException {
        return new RootDirectory(open(AT_FDCWD, path.toString(), O_PATH, 0, 0), null);
    }

    /// The same, where not everything may be done.
    ///
    /// @param path of the directory
    public static RootDirectory at(Path path, Guard guard) throws IOException {
        return new RootDirectory(open(AT_FDCWD, path.toString(), O_PATH, 0, 0), guard);
    }

    /// Finds what is there; not yet opened for anything, whatever it is.
    ///
    /// @param follow whether a link at the end leads on
    public Descriptor find(String path, boolean follow) throws IOException {
        return walk(path, follow);
    }

    /// Makes a file where nothing is yet, open for writing.
    public Descriptor makeFile(String path, int mode) throws IOException {
        try (var place = place(path)) {
            return open(
                    place.parent.number(),
                    place.name,
                    O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW,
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

    /// Makes a link; where it leads does not matter here.
    public void makeLink(String path, String target) throws IOException {
        try (var place = place(path);
                var arena = Arena.ofConfined()) {
            Libc.SYMLINKAT.call(
                    text(arena, target), place.parent.number(), arena.allocateFrom(place.name));
        }
    }

    /// Gives a file a second name.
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
        remove(path, AT_REMOVEDIR);
    }

    private void remove(String path, int flags) throws IOException {
        try (var place = place(path);
                var arena = Arena.ofConfined()) {
            demandMovable(place);
            Libc.UNLINKAT.call(place.parent.number(), arena.allocateFrom(place.name), flags);
        }
    }

    /// Moves it.
    ///
    /// @param replace whether what is at the new place may vanish
    public void rename(String from, String to, boolean replace) throws IOException {
        try (var before = place(from);
                var after = place(to);
                var arena = Arena.ofConfined()) {
            demandMovable(before);
            demandMovable(after);
            Libc.RENAMEAT2.call(
                    before.parent.number(),
                    arena.allocateFrom(before.name),
                    after.parent.number(),
                    arena.allocateFrom(after.name),
                    replace ? 0 : 1);
        }
    }

    /// In a sticky directory, such as `/tmp`, everybody moves and removes only what is his. Mount
    /// points stay: the kernel protects them only within their own mount namespace, and from here
    /// would unmount them.
    private void demandMovable(Place place) throws IOException {
        long resolve = IN_ROOT | NO_MAGIC_LINKS | NO_XDEV;
        try (var entry = open(place.parent.number(), place.name, O_PATH | O_NOFOLLOW, 0, resolve)) {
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

    /// Where a link leads.
    ///
    /// @param link found without following it
    public static String target(Descriptor link) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(LONGEST_LINK);
            var length =
                    link.whileOpen(inner ->
                            Libc.READLINKAT.call(
                                    link.number(),
                                    inner.allocateFrom(""),
                                    buffer,
                                    buffer.byteSize()));
            return text(buffer, 0, Math.toIntExact(length));
        }
    }

    /// Whose it shall be, links not followed.
    public static void own(Descriptor found, long uid, long gid) throws IOException {
        found.whileOpen(arena ->
                Libc.FCHOWNAT.call(
                        found.number(),
                        arena.allocateFrom(""),
                        (int) uid,
                        (int) gid,
                        AT_EMPTY_PATH));
    }

    /// The names in a directory, in no order. Java's own listing knows only names in the encoding
    /// of the host's locale.
    public static List<String> names(Descriptor found) throws IOException {
        try (var opened = open(found.number(), ".", O_RDONLY, 0, IN_ROOT | NO_MAGIC_LINKS);
                var arena = Arena.ofConfined()) {
            var names = new ArrayList<String>();
            var characters = 0L;
            var buffer = arena.allocate(LISTING, Long.BYTES);
            while (true) {
                var length = Libc.GETDENTS64.call(opened.number(), buffer, buffer.byteSize());
                if (length == 0) {
                    return names;
                }
                for (var at = 0L; at < length; ) {
                    var name = buffer.getString(at + 19, StandardCharsets.UTF_8);
                    if (!name.equals(".") && !name.equals("..")) {
                        names.add(name);
                        characters += name.length() + NAME_OVERHEAD;
                    }
                    if (characters > MOST_CHARACTERS) {
                        throw new IOException("The folder has too many files to list them");
                    }
                    at += Short.toUnsignedInt(buffer.get(ValueLayout.JAVA_SHORT, at + 16));
                }
            }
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
                        follow ? O_PATH : O_PATH | O_NOFOLLOW,
                        0,
                        IN_ROOT | NO_MAGIC_LINKS)
                : walk(path, follow || path.endsWith("/"), guard);
    }

    /// Goes step by step, as the kernel does, and asks before each one. A step begins at what the
    /// last one has found: whoever swaps a directory for a link meanwhile gains nothing.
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

    private static Descriptor step(Descriptor from, String name) throws IOException {
        return open(from.number(), name, O_PATH | O_NOFOLLOW, 0, IN_ROOT | NO_MAGIC_LINKS);
    }

    /// C's texts end at the first zero.
    private static void check(String text) throws ErrnoException {
        if (text.length() > LONGEST_PATH) {
            throw new ErrnoException("name", ErrnoException.ENAMETOOLONG);
        }
        if (text.indexOf('\0') >= 0) {
            throw new ErrnoException("name", ErrnoException.EINVAL);
        }
    }

    private static Descriptor open(int at, String path, int flags, int mode, long resolve)
            throws IOException {
        try (var arena = Arena.ofConfined()) {
            var how = arena.allocate(HOW);
            how.setAtIndex(ValueLayout.JAVA_LONG, 0, flags | O_CLOEXEC);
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

    private static String text(MemorySegment bytes, long offset, int length) {
        return new String(
                bytes.asSlice(offset, length).toArray(ValueLayout.JAVA_BYTE),
                StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        directory.close();
    }
}
