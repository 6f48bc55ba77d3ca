package dev.pileus.model.repair.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.base.DurableFiles;
import dev.pileus.client.ThisProgram;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.LogFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The log file of one console, which holds no secrets and is private to the user. Consoles that
/// run at once lock different files. A full file is copied and emptied, since Windows cannot rename
/// it while a viewer has it open. Thread-safe.
///
/// Does not use Logback's rolling appender, which renames the file and lets it grow without a limit
/// if that fails. It also takes a `%` in the folder's path for a pattern.
public final class ConsoleLog implements AutoCloseable {
    static final int MOST_CONSOLES = 8;
    static final int FILE_BYTES = 1 << 20;
    static final int TAIL_BYTES = 64 << 10;

    /// Keeps an entry below the size of a file, at three bytes for a character.
    private static final int ENTRY_CHARACTERS = FILE_BYTES / 4;

    private final Path file;
    private final WriterLock lock;

    private ConsoleLog(Path file, WriterLock lock) {
        this.file = file;
        this.lock = lock;
    }

    /// Continues the first log in a configuration directory that no other console writes.
    public static ConsoleLog open(Path configuration) throws IOException {
        for (var file : files(configuration)) {
            var lock = new WriterLock(file.resolveSibling(file.getFileName() + ".lock"));
            if (lock.acquire()) {
                return new ConsoleLog(file, lock);
            }
        }
        throw new IOException(MOST_CONSOLES + " other consoles are running");
    }

    public static Path folder(Path configuration) {
        return configuration.resolve("logs");
    }

    /// Returns the log that any console has written last.
    public static Optional<Path> newest(Path configuration) {
        return files(configuration).stream()
                .filter(Files::isRegularFile)
                .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
    }

    private static List<Path> files(Path configuration) {
        return IntStream.rangeClosed(1, MOST_CONSOLES)
                .mapToObj(number -> folder(configuration).resolve("console-" + number + ".log"))
                .toList();
    }

    /// Returns the versions of the console, the operating system and Java.
    public static String versions() {
        return "Pileus %s, %s %s (%s), Java %s"
                .formatted(
                        ThisProgram.VERSION,
                        System.getProperty("os.name"),
                        System.getProperty("os.version"),
                        System.getProperty("os.arch"),
                        Runtime.version());
    }

    public Path file() {
        return file;
    }

    /// Masks the secrets of an entry, and appends it.
    public synchronized void append(String entry) throws IOException {
        var text = LogFilter.text(entry);
        var bytes =
                (text.substring(0, Math.min(text.length(), ENTRY_CHARACTERS)) + "\n")
                        .getBytes(UTF_8);
        if (Files.size(created(file)) + bytes.length > FILE_BYTES) {
            try {
                Files.write(created(older(file)), lastLines(file, FILE_BYTES));
            } finally {
                Files.write(file, bytes);
            }
        } else {
            Files.write(file, bytes, StandardOpenOption.APPEND);
        }
    }

    private static Path created(Path file) throws IOException {
        if (Files.notExists(file)) {
            DurableFiles.writePrivate(file, "");
        }
        return file;
    }

    private static Path older(Path file) {
        return file.resolveSibling("older-" + file.getFileName());
    }

    /// Returns the whole lines in the last 64 KiB of a log, also from before its last rotation.
    public static String tail(Path file) throws IOException {
        long missing = TAIL_BYTES - Files.size(file);
        var before =
                missing > 0 && Files.isRegularFile(older(file))
                        ? new String(lastLines(older(file), (int) missing), UTF_8)
                        : "";
        return before + new String(lastLines(file, TAIL_BYTES), UTF_8);
    }

    private static byte[] lastLines(Path file, int limit) throws IOException {
        // Uses a stream, since an interrupt of the logging thread would close a channel.
        try (var input = Files.newInputStream(file)) {
            long skipped = Math.max(0, Files.size(file) - limit);
            input.skipNBytes(skipped);
            var bytes = input.readNBytes(limit);
            // Drops a line whose beginning is cut off, since that may have named a secret.
            int start = skipped == 0 ? 0 : secondLine(bytes);
            return Arrays.copyOfRange(bytes, start, bytes.length);
        }
    }

    private static int secondLine(byte[] bytes) {
        return IntStream.range(1, bytes.length)
                .filter(index -> bytes[index - 1] == '\n')
                .findFirst()
                .orElse(bytes.length);
    }

    @Override
    public synchronized void close() {
        lock.close();
    }
}
