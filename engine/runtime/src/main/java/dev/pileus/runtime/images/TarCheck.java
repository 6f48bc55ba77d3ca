package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.SeparateJvm;
import dev.pileus.runtime.apparmor.internal.ArchiveSandbox;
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
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/// Validates a whole tarball before it is unpacked. GNU tar rejects most of the same entries, but
/// only while unpacking, when the image has long been accepted; this check runs once, on import.
///
/// Rejects names that escape the directory (`../x`), entries below a symbolic link, hard links
/// whose target is outside or below a symbolic link, and truncated archives. Absolute names are
/// allowed, since tar removes the leading slash, and so are symbolic links with absolute targets,
/// which resolve inside the container. Not thread-safe.
public final class TarCheck {
    private static final int BUFFER = 1 << 16;
    private static final String SPARSE_NAME = "GNU.sparse.name";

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
        /// @param offset the position of its first header in the uncompressed tarball
        /// @param content its bytes; must not be closed
        default void visit(TarArchiveEntry entry, long offset, InputStream content)
                throws IOException {}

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
                    count(
                            Long.parseLong(found.group(1)),
                            (int) found.group(2).chars().filter(one -> one == '/').count());
                }
            }
            tool.requireSuccess(400);
        }
    }

    /// Counts one entry, and fails with 400 if the archive exceeds the limit on entries, unpacked
    /// size or depth.
    ///
    /// @param bytes the size of one entry
    /// @param depth its directory depth
    private void count(long bytes, int depth) {
        size += bytes;
        if (++count > most) {
            throw new ApiException(400, "The %s has too many files".formatted(noun));
        }
        if (size > largest) {
            throw new ApiException(
                    400,
                    "The %s would unpack to more than %d MiB. If that is its true size, decompress it and import the plain tarball"
                            .formatted(noun, largest >> 20));
        }
        if (depth > DEEPEST) {
            throw new ApiException(
                    400, "The %s has folders that are nested too deep".formatted(noun));
        }
    }

    private void read(InputStream stream) throws IOException {
        var counted = new CountedInput(new BufferedInputStream(stream, BUFFER));
        try (var tar = new WholeTar(counted)) {
            for (var entry = tar.next(); entry != null; entry = tar.next()) {
                check(entry);
                visitor.visit(entry, tar.offset, tar);
                if (names(entry.getName()).equals(List.of(Manifests.FILE))) {
                    manifest = manifest(entry, tar);
                }
            }
            if (count == 0) {
                throw new ApiException(400, "The %s is empty".formatted(noun));
            }
            if (!tar.hasEnd) {
                throw new ApiException(
                        400, "The %s is damaged: a tarball ends early".formatted(noun));
            }
            visitor.end(tar.offset);
            // drain the trailing bytes, so that the decompressor can exit
            stream.transferTo(OutputStream.nullOutputStream());
        }
    }

    /// Records whether the end-of-archive marker was read. Without that check, a unified image
    /// could be cut into two files that form a different, split image with the same fingerprint.
    private static final class WholeTar extends TarArchiveInputStream {
        private boolean hasEnd;

        private final CountedInput source;

        /// The position of the first record that [#next] has read; -1 before that.
        private long offset;

        WholeTar(CountedInput source) {
            super(source, "UTF-8");
            this.source = source;
        }

        @Nullable TarArchiveEntry next() throws IOException {
            offset = -1;
            return getNextEntry();
        }

        @Override
        protected byte @Nullable [] readRecord() throws IOException {
            offset = offset < 0 ? source.count() : offset;
            return super.readRecord();
        }

        @Override
        protected boolean isEOFRecord(byte @Nullable [] record) {
            boolean end = super.isEOFRecord(record);
            hasEnd |= end && record != null;
            return end;
        }
    }

    private void check(TarArchiveEntry entry) {
        var names = names(entry.getName());
        count(entry.getSize(), names.size());
        if (names.isEmpty()) {
            require(entry.isDirectory(), entry);
            return;
        }
        top.add(names.getFirst());
        require(isOrdinary(entry), entry);
        // Rejects the header GNU.sparse.name on anything but a regular file: GNU tar would take the
        // entry's name from it.
        require(
                entry.getLinkFlag() == TarConstants.LF_NORMAL
                        || !entry.getExtraPaxHeaders().containsKey(SPARSE_NAME),
                entry);
        var below = new StringBuilder();
        for (var name : names.subList(0, names.size() - 1)) {
            below.append('/').append(name);
            require(!links.contains(below.toString()), entry);
        }
        var path = below.append('/').append(names.getLast()).toString();
        // Records the path as a symbolic link, also if it is a hard link to one.
        if (entry.isSymbolicLink() || (entry.isLink() && links.contains(target(entry)))) {
            links.add(path);
        } else {
            // Forgets an earlier symbolic link at this path, since the later entry replaces it.
            links.remove(path);
        }
    }

    /// Checks and returns the target of a hard link.
    private String target(TarArchiveEntry entry) {
        // Rejects an absolute hard link target unless the entry's name is absolute too; only then
        // does it refer to an entry of the archive.
        if (entry.getLinkName().startsWith("/") && !entry.getName().startsWith("/")) {
            throw hostile(entry.getLinkName());
        }
        var below = new StringBuilder();
        for (var name : names(entry.getLinkName())) {
            require(!links.contains(below.toString()), entry);
            below.append('/').append(name);
        }
        require(!below.isEmpty(), entry);
        return below.toString();
    }

    private static boolean isOrdinary(TarArchiveEntry entry) {
        return entry.isFile()
                || entry.isDirectory()
                || entry.isLink()
                || entry.isSymbolicLink()
                || entry.isFIFO()
                || entry.isCharacterDevice()
                || entry.isBlockDevice();
    }

    /// Splits a path into its components; rejects `..` and NUL bytes.
    private List<String> names(String path) {
        var names = new ArrayList<String>();
        if (path.indexOf('\0') >= 0) {
            throw hostile(path);
        }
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

    private void require(boolean fine, TarArchiveEntry entry) {
        if (!fine) {
            throw hostile(entry.getName());
        }
    }

    private ApiException hostile(String path) {
        return new ApiException(
                400, "The %s has a file that must not be unpacked: \"%s\"".formatted(noun, path));
    }

    private static byte[] manifest(TarArchiveEntry entry, InputStream tar) throws IOException {
        if (!entry.isFile() || entry.getSize() > Manifests.LARGEST || entry.getSize() == 0) {
            throw new ApiException(
                    400, "Could not parse metadata.yaml: it is no file, empty or too large");
        }
        return tar.readNBytes(Manifests.LARGEST);
    }
}
