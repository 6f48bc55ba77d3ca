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

/// Accepts the files whose next modification is sure to change their ctime, so that a later
/// transfer pass can skip them if it is unchanged. That excludes a file that changed within the
/// current tick of the file system's clock. It also excludes one that is open for writing: a write
/// sets the ctime when it begins, and a write to a mapped page that is already dirty does not set
/// it at all.
final class QuietFiles implements Predicate<Version> {
    /// The assumed granularity of file timestamps, large enough for file systems that store whole
    /// seconds.
    private static final long TICK_SECONDS = 2;

    private static final Path PROCESSES = Path.of("/proc");
    private static final int HEAD = 256;

    /// Matches the start of a `/proc/PID/fdinfo` file whose access mode is `O_WRONLY` or `O_RDWR`,
    /// and captures the inode number.
    private static final Pattern WRITABLE =
            Pattern.compile("flags:\\s+[0-7]*[1256]\n.*?\nino:\\s+(\\d+)\n", Pattern.DOTALL);

    /// Matches a line of `/proc/PID/maps` for a shared mapping, and captures the inode number.
    private static final Pattern SHARED = Pattern.compile("\\S+ ...s \\S+ \\S+ (\\d+)");

    private final long before;

    /// The inode numbers of the files that are open for writing or mapped shared. The device is
    /// ignored, since a false match only makes a file be read again.
    private final Set<Long> written = new HashSet<>();

    /// Collects the files that the host's processes have open for writing or mapped shared. A file
    /// that is opened later can only get a ctime after `now`.
    QuietFiles(Instant now) throws IOException {
        before = now.getEpochSecond() - TICK_SECONDS;
        try (var processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            for (var process : processes) {
                try {
                    addDescriptors(process);
                    addMappings(process);
                } catch (IOException | DirectoryIteratorException ended) {
                    // Skips a process that has ended, or that a daemon without root may not
                    // inspect.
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
                    // Skips a file descriptor that was closed after it was listed.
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
