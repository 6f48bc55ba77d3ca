package dev.pileus.runtime.posix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Optional;

/// The extended attributes of a [PathHandle], which include its ACLs and capabilities. Names and
/// values hold one byte per character.
public final class ExtendedAttributes {
    /// Linux's limit for a value and for the list of names, in bytes.
    private static final long LONGEST = 1 << 16;

    private final Descriptor file;

    ExtendedAttributes(Descriptor file) {
        this.file = file;
    }

    /// Returns the names; none if the file system has no attributes.
    public List<String> names() throws IOException {
        try (var arena = Arena.ofConfined()) {
            if (Libc.LISTXATTR.call(path(arena), MemorySegment.NULL, 0L) == 0) {
                return List.of();
            }
            var buffer = arena.allocate(LONGEST);
            var names = text(buffer, Libc.LISTXATTR.call(path(arena), buffer, LONGEST));
            return names.isEmpty() ? List.of() : List.of(names.split("\0"));
        } catch (ErrnoException e) {
            if (e.errno() == ErrnoException.EOPNOTSUPP) {
                return List.of();
            }
            throw e;
        }
    }

    public Optional<String> get(String name) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(LONGEST);
            var key = arena.allocateFrom(name, ISO_8859_1);
            return Optional.of(text(buffer, Libc.GETXATTR.call(path(arena), key, buffer, LONGEST)));
        } catch (ErrnoException e) {
            if (e.errno() == ErrnoException.ENODATA) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public void set(String name, String value) throws IOException {
        file.whileOpen(arena ->
                Libc.SETXATTR.call(
                        path(arena),
                        arena.allocateFrom(name, ISO_8859_1),
                        arena.allocateFrom(value, ISO_8859_1),
                        (long) value.length(),
                        0));
    }

    public void remove(String name) throws IOException {
        file.whileOpen(
                arena -> Libc.REMOVEXATTR.call(path(arena), arena.allocateFrom(name, ISO_8859_1)));
    }

    private MemorySegment path(Arena arena) {
        return arena.allocateFrom(file.path().toString());
    }

    private static String text(MemorySegment buffer, long length) {
        return new String(buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE), ISO_8859_1);
    }
}
