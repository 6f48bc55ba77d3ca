package dev.pileus.base.tar;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Reads and checks the list of a sparse file's data regions, in the four formats of GNU tar.
///
/// GNU tar finds the next header by this list when it unpacks a file, and by the entry's size when
/// it skips one. Both must therefore agree.
final class SparseMap {
    static final String KEY = "GNU.sparse.";

    /// The unit in which file systems allocate space, in bytes.
    private static final int PAGE = 4096;

    private static final int LONGEST_NUMBER = 19;

    /// Offsets in a header of the type `S`.
    private static final int REGIONS = 386;

    private static final int REAL_SIZE = 483;

    private static final int REGIONS_IN_HEADER = 4;
    private static final int REGIONS_IN_EXTENSION = 21;

    private final TarHeader header;
    private final long size;
    private final Consumer<Region> listener;
    private long end;
    private long data;
    private long pages;
    private int emptyRegions;

    /// Supplies the next block of the tarball, with one character per byte.
    @FunctionalInterface
    interface Blocks {
        String next() throws IOException;
    }

    /// A part of a sparse file that the tarball stores.
    record Region(long offset, long length) {}

    private SparseMap(TarHeader header, long size, Consumer<Region> listener) {
        this.listener = listener;
        this.header = header;
        this.size = size;
    }

    /// Reads the map of the GNU format, which is in the header and its extension blocks.
    static SparseMap ofGnu(TarHeader header, Blocks extensions, Consumer<Region> listener)
            throws IOException {
        var map = new SparseMap(header, header.number(REAL_SIZE), listener);
        map.require(header.isGnu());
        var extended = map.addBlock(header, REGIONS, REGIONS_IN_HEADER);
        while (extended) {
            extended = map.addBlock(new TarHeader(extensions.next()), 0, REGIONS_IN_EXTENSION);
        }
        return map;
    }

    /// Adds the regions of one block, and returns whether another block follows.
    private boolean addBlock(TarHeader block, int first, int count) throws IOException {
        var flag = first + count * 2 * TarHeader.NUMBER_LENGTH;
        for (var at = first; at < flag; at += 2 * TarHeader.NUMBER_LENGTH) {
            if (!block.isSet(at + TarHeader.NUMBER_LENGTH)) {
                require(!block.isSet(flag));
                break;
            }
            add(block.number(at), block.number(at + TarHeader.NUMBER_LENGTH));
        }
        return block.isSet(flag);
    }

    /// Reads the map of a PAX format: from the content for 1.0, from the records for 0.0 and 0.1.
    static SparseMap ofPax(
            TarHeader header, PaxRecords records, Blocks content, Consumer<Region> listener)
            throws IOException {
        var own =
                records.all().stream()
                        .filter(one ->
                                one.getKey().startsWith("GNU.")
                                        && !one.getKey().equals(KEY + "name"))
                        .toList();
        var inContent = records.get(KEY + "major").isPresent();
        var size =
                records.get(KEY + (inContent ? "realsize" : "size"))
                        .orElseThrow(() -> new AmbiguousEntryException(header.name()));
        var map = new SparseMap(header, PaxRecords.decimal(size), listener);
        map.require(header.isPosix());
        if (inContent) {
            map.require(
                    own.size() == 3
                            && own.contains(Map.entry(KEY + "major", "1"))
                            && own.contains(Map.entry(KEY + "minor", "0")));
            map.addLines(content);
        } else {
            map.addRecords(own);
        }
        return map;
    }

    private void addLines(Blocks content) throws IOException {
        var unread = new StringBuilder();
        for (var left = line(unread, content); left > 0; left--) {
            add(line(unread, content), line(unread, content));
        }
    }

    /// Reads the next number of a map of the PAX format 1.0.
    static long line(StringBuilder unread, Blocks content) throws IOException {
        while (unread.indexOf("\n") < 0) {
            if (unread.length() > LONGEST_NUMBER) {
                throw new StreamCorruptedException("the map of a sparse file is malformed");
            }
            unread.append(content.next());
        }
        var digits = unread.substring(0, unread.indexOf("\n"));
        unread.delete(0, digits.length() + 1);
        return PaxRecords.decimal(digits);
    }

    /// Accepts the records only in the order in which GNU tar writes them, since it depends on it.
    private void addRecords(List<Map.Entry<String, String>> records) throws IOException {
        require(records.size() > 2);
        var count = PaxRecords.decimal(value(records.get(1), "numblocks"));
        var numbers = new ArrayList<String>();
        if (records.size() == 3) {
            numbers.addAll(List.of(value(records.getLast(), "map").split(",", -1)));
        } else {
            for (var one : records.subList(2, records.size())) {
                numbers.add(value(one, numbers.size() % 2 == 0 ? "offset" : "numbytes"));
            }
        }
        require(numbers.size() == 2 * count);
        for (var i = 0; i < numbers.size(); i += 2) {
            add(PaxRecords.decimal(numbers.get(i)), PaxRecords.decimal(numbers.get(i + 1)));
        }
    }

    private String value(Map.Entry<String, String> found, String key) throws IOException {
        require(found.getKey().equals(KEY + key));
        return found.getValue();
    }

    private void add(long offset, long length) throws IOException {
        require(offset >= end && length <= size - offset);
        // Empty regions mark the two ends of a file. GNU tar begins each other one at a new block,
        // and other programs do not.
        require(length == 0 ? ++emptyRegions <= 2 : data % TarHeader.BLOCK == 0);
        listener.accept(new Region(offset, length));
        end = offset + length;
        data += length;
        pages += Math.ceilDiv(end, PAGE) - offset / PAGE;
    }

    private void require(boolean unambiguous) throws IOException {
        if (!unambiguous) {
            throw new AmbiguousEntryException(header.name());
        }
    }

    long size() {
        return size;
    }

    /// Returns the total length of the regions.
    long data() {
        return data;
    }

    /// Returns the bytes of all pages that a region touches.
    long space() {
        return pages > size / PAGE ? size : pages * PAGE;
    }
}
