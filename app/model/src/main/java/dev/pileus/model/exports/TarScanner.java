package dev.pileus.model.exports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/// Walks the headers of a tar stream to find a backup's `index.yaml` and to check that the stream
/// is complete. Unpacks nothing. A scanner is used for one scan only.
///
/// Does not use Commons Compress, which refuses sparse files of 2 GiB and more, and reads extended
/// headers whatever their size.
final class TarScanner {
    private static final int BLOCK = 512;
    private static final int LARGEST_TEXT = 8 << 20;
    private static final int NAME_LENGTH = 100;
    private static final int SIZE = 124;
    private static final int SIZE_LENGTH = 12;
    private static final int TYPE = 156;
    private static final int MAGIC = 257;
    private static final String FOLDER = "backup/";

    /// Matches the `size` record of a PAX extended header, where entries of 8 GiB and more store
    /// their size.
    private static final Pattern EXTENDED_SIZE = Pattern.compile("(?m)^\\d+ size=(\\d{1,18})$");

    private final InputStream input;
    private final Listener listener;
    private final byte[] buffer = new byte[1 << 16];

    /// A callback that runs after each chunk read from the tar stream, e.g. to report progress.
    interface Listener {
        void advanced() throws IOException;
    }

    TarScanner(InputStream input, Listener listener) {
        this.input = input;
        this.listener = listener;
    }

    /// Returns the text of `backup/index.yaml`, or `Optional.empty()` if the stream is not a
    /// backup. Returns `""` if the stream looks like a backup but the entry limit is reached
    /// without finding the index.
    ///
    /// @param entries how many to read at most; with [Long#MAX_VALUE] the index does not end the
    ///   scan
    /// @throws EOFException if the stream is cut off
    /// @throws StreamCorruptedException if a header is malformed
    Optional<String> index(long entries) throws IOException {
        var header = input.readNBytes(BLOCK);
        if (!isHeader(header)) {
            return Optional.empty();
        }
        boolean whole = entries == Long.MAX_VALUE;
        var index = Optional.<String>empty();
        boolean inFolder = false;
        long extended = -1;
        for (long seen = 0; !Arrays.equals(header, new byte[BLOCK]); header = read(BLOCK)) {
            if (header.length < BLOCK) {
                throw new EOFException();
            }
            long size = extended >= 0 ? extended : size(header);
            var name = text(header, 0, NAME_LENGTH).replaceFirst("^\\./", "");
            extended = -1;
            if (header[TYPE] == 'x' && size <= LARGEST_TEXT) {
                var found = EXTENDED_SIZE.matcher(content(size));
                extended = found.find() ? Long.parseLong(found.group(1)) : -1;
            } else if (name.equals(FOLDER + "index.yaml")) {
                index = Optional.of(content(size));
                if (!whole) {
                    return index;
                }
            } else {
                inFolder |= name.startsWith(FOLDER);
                if (++seen >= entries) {
                    return inFolder ? Optional.of("") : Optional.empty();
                }
                skip(size + padding(size));
            }
        }
        // Drains the stream, since gzip verifies its checksum only at the end.
        input.transferTo(OutputStream.nullOutputStream());
        return index;
    }

    private static boolean isHeader(byte[] block) {
        return block.length > MAGIC + 5 && text(block, MAGIC, 5).equals("ustar");
    }

    private static long size(byte[] header) throws IOException {
        if (!isHeader(header)) {
            throw new StreamCorruptedException("No tar header");
        }
        // Reads a binary size: GNU tar stores large sizes that way, and marks them with the field's
        // first bit.
        if (header[SIZE] < 0) {
            return ByteBuffer.wrap(header).getLong(SIZE + SIZE_LENGTH - Long.BYTES)
                    & (Long.MAX_VALUE >> 1);
        }
        var digits = text(header, SIZE, SIZE_LENGTH).strip();
        if (!digits.matches("[0-7]*")) {
            throw new StreamCorruptedException("No size");
        }
        return Long.parseLong("0" + digits, 8);
    }

    private static String text(byte[] block, int offset, int length) {
        var field = new String(block, offset, length, ISO_8859_1);
        int end = field.indexOf('\0');
        return end < 0 ? field : field.substring(0, end);
    }

    private static int padding(long size) {
        return Math.floorMod(-size, BLOCK);
    }

    /// Reads a tar entry's content as UTF-8 text; returns an empty text if it is larger than 8 MiB.
    private String content(long size) throws IOException {
        int kept = size <= LARGEST_TEXT ? (int) size : 0;
        var bytes = read(kept);
        skip(size - kept + padding(size));
        return new String(bytes, UTF_8);
    }

    private byte[] read(int count) throws IOException {
        var bytes = input.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException();
        }
        listener.advanced();
        return bytes;
    }

    private void skip(long count) throws IOException {
        for (long left = count; left > 0; ) {
            int got = input.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (got < 0) {
                throw new EOFException();
            }
            left -= got;
            listener.advanced();
        }
    }
}
