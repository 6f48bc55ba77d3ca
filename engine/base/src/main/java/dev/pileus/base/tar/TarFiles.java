package dev.pileus.base.tar;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;

/// Reads the files of a tarball with their owners and modes. As a stream, it yields the current
/// file, with zeros for its holes. Leaves its source open; not thread-safe.
public final class TarFiles extends InputStream {
    /// The stored parts of the current file that have not been read to their end.
    private final ArrayDeque<SparseMap.Region> regions = new ArrayDeque<>();

    private final TarReader tar;
    private long position;
    private long size;

    public TarFiles(InputStream source) {
        tar = new TarReader(source, regions::add);
    }

    /// Works as [TarReader#next]. The result has no hash of the content.
    public Optional<TarFingerprint> next() throws IOException {
        regions.clear();
        var next = tar.next();
        if (next.isEmpty()) {
            return Optional.empty();
        }
        position = 0;
        size = next.get().size();
        if (next.get().type() == TarEntry.Type.FILE) {
            regions.add(new SparseMap.Region(0, size));
        }
        return Optional.of(TarFingerprint.of(next.get(), tar.header(), tar.records(), ""));
    }

    /// Skips to the next stored byte or the file's end, and returns the number of zeros skipped.
    public long skipHole() {
        long hole = hole();
        position += hole;
        return hole;
    }

    private long hole() {
        while (!regions.isEmpty() && end(regions.getFirst()) <= position) {
            regions.removeFirst();
        }
        return Math.max(0, (regions.isEmpty() ? size : regions.getFirst().offset()) - position);
    }

    private static long end(SparseMap.Region region) {
        return region.offset() + region.length();
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (position == size) {
            return length == 0 ? 0 : -1;
        }
        int count = (int) Math.min(length, hole());
        if (count > 0) {
            Arrays.fill(buffer, offset, offset + count, (byte) 0);
        } else if (length > 0) {
            count = (int) Math.min(length, end(regions.getFirst()) - position);
            tar.readNBytes(buffer, offset, count);
        }
        position += count;
        return count;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
