package dev.pileus.base.tar;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/// Finds the long runs of zeros in a tarball's file, and rewrites its entry so that GNU tar unpacks
/// them as holes. Incus and LXD archive the holes of a sparse file as zeros.
public final class ZeroRuns {
    /// The length in bytes from which a run becomes a hole.
    public static final int SHORTEST = 1 << 20;

    private static final byte[] ZEROS = new byte[1 << 16];

    private ZeroRuns() {}

    /// A range of a file's bytes; `end` is exclusive.
    public record Run(long start, long end) {
        long length() {
            return end - start;
        }
    }

    /// Reads a file to its end, and returns its first runs of zeros.
    ///
    /// @param most the limit on the number of runs
    /// @param space receives the lengths of all other bytes while they are read
    public static List<Run> find(InputStream content, int most, LongConsumer space)
            throws IOException {
        var runs = new ArrayList<Run>();
        var buffer = new byte[ZEROS.length];
        var start = 0L;
        var position = 0L;
        int count;
        do {
            count = content.readNBytes(buffer, 0, buffer.length);
            if (count == 0 || !Arrays.equals(buffer, 0, count, ZEROS, 0, count)) {
                if (position - start >= SHORTEST && runs.size() < most) {
                    runs.add(new Run(start, position));
                    start = position;
                }
                space.accept(position + count - start);
                start = position + count;
            }
            position += count;
        } while (count > 0);
        return runs;
    }

    /// Copies the next entry of a tarball as a sparse file of the PAX format 1.0.
    ///
    /// @param holes what [#find] has returned for that entry
    /// @return the number of bytes read from the tarball
    public static long copyAsSparse(InputStream tarball, List<Run> holes, OutputStream output)
            throws IOException, InterruptedException {
        var tar = new TarReader(tarball);
        var entry = tar.next().orElseThrow(EOFException::new);
        var regions = between(holes, entry.size());
        var headers = headers(tar.header(), tar.records(), entry.name(), entry.size(), regions);
        output.write(headers.getBytes(StandardCharsets.ISO_8859_1));
        var content = tar.position();
        for (var region : regions) {
            advance(tar, content + region.start(), OutputStream.nullOutputStream());
            advance(tar, content + region.end(), output);
        }
        output.write(ZEROS, 0, TarHeader.padding(regions.getLast().length()));
        return tar.finishEntry();
    }

    /// Returns the data regions. The last one may be empty, and gives the file its size.
    private static List<Run> between(List<Run> holes, long size) {
        var regions = new ArrayList<Run>();
        var start = 0L;
        for (var hole : holes) {
            regions.add(new Run(start, hole.start()));
            start = hole.end();
        }
        regions.add(new Run(start, size));
        return regions;
    }

    /// Returns the headers and the map of a sparse file with another entry's metadata.
    static String headers(
            TarHeader header, PaxRecords original, String name, long size, List<Run> regions) {
        var map =
                TarHeader.padded(
                        regions.stream()
                                .map(region -> region.start() + "\n" + region.length() + "\n")
                                .collect(Collectors.joining("", regions.size() + "\n", "")));
        var records =
                original.all().stream()
                                .filter(one -> !PaxRecords.isStructural(one.getKey()))
                                .map(one -> PaxRecords.format(one.getKey(), one.getValue()))
                                .collect(Collectors.joining())
                        + PaxRecords.format(SparseMap.KEY + "major", 1)
                        + PaxRecords.format(SparseMap.KEY + "minor", 0)
                        + PaxRecords.format(SparseMap.KEY + "name", name)
                        + PaxRecords.format(SparseMap.KEY + "realsize", size)
                        + PaxRecords.format(
                                "size",
                                map.length() + regions.stream().mapToLong(Run::length).sum());
        return header.derive('x', records.length())
                + TarHeader.padded(records)
                + header.derive('0', 0)
                + map;
    }

    private static void advance(TarReader tar, long end, OutputStream output)
            throws IOException, InterruptedException {
        var buffer = new byte[ZEROS.length];
        while (tar.position() < end) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            output.write(
                    buffer,
                    0,
                    tar.read(buffer, 0, (int) Math.min(buffer.length, end - tar.position())));
        }
    }
}
