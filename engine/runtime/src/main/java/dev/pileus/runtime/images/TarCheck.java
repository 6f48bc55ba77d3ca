package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.base.tar.AmbiguousEntryException;
import dev.pileus.base.tar.TarEntry;
import dev.pileus.base.tar.TarReader;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.SeparateJvm;
import dev.pileus.runtime.apparmor.ArchiveSandbox;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/// Validates a whole tarball before it is unpacked. GNU tar rejects most of the same entries, but
/// only while unpacking, when the image has long been accepted; this check runs once, on import.
///
/// Rejects names that escape the directory (`../x`), entries below a symbolic link, hard links
/// whose target is outside or below a symbolic link, and truncated archives. Absolute names are
/// allowed, since tar removes the leading slash, and so are symbolic links with absolute targets,
/// which resolve inside the container. Not thread-safe.
public final class TarCheck {
    private static final int BUFFER = 1 << 16;

    /// Maximum number of entries; a whole distribution has about 100,000.
    private static final int MOST = 5_000_000;

    /// The assumed minimum size of an entry in a compressed tarball, in bytes; it scales a backup's
    /// entry limit with its size.
    private static final int SMALLEST_ENTRY = 64;

    /// Maximum directory depth; paths on the host are limited to 4,096 bytes.
    private static final int DEEPEST = 255;

    /// An image may unpack to this many bytes or to `STRETCH` times its size, whichever is larger.
    /// Distributions expand by a factor of 3 to 5.
    private static final long LARGEST = 1L << 30;

    private static final int STRETCH = 200;

    /// The factor by which a tarball may exceed that limit with zeros that become holes. They take
    /// no space, but time to decompress.
    private static final int STRETCH_OF_HOLES = 64;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// Matches a line of the `unsquashfs` listing: `-rw-r--r-- 0/0 1234 2026-12-23 18:00
    /// squashfs-root/etc/passwd`
    private static final Pattern LISTED =
            Pattern.compile("\\S{10} \\d+/\\d+ +(\\d+) \\S+ \\S+ (.*)");

    private final Set<String> links = new HashSet<>();
    private final Set<String> top = new HashSet<>();
    private byte[] manifest = {};
    private final long largest;
    private final long most;
    private final String noun;
    private final Visitor visitor;
    private long count;
    private long size;

    /// Prepares the check of one archive, with at most `most` entries.
    ///
    /// @param file the archive, whose size determines the limit on the unpacked size
    private TarCheck(Path file, String noun, long most, Visitor visitor) throws IOException {
        this.largest = Math.max(LARGEST, STRETCH * Files.size(file));
        this.most = most;
        this.noun = noun;
        this.visitor = visitor;
    }

    /// Receives the entries that have passed the check, and may reject them.
    public interface Visitor {
        /// The visitor that accepts and ignores every entry.
        Visitor NONE = new Visitor() {};

        /// Receives the next entry.
        ///
        /// @param content its stored bytes
        /// @param space must be given the bytes that the entry will take on disk, at once or in
        ///   parts; throws when the archive has become too large
        default void visit(TarEntry entry, InputStream content, LongConsumer space)
                throws IOException {
            space.accept(entry.space());
        }

        /// Receives the position of the end-of-archive marker.
        default void end(long offset) {}
    }

    /// Checks a backup in the current JVM. It holds a whole file system for each snapshot, so the
    /// limit on its entries grows with its size.
    ///
    /// @throws ApiException 400 with the reason for the rejection
    public static void backup(Path file, Compression compression, Visitor visitor) {
        try {
            new TarCheck(file, "backup", MOST + Files.size(file) / SMALLEST_ENTRY, visitor)
                    .read(file, compression);
        } catch (IOException | IllegalArgumentException e) {
            throw new ApiException(400, "The backup is damaged or cut off: " + e.getMessage());
        }
    }

    /// A summary of a tarball's content.
    ///
    /// @param top the top-level entry names
    /// @param manifest the top-level `metadata.yaml`, if any
    record Content(Set<String> top, Optional<byte[]> manifest) {
        /// Writes each name terminated by NUL, another NUL, and the manifest. Avoids JSON, since
        /// initializing the library would take longer than checking a small image.
        private void write(OutputStream out) throws IOException {
            for (var name : top) {
                out.write((name + '\0').getBytes(StandardCharsets.UTF_8));
            }
            out.write(0);
            out.write(manifest.orElse(new byte[0]));
            out.flush();
        }

        private static Content read(byte[] bytes) throws IOException {
            var top = new HashSet<String>();
            int start = 0;
            for (int end = 0; end < bytes.length; end++) {
                if (bytes[end] == 0 && end == start) {
                    var manifest = Arrays.copyOfRange(bytes, end + 1, bytes.length);
                    return new Content(
                            Set.copyOf(top), Optional.of(manifest).filter(text -> text.length > 0));
                }
                if (bytes[end] == 0) {
                    top.add(new String(bytes, start, end - start, StandardCharsets.UTF_8));
                    start = end + 1;
                }
            }
            throw new IOException("The image has too many files in its root");
        }
    }

    /// Checks a file in a separate JVM, because its names and links could exhaust memory.
    ///
    /// @throws ApiException 400 with the reason for the rejection
    static Content of(Path file, Compression compression) {
        compression.requireProgram();
        try {
            var told =
                    SeparateJvm.run(
                            TarCheck.class, "", TIMEOUT, file.toString(), compression.name());
            return Content.read(told);
        } catch (IOException e) {
            throw new ApiException(400, String.valueOf(e.getMessage()));
        }
    }

    /// Checks a file and writes its [Content] to standard output; the entry point of the child JVM.
    ///
    /// @param arguments the file's path and the name of its compression format
    static void main(String... arguments) throws IOException {
        try {
            here(Path.of(arguments[0]), Compression.valueOf(arguments[1])).write(System.out);
        } catch (ApiException refused) {
            System.err.println(refused.text());
            System.exit(1);
        }
    }

    /// Checks a file in the current JVM.
    static Content here(Path file, Compression compression) {
        try {
            var check = new TarCheck(file, "image", MOST, Visitor.NONE);
            check.read(file, compression);
            return new Content(
                    Set.copyOf(check.top),
                    check.manifest.length == 0 ? Optional.empty() : Optional.of(check.manifest));
        } catch (IOException | IllegalArgumentException e) {
            throw new ApiException(400, "The image is damaged: " + e.getMessage());
        }
    }

    private void read(Path file, Compression compression) throws IOException {
        if (compression == Compression.SQUASHFS) {
            readList(file);
        } else if (compression == Compression.NONE) {
            try (var stream = Files.newInputStream(file)) {
                read(stream);
            }
        } else {
            Decompressor.read(file, compression, this::read);
        }
    }

    /// Checks the size, count and depth limits of a squashfs image from its `unsquashfs` listing.
    /// That tool itself rejects entries that would escape the directory.
    private void readList(Path file) throws IOException {
        try (var tool =
                HostPipe.from(
                        file,
                        List.of("unsquashfs", "-lln", file.toString()),
                        ArchiveSandbox.reading(file))) {
            var lines =
                    new BufferedReader(
                            new InputStreamReader(tool.output(), StandardCharsets.UTF_8));
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var found = LISTED.matcher(line);
                if (found.lookingAt()) {
                    occupy(Long.parseLong(found.group(1)));
                    count((int) found.group(2).chars().filter(one -> one == '/').count());
                }
            }
            tool.requireSuccess(400);
        }
    }

    /// Counts one entry, and fails with 400 if the archive exceeds the limit on entries or depth.
    private void count(int depth) {
        if (++count > most) {
            throw new ApiException(400, "The %s has too many files".formatted(noun));
        }

        if (depth > DEEPEST) {
            throw new ApiException(
                    400, "The %s has folders that are nested too deep".formatted(noun));
        }
    }

    /// Adds to the unpacked size, and fails with 400 if that exceeds its limit.
    private void occupy(long bytes) {
        if (bytes > largest - size) {
            throw tooLarge(largest);
        }
        size += bytes;
    }

    private ApiException tooLarge(long limit) {
        return new ApiException(
                400,
                "The %s would unpack to more than %d MiB. If that is its true size, decompress it and import the plain tarball"
                        .formatted(noun, limit >> 20));
    }

    /// Reads a tarball, which must have its end-of-archive marker. Otherwise a unified image could
    /// be cut into two files that form a different, split image with the same fingerprint.
    private void read(InputStream stream) throws IOException {
        try (var tar = new TarReader(new BufferedInputStream(stream, BUFFER))) {
            var end = 0L;
            for (var next = tar.next(); next.isPresent(); next = tar.next()) {
                var entry = next.get();
                check(entry);
                if (entry.space() > STRETCH_OF_HOLES * largest - tar.position()) {
                    throw tooLarge(STRETCH_OF_HOLES * largest);
                }
                visitor.visit(entry, tar, this::occupy);
                if (names(entry.name()).equals(List.of(Manifests.FILE))) {
                    manifest = manifest(entry, tar);
                }
                end = tar.finishEntry();
            }
            if (count == 0) {
                throw new ApiException(400, "The %s is empty".formatted(noun));
            }
            visitor.end(end);
            // drain the trailing bytes, so that the decompressor can exit
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (AmbiguousEntryException e) {
            throw hostile(e.name());
        }
    }

    private void check(TarEntry entry) {
        var names = names(entry.name());
        count(names.size());
        if (names.isEmpty()) {
            require(entry.type() == TarEntry.Type.DIRECTORY, entry);
            return;
        }
        top.add(TarEntry.decode(names.getFirst()));
        var below = new StringBuilder();
        for (var name : names.subList(0, names.size() - 1)) {
            below.append('/').append(name);
            require(!links.contains(below.toString()), entry);
        }
        var path = below.append('/').append(names.getLast()).toString();
        // Records the path as a symbolic link, also if it is a hard link to one.
        if (entry.type() == TarEntry.Type.SYMBOLIC_LINK
                || (entry.type() == TarEntry.Type.HARD_LINK && links.contains(target(entry)))) {
            links.add(path);
        } else {
            // Forgets an earlier symbolic link at this path, since the later entry replaces it.
            links.remove(path);
        }
    }

    /// Checks and returns the target of a hard link.
    private String target(TarEntry entry) {
        // Rejects an absolute hard link target unless the entry's name is absolute too; only then
        // does it refer to an entry of the archive.
        if (entry.linkName().startsWith("/") && !entry.name().startsWith("/")) {
            throw hostile(entry.linkName());
        }
        var below = new StringBuilder();
        for (var name : names(entry.linkName())) {
            require(!links.contains(below.toString()), entry);
            below.append('/').append(name);
        }
        require(!below.isEmpty(), entry);
        return below.toString();
    }

    /// Splits a path into its components; rejects `..`.
    private List<String> names(String path) {
        var names = new ArrayList<String>();

        for (var name : path.split("/", -1)) {
            if (name.equals("..")) {
                throw hostile(path);
            }
            if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return names;
    }

    private void require(boolean fine, TarEntry entry) {
        if (!fine) {
            throw hostile(entry.name());
        }
    }

    private ApiException hostile(String path) {
        return new ApiException(
                400,
                "The %s has a file that must not be unpacked: \"%s\""
                        .formatted(noun, TarEntry.decode(path)));
    }

    private static byte[] manifest(TarEntry entry, InputStream tar) throws IOException {
        if (entry.type() != TarEntry.Type.FILE
                || entry.size() > Manifests.LARGEST
                || entry.size() == 0) {
            throw new ApiException(
                    400, "Could not parse metadata.yaml: it is no file, empty or too large");
        }
        return tar.readNBytes(Manifests.LARGEST);
    }
}
