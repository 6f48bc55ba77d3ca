package dev.pileus.base.tar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pileus.base.tar.ZeroRuns.Run;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/// Copies the PAX entries that GNU tar writes, and repairs those of sparse files that changed
/// meanwhile. If such a file grows, tar lists data beyond its recorded size, which no reader need
/// accept. If it shrinks, tar may add a block of zeros, which would end the archive.
public final class TarRepair {
    /// The number of data regions up to which a file's map is held in memory to be repaired.
    private static final int MOST_REGIONS = 100_000;

    private final InputStream input;
    private final OutputStream output;
    private final byte[] buffer = new byte[1 << 16];

    /// The blocks that have been read and not yet written.
    private final StringBuilder held = new StringBuilder();

    private TarRepair(InputStream input, OutputStream output) {
        this.input = input;
        this.output = output;
    }

    /// Copies all entries without the end-of-archive marker.
    ///
    /// @throws EOFException if the input ends within an entry
    /// @throws IOException also if an entry cannot be repaired
    public static void copyEntries(InputStream input, OutputStream output)
            throws IOException, InterruptedException {
        var repair = new TarRepair(input, output);
        for (var block = input.readNBytes(TarHeader.BLOCK);
                block.length > 0;
                block = input.readNBytes(TarHeader.BLOCK)) {
            if (block.length < TarHeader.BLOCK) {
                throw endsEarly();
            }
            repair.entry(new String(block, ISO_8859_1));
        }
    }

    private void entry(String firstBlock) throws IOException, InterruptedException {
        var header = new TarHeader(firstBlock);
        if (header.isEndMarker()) {
            return;
        }
        header.verify();
        held.append(firstBlock);
        var records = PaxRecords.NONE;
        if (header.type() == 'x') {
            records = PaxRecords.parse(hold(Math.toIntExact(header.size())));
            header = new TarHeader(hold(TarHeader.BLOCK));
        }
        if (records.get(SparseMap.KEY + "realsize").isPresent()) {
            sparseFile(header, records);
        } else {
            var size = PaxRecords.decimal(records.get("size").orElse(Long.toString(header.size())));
            release();
            copy(size + TarHeader.padding(size), output);
        }
    }

    /// Copies a sparse file, cut to the size that it had when tar opened it.
    private void sparseFile(TarHeader header, PaxRecords records)
            throws IOException, InterruptedException {
        var name = records.get(SparseMap.KEY + "name").orElseThrow();
        var size = PaxRecords.decimal(records.get(SparseMap.KEY + "realsize").orElseThrow());
        var map = readMap(name, size);
        var kept = map.stored();
        if (map.hasGrown()) {
            held.setLength(0);
            held.append(ZeroRuns.headers(header, records, name, size, map.regions()));
            kept = map.regions().stream().mapToLong(Run::length).sum();
        }
        release();
        copy(kept, output);
        output.write(new byte[TarHeader.padding(kept)]);
        copy(map.stored() - kept, OutputStream.nullOutputStream());
    }

    /// The map of a sparse file as tar has written it.
    ///
    /// @param regions those within the file's size; complete if the file has grown
    /// @param stored the number of bytes that follow the map
    private record WrittenMap(List<Run> regions, long stored, boolean hasGrown) {}

    private WrittenMap readMap(String name, long size) throws IOException {
        var unread = new StringBuilder();
        var count = line(unread);
        var regions = new ArrayList<Run>();
        var data = 0L;
        var stored = 0L;
        var hasGrown = false;
        for (var i = 0L; i < count; i++) {
            var offset = line(unread);
            var length = line(unread);
            hasGrown |= offset + length > size;
            var isKept = length > 0 && offset < size;
            if ((hasGrown && count > MOST_REGIONS) || (isKept && data != stored)) {
                throw new IOException(
                        "the sparse file \"%s\" changed while it was read. Stop the program that writes it"
                                .formatted(TarEntry.decode(name)));
            }
            if (count > MOST_REGIONS) {
                release();
            } else if (isKept) {
                regions.add(new Run(offset, Math.min(size, offset + length)));
            }
            data += length;
            stored += length + TarHeader.padding(length);
        }
        regions.add(new Run(size, size));
        return new WrittenMap(regions, stored, hasGrown);
    }

    private long line(StringBuilder unread) throws IOException {
        return SparseMap.line(unread, () -> hold(TarHeader.BLOCK));
    }

    /// Reads whole blocks, and returns their first bytes.
    private String hold(int length) throws IOException {
        var bytes = new byte[length + TarHeader.padding(length)];
        fill(bytes, bytes.length);
        var text = new String(bytes, ISO_8859_1);
        held.append(text);
        return text.substring(0, length);
    }

    private void release() throws IOException {
        output.write(held.toString().getBytes(ISO_8859_1));
        held.setLength(0);
    }

    private void copy(long length, OutputStream target) throws IOException, InterruptedException {
        var left = length;
        do {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            var count = (int) Math.min(left, buffer.length);
            fill(buffer, count);
            target.write(buffer, 0, count);
            left -= count;
        } while (left > 0);
    }

    private void fill(byte[] bytes, int length) throws IOException {
        if (input.readNBytes(bytes, 0, length) < length) {
            throw endsEarly();
        }
    }

    private static EOFException endsEarly() {
        return new EOFException("a tarball ends early");
    }
}
