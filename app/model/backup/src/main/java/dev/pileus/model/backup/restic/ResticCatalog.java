package dev.pileus.model.backup.restic;

import dev.pileus.base.LimitedInput;
import dev.pileus.base.tar.TarReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The content of the snapshot that makes a backup: its small files, and where the others are.
///
/// @param parts by [BackupItem#file] or [BackupAttachment#file]
record ResticCatalog(Map<String, byte[]> files, Map<String, Part> parts) {
    /// The only file of a snapshot with the results of tests, which has the same form.
    static final String TEST_RESULTS = "tests.json";

    private static final String PARTS = "snapshots.txt";
    private static final Pattern LINE = Pattern.compile("([0-9a-f]{64}) (\\d{1,18}) (.+)");
    private static final int BLOCK = 512;

    /// A file that is a snapshot of its own.
    ///
    /// @param snapshot see [Snapshot#original]
    record Part(String snapshot, long bytes) {}

    static ResticCatalog read(byte[] tarball) throws IOException {
        var files = new HashMap<String, byte[]>();
        var tar = new TarReader(new ByteArrayInputStream(tarball));
        for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
            files.put(entry.get().name(), new LimitedInput(tar, tarball.length).readAllBytes());
        }
        var list = Objects.requireNonNullElse(files.remove(PARTS), new byte[0]);
        var parts = new HashMap<String, Part>();
        LINE.matcher(new String(list, StandardCharsets.UTF_8))
                .results()
                .forEach(line ->
                        parts.put(
                                line.group(3),
                                new Part(line.group(1), Long.parseLong(line.group(2)))));
        return new ResticCatalog(files, parts);
    }

    byte[] tarball() {
        var list = new StringBuilder();
        new TreeMap<>(parts)
                .forEach((file, part) ->
                        list.append(part.snapshot() + " " + part.bytes() + " " + file + "\n"));
        var all = new TreeMap<>(files);
        all.put(PARTS, list.toString().getBytes(StandardCharsets.UTF_8));
        var tar = new ByteArrayOutputStream();
        all.forEach((name, content) -> {
            tar.writeBytes(header(name, content.length));
            tar.writeBytes(content);
            tar.writeBytes(new byte[Math.floorMod(-content.length, BLOCK)]);
        });
        tar.writeBytes(new byte[2 * BLOCK]);
        return tar.toByteArray();
    }

    /// Returns the ustar header of a file with a short ASCII name, for its owner alone.
    private static byte[] header(String name, int size) {
        var before =
                name
                        + "\0".repeat(100 - name.length())
                        + "%07o\0%07o\0%07o\0%011o\0%011o\0".formatted(0600, 0, 0, size, 0);
        var after = "0" + "\0".repeat(100) + "ustar\0" + "00";
        int sum = (before + " ".repeat(8) + after).chars().sum();
        var block = before + "%06o\0 ".formatted(sum) + after;
        return Arrays.copyOf(block.getBytes(StandardCharsets.US_ASCII), BLOCK);
    }
}
