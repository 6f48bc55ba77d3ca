package dev.pileus.base.tar;

import dev.pileus.base.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// What a tarball tells about one file, independently of the program that has written it.
///
/// @param modified in whole seconds since 1970
/// @param attributes the extended attributes, including ACLs and capabilities
/// @param content the kind and numbers of a special file; otherwise a hash of the data, which is
///   the same for holes and zeros, and does not count those at the end
public record TarFingerprint(
        TarEntry entry,
        int mode,
        long user,
        long group,
        long modified,
        SortedMap<String, String> attributes,
        String content) {
    /// Offsets in a header.
    private static final int MODE = 100;

    private static final int USER = 108;
    private static final int GROUP = 116;
    private static final int MODIFIED = 136;
    private static final int MAJOR = 329;
    private static final int MINOR = 337;

    private static final int PERMISSIONS = 07777;
    private static final String ATTRIBUTE = "SCHILY.xattr.";

    /// Reads a tarball up to its end marker, and reports each entry.
    ///
    /// @throws IOException if it is truncated or malformed
    public static void readAll(InputStream tarball, Consumer<TarFingerprint> listener)
            throws IOException {
        var regions = new ArrayList<SparseMap.Region>();
        var hash = new ContentHash();
        var tar = new TarReader(tarball, regions::add);
        for (var next = tar.next(); next.isPresent(); next = tar.next()) {
            var entry = next.get();
            if (entry.type() == TarEntry.Type.FILE) {
                regions.add(new SparseMap.Region(0, entry.size()));
            }
            listener.accept(of(entry, tar.header(), tar.records(), hash.of(tar, regions)));
            regions.clear();
        }
    }

    static TarFingerprint of(TarEntry entry, TarHeader header, PaxRecords records, String hash)
            throws IOException {
        var attributes = new TreeMap<String, String>();
        for (var one : records.all()) {
            if (one.getKey().startsWith(ATTRIBUTE)) {
                attributes.put(one.getKey().substring(ATTRIBUTE.length()), one.getValue());
            } else if (one.getKey().startsWith("SCHILY.acl.")) {
                attributes.put(one.getKey(), one.getValue());
            }
        }
        return new TarFingerprint(
                entry,
                (int) header.shortNumber(MODE) & PERMISSIONS,
                number(records, "uid", header.shortNumber(USER)),
                number(records, "gid", header.shortNumber(GROUP)),
                number(records, "mtime", header.time(MODIFIED)),
                Collections.unmodifiableSortedMap(attributes),
                entry.type() == TarEntry.Type.SPECIAL
                        ? "%c %d:%d"
                                .formatted(
                                        header.type(),
                                        header.shortNumber(MAJOR),
                                        header.shortNumber(MINOR))
                        : hash);
    }

    /// Returns the whole part of a PAX record, which overrides the header's field.
    private static long number(PaxRecords records, String key, long field) throws IOException {
        try {
            return records.get(key)
                    .map(text -> Long.parseLong(text.replaceFirst("\\.\\d*$", "")))
                    .orElse(field);
        } catch (NumberFormatException invalid) {
            throw new StreamCorruptedException("an extended header has an invalid " + key);
        }
    }

    /// Hashes the blocks that are not all zeros, each with its position.
    private static final class ContentHash {
        private static final int BLOCK = TarHeader.BLOCK;
        private static final byte[] ZEROS = new byte[BLOCK];

        private final MessageDigest digest = Sha256.newDigest();
        private final ByteBuffer block = ByteBuffer.allocate(BLOCK + Long.BYTES);

        String of(InputStream data, List<SparseMap.Region> regions) throws IOException {
            var bytes = block.array();
            for (var region : regions) {
                for (long at = 0; at < region.length(); at += BLOCK) {
                    int read =
                            data.readNBytes(bytes, 0, (int) Math.min(BLOCK, region.length() - at));
                    Arrays.fill(bytes, read, BLOCK, (byte) 0);
                    if (!Arrays.equals(bytes, 0, BLOCK, ZEROS, 0, BLOCK)) {
                        digest.update(block.putLong(BLOCK, region.offset() + at).array());
                    }
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        }
    }
}
