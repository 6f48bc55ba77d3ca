package dev.pileus.base.tar;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the entries of an untrusted tarball in the V7, ustar, GNU or PAX format. As a stream, it
/// yields the stored bytes of the current entry. It never reads ahead, and leaves its source open.
/// Not thread-safe.
///
/// GNU tar unpacks what this class has read, so both must see the same entries. Where GNU tar's
/// reading depends on its version, or on whether it unpacks or skips an entry, that is refused.
/// Commons Compress gives no such promise, and refuses sparse files from 2 GiB on.
public final class TarReader extends InputStream {
    /// The limit on a long name or an extended header, in bytes.
    private static final int LARGEST_EXTENSION = 8 << 20;

    private final InputStream source;
    private final Consumer<SparseMap.Region> regions;
    private final byte[] skipped = new byte[1 << 16];
    private long position;

    /// The unread bytes of the current entry.
    private long left;

    private TarHeader header = new TarHeader("");
    private PaxRecords records = PaxRecords.NONE;

    public TarReader(InputStream source) {
        this(source, _ -> {});
    }

    /// Creates a reader that reports the regions of a sparse file before it returns the entry.
    TarReader(InputStream source, Consumer<SparseMap.Region> regions) {
        this.source = source;
        this.regions = regions;
    }

    /// Returns the number of bytes that have been read from the source.
    public long position() {
        return position;
    }

    /// Returns whether the current entry has an access or default ACL.
    public boolean hasAcl() {
        return records.all().stream()
                .map(Map.Entry::getKey)
                .anyMatch(key ->
                        key.startsWith("SCHILY.acl.")
                                || key.startsWith("SCHILY.xattr.system.posix_acl_"));
    }

    /// Skips the rest of the current entry, and returns the position of what follows it.
    public long finishEntry() throws IOException {
        skipNBytes(left);
        text(TarHeader.padding(position));
        return position;
    }

    /// Returns the next entry; empty at the end-of-archive marker.
    ///
    /// @throws EOFException if the tarball ends before that marker
    /// @throws StreamCorruptedException if a header is malformed
    /// @throws AmbiguousEntryException if GNU tar might read the entry differently
    public Optional<TarEntry> next() throws IOException {
        var offset = finishEntry();
        var extensions = new HashMap<Character, String>();
        while (true) {
            header = new TarHeader(text(TarHeader.BLOCK));
            if (header.isEndMarker()) {
                require(extensions.isEmpty());
                return Optional.empty();
            }
            header.verify();
            // The types of a long name, a long link name, and PAX records for one or all entries.
            if ("LKxg".indexOf(header.type()) < 0) {
                return Optional.of(entry(offset, extensions));
            }
            require(header.size() <= LARGEST_EXTENSION && !extensions.containsKey(header.type()));
            extensions.put(header.type(), text((int) header.size()));
            finishEntry();
        }
    }

    private TarEntry entry(long offset, Map<Character, String> extensions) throws IOException {
        var global = PaxRecords.parse(extensions.getOrDefault('g', ""));
        require(global.all().stream().map(Map.Entry::getKey).noneMatch(PaxRecords::isStructural));
        records = PaxRecords.parse(extensions.getOrDefault('x', ""));
        var name =
                records.get(SparseMap.KEY + "name")
                        .or(() -> records.get("path"))
                        .orElse(TarHeader.beforeNul(extensions.getOrDefault('L', header.name())));
        var linkName =
                records.get("linkpath")
                        .orElse(
                                TarHeader.beforeNul(
                                        extensions.getOrDefault('K', header.linkName())));
        require(!name.isEmpty() && !name.contains("\0") && !linkName.contains("\0"));
        left = PaxRecords.decimal(records.get("size").orElse(Long.toString(header.size())));
        var type = type(name);
        require(type == TarEntry.Type.FILE || left == 0);
        var comment = records.get("comment").orElse("");
        var inRecords = records.all().stream().anyMatch(one -> one.getKey().startsWith("GNU."));
        var inHeader = header.type() == 'S';
        if (!inRecords && !inHeader) {
            return new TarEntry(name, type, linkName, left, left, offset, comment);
        }
        require(type == TarEntry.Type.FILE && inRecords != inHeader);
        var map =
                inHeader
                        ? SparseMap.ofGnu(header, () -> text(TarHeader.BLOCK), regions)
                        : SparseMap.ofPax(header, records, this::contentBlock, regions);
        require(map.data() == left);
        return new TarEntry(
                name,
                TarEntry.Type.SPARSE_FILE,
                linkName,
                map.size(),
                map.space(),
                offset,
                comment);
    }

    private TarEntry.Type type(String name) throws IOException {
        return switch (header.type()) {
            case '\0', '0', '7', 'S' ->
                    name.endsWith("/") ? TarEntry.Type.DIRECTORY : TarEntry.Type.FILE;
            case '1' -> TarEntry.Type.HARD_LINK;
            case '2' -> TarEntry.Type.SYMBOLIC_LINK;
            case '3', '4', '6' -> TarEntry.Type.SPECIAL;
            case '5' -> TarEntry.Type.DIRECTORY;
            default -> throw new AmbiguousEntryException(header.name());
        };
    }

    private void require(boolean unambiguous) throws IOException {
        if (!unambiguous) {
            throw new AmbiguousEntryException(header.name());
        }
    }

    private String contentBlock() throws IOException {
        require(left >= TarHeader.BLOCK);
        left -= TarHeader.BLOCK;
        return text(TarHeader.BLOCK);
    }

    private String text(int length) throws IOException {
        var bytes = new byte[length];
        fill(bytes, 0, length);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private void fill(byte[] buffer, int offset, int length) throws IOException {
        if (source.readNBytes(buffer, offset, length) < length) {
            throw new EOFException("a tarball ends early");
        }
        position += length;
    }

    TarHeader header() {
        return header;
    }

    PaxRecords records() {
        return records;
    }

    @Override
    public int read() throws IOException {
        return read(skipped, 0, 1) < 0 ? -1 : skipped[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        var count = (int) Math.min(length, left);
        fill(buffer, offset, count);
        left -= count;
        return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public long skip(long count) throws IOException {
        return Math.max(0, read(skipped, 0, Math.clamp(count, 0, skipped.length)));
    }
}
