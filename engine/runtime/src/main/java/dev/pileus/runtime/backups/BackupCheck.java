package dev.pileus.runtime.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.tar.TarEntry;
import dev.pileus.base.tar.ZeroRuns;
import dev.pileus.domain.backups.ArchiveKind;
import dev.pileus.runtime.SeparateJvm;
import dev.pileus.runtime.images.Compression;
import dev.pileus.runtime.images.TarCheck;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/// Checks a backup with [TarCheck], copies its YAML files out, and records which bytes of the
/// tarball belong to the volume and to each snapshot. Only those bytes are unpacked later, each
/// directory into an empty volume, so a hard link must stay within its directory. Not thread-safe.
final class BackupCheck implements TarCheck.Visitor {
    private static final Duration LEAST_TIME = Duration.ofMinutes(10);

    /// The slowest expected rate of the check, in compressed bytes per second; it determines the
    /// timeout.
    private static final int SLOWEST = 1 << 20;

    /// The maximum number of contiguous runs of entries (spans) in a backup. LXD and Incus write
    /// one per snapshot, or two around `backup.yaml`.
    private static final int MOST_SPANS = 20_000;

    /// The number of runs of zeros that become holes; further ones are written, and count as data.
    private static final int MOST_HOLES = 100_000;

    /// The number of nested subvolumes that are restored; further ones become directories.
    private static final int MOST_SUBVOLUMES = 20_000;

    private static final int LARGEST_YAML = YamlReader.LIMIT_MIB << 20;

    /// The entries of an instance's directory that are unpacked; the rest are specific to the
    /// exporting server.
    private static final Set<String> OF_INSTANCE = Set.of("rootfs", "metadata.yaml", "templates");

    private final Path archive;
    private final BackupLayout layout = new BackupLayout();
    private int holesLeft = MOST_HOLES;
    private int subvolumesLeft = MOST_SUBVOLUMES;

    /// The volume or snapshot directory of the previous tar entry; empty if that entry is not
    /// unpacked.
    private String directory = "";

    private long start;

    private BackupCheck(Path archive) {
        this.archive = archive;
    }

    /// Checks an archive in a separate JVM, because its names and links could exhaust memory. The
    /// YAML files are stored beside it, at [#copyOf].
    ///
    /// @throws ApiException 400 with the reason for the rejection
    static BackupLayout of(Path file, Compression compression) {
        try {
            var timeout = LEAST_TIME.plusSeconds(Files.size(file) / SLOWEST);
            var output =
                    SeparateJvm.run(
                            BackupCheck.class, "", timeout, file.toString(), compression.name());
            return BackupLayout.read(new DataInputStream(new ByteArrayInputStream(output)));
        } catch (IOException e) {
            var reason = String.valueOf(e.getMessage());
            throw new ApiException(
                    400,
                    reason.startsWith("The ") ? reason : "The backup cannot be checked: " + reason);
        }
    }

    /// Checks a backup archive and writes its layout to standard output; the entry point of the
    /// child JVM.
    ///
    /// @param arguments the archive's path and the name of its compression format
    static void main(String... arguments) throws IOException {
        try {
            var found = here(Path.of(arguments[0]), Compression.valueOf(arguments[1]));
            found.write(new DataOutputStream(new BufferedOutputStream(System.out)));
        } catch (ApiException refused) {
            System.err.write(refused.text().getBytes(StandardCharsets.UTF_8));
            System.exit(1);
        }
    }

    /// Checks a backup archive for unsafe entries in the current JVM.
    static BackupLayout here(Path file, Compression compression) {
        var check = new BackupCheck(file);
        TarCheck.backup(file, compression, check);
        return check.layout;
    }

    /// Returns where a YAML entry of an archive is copied to.
    static Path copyOf(Path archive, String entry) {
        return archive.resolveSibling(entry.substring(entry.lastIndexOf('/') + 1));
    }

    @Override
    public void visit(TarEntry entry, InputStream content, LongConsumer space) throws IOException {
        var name = plain(entry.name());
        if (name.equals(ArchiveKind.INDEX) || name.equals(ArchiveKind.INSTANCE_CONFIG)) {
            if (entry.type() != TarEntry.Type.FILE || entry.size() > LARGEST_YAML) {
                throw new ApiException(
                        400,
                        "The backup's \"%s\" is no file, or larger than %d MiB"
                                .formatted(name, YamlReader.LIMIT_MIB));
            }
            Files.write(copyOf(archive, name), content.readNBytes(LARGEST_YAML));
        }
        var home = directory(name);
        if (!home.isEmpty()) {
            var isRoot = name.equals(home) || (isOfInstance(home) && name.equals(home + "/rootfs"));
            if ((isRoot && entry.type() != TarEntry.Type.DIRECTORY)
                    || (entry.type() == TarEntry.Type.HARD_LINK
                            && !directory(plain(entry.linkName())).equals(home))) {
                throw hostile(name);
            }
        }
        if (!home.equals(directory)) {
            end(entry.offset());
            directory = home;
            start = entry.offset();
        }
        if (entry.type() == TarEntry.Type.DIRECTORY && !home.isEmpty() && !name.equals(home)) {
            noteSubvolume(name.substring(home.length() + 1), entry.comment());
        }
        measure(entry, content, space);
    }

    private void noteSubvolume(String path, String comment) {
        var subvolume = new NestedSubvolume(path, comment.equals(NestedSubvolume.READ_ONLY));
        if (comment.equals(subvolume.comment())
                && path.length() <= NestedSubvolume.LONGEST_PATH
                && subvolumesLeft > 0) {
            layout.add(decoded(directory), subvolume);
            subvolumesLeft--;
        }
    }

    private void measure(TarEntry entry, InputStream content, LongConsumer space)
            throws IOException {
        if (directory.isEmpty()
                || entry.type() != TarEntry.Type.FILE
                || entry.size() < ZeroRuns.SHORTEST) {
            space.accept(entry.space());
            return;
        }
        var holes = ZeroRuns.find(content, holesLeft, space);
        if (!holes.isEmpty()) {
            layout.holes().put(entry.offset(), holes);
            holesLeft -= holes.size();
        }
    }

    @Override
    public void end(long offset) {
        if (!directory.isEmpty()) {
            layout.spans().add(new BackupLayout.Span(decoded(directory), start, offset));
        }
        if (layout.spans().size() > MOST_SPANS) {
            throw new ApiException(
                    400, "The backup has too many snapshots, or their files are mixed");
        }
    }

    /// Decodes the name of a directory. It must be UTF-8, or two directories that were checked
    /// apart could be unpacked as one.
    private static String decoded(String directory) {
        var text = TarEntry.decode(directory);
        if (!Arrays.equals(
                text.getBytes(StandardCharsets.UTF_8),
                directory.getBytes(StandardCharsets.ISO_8859_1))) {
            throw hostile(directory);
        }
        return text;
    }

    private static ApiException hostile(String path) {
        return new ApiException(
                400,
                "The backup has a file that must not be unpacked: \"%s\""
                        .formatted(TarEntry.decode(path)));
    }

    /// Removes a leading `./` and a trailing slash from a tar entry's path.
    ///
    /// @throws ApiException 400 for an absolute path or any other redundant component, with which
    ///   the entry would be assigned to the wrong directory
    private static String plain(String path) {
        var name = path.substring(path.startsWith("./") ? 2 : 0);
        name = name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
        if (name.startsWith("/")
                || name.startsWith("./")
                || name.contains("//")
                || name.contains("/./")
                || name.endsWith("/.")
                || name.endsWith("/")) {
            throw hostile(path);
        }
        return name;
    }

    /// Returns the volume or snapshot directory that a tar entry belongs to; empty if the entry is
    /// not unpacked.
    private static String directory(String name) {
        var parts = List.of(name.split("/", 5));
        var top = String.join("/", parts.subList(0, Math.min(2, parts.size())));
        for (var kind : ArchiveKind.values()) {
            var depth = top.equals(kind.current()) ? 2 : top.equals(kind.snapshots()) ? 3 : 0;
            var isUnpacked =
                    kind == ArchiveKind.VOLUME
                            ? parts.size() >= depth
                            : parts.size() > depth && OF_INSTANCE.contains(parts.get(depth));
            if (depth > 0 && isUnpacked) {
                return String.join("/", parts.subList(0, depth));
            }
        }
        return "";
    }

    static boolean isOfInstance(String directory) {
        return directory.equals(ArchiveKind.INSTANCE.current())
                || directory.startsWith(ArchiveKind.INSTANCE.snapshots() + "/");
    }
}
