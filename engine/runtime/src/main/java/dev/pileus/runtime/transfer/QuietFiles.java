package dev.pileus.runtime.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pileus.runtime.posix.EntryStatus.Version;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Accepts the files whose next change is sure to give them another change time. That excludes a
/// file that changed within the current tick of the file system's clock. It also excludes one that
/// is open for writing: a write sets the time when it begins, and a write to a mapped page that is
/// already dirty does not set it at all.
final class QuietFiles implements Predicate<Version> {
    /// Covers file systems that store whole seconds.
    private static final long TICK_SECONDS = 2;

    private static final Path PROCESSES = Path.of("/proc");
    private static final int HEAD = 256;

    /// The head of a file in `fdinfo`, if the access mode is `O_WRONLY` or `O_RDWR`.
    private static final Pattern WRITABLE =
            Pattern.compile("flags:\\s+[0-7]*[1256]\n.*?\nino:\\s+(\\d+)\n", Pattern.DOTALL);

    /// A line of `maps` for a shared mapping.
    private static final Pattern SHARED = Pattern.compile("\\S+ ...s \\S+ \\S+ (\\d+)");

    private final long before;

    /// Inode numbers of all file systems, since a false match only makes a file be read again.
    private final Set<Long> written = new HashSet<>();

    /// Inspects the host's processes. A file that is opened afterwards changes after `now`.
    QuietFiles(Instant now) throws IOException {
        before = now.getEpochSecond() - TICK_SECONDS;
        try (var processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            for (var process : processes) {
                try {
                    addDescriptors(process);
                    addMappings(process);
                } catch (IOException | DirectoryIteratorException ended) {
                    // the process has ended, or belongs to another user than a daemon without root
                }
            }
        }
    }

    private void addDescriptors(Path process) throws IOException {
        try (var descriptors = Files.newDirectoryStream(process.resolve("fdinfo"))) {
            for (var descriptor : descriptors) {
                try (var info = Files.newInputStream(descriptor)) {
                    var match = WRITABLE.matcher(new String(info.readNBytes(HEAD), ISO_8859_1));
                    if (match.find()) {
                        written.add(Long.parseUnsignedLong(match.group(1)));
                    }
                } catch (IOException closed) {
                    // closed since it was listed
                }
            }
        }
    }

    private void addMappings(Path process) throws IOException {
        try (var lines = Files.newBufferedReader(process.resolve("maps"), ISO_8859_1)) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var match = SHARED.matcher(line);
                if (match.lookingAt()) {
                    written.add(Long.parseUnsignedLong(match.group(1)));
                }
            }
        }
    }

    @Override
    public boolean test(Version file) {
        return file.changed().seconds() < before && !written.contains(file.inode());
    }
}
