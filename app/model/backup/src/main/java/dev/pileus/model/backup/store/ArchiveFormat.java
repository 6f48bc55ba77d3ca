package dev.pileus.model.backup.store;

import dev.pileus.base.tar.TarReader;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;

/// The file formats of exports, each with a test for its proper end. LXD 5.0 reports success for an
/// export whose last write has failed on a full disk, and Incus ends a failed direct export like a
/// complete one.
public enum ArchiveFormat {
    GZIP(".tar.gz"),
    ZSTD(".tar.zst"),
    XZ(".tar.xz"),
    NONE(".tar"),
    /// The plain content of an ISO volume.
    ISO(".iso");

    private static final int BUFFER = 1 << 16;
    private static final int ZSTD_MAGIC = 0xfd2fb528;
    private static final int XZ_FOOTER = 12;

    private final String extension;

    ArchiveFormat(String extension) {
        this.extension = extension;
    }

    public String extension() {
        return extension;
    }

    /// Returns the server's name of the compression.
    public String algorithm() {
        return isCompressed() ? name().toLowerCase(Locale.ROOT) : "none";
    }

    public boolean isCompressed() {
        return this != NONE && this != ISO;
    }

    /// Reads all of an archive, and returns its unpacked size; 0 for zstd and xz.
    ///
    /// @throws IOException if it is truncated or malformed
    public long readToEnd(InputStream archive) throws IOException {
        var input = new BufferedInputStream(archive, BUFFER);
        return switch (this) {
            case GZIP -> {
                try (var plain = new GZIPInputStream(archive, BUFFER)) {
                    long size = readTar(new BufferedInputStream(plain, BUFFER));
                    drain(archive);
                    yield size;
                }
            }
            case ZSTD -> {
                readZstd(new DataInputStream(input));
                yield 0;
            }
            case XZ -> {
                readXz(input);
                yield 0;
            }
            case NONE -> readTar(input);
            case ISO -> drain(input);
        };
    }

    private static long readTar(InputStream input) throws IOException {
        try (var tar = new TarReader(input)) {
            while (tar.next().isPresent()) {
                tar.finishEntry();
            }
            return tar.position() + drain(input);
        }
    }

    /// Follows the frame and block headers of RFC 8878, without decompressing.
    private static void readZstd(DataInputStream input) throws IOException {
        do {
            if (Integer.reverseBytes(input.readInt()) != ZSTD_MAGIC) {
                throw new StreamCorruptedException("not a zstd frame");
            }
            int descriptor = input.readUnsignedByte();
            int singleSegment = (descriptor >> 5) & 1;
            int sizeBytes = (descriptor >> 6) == 0 ? singleSegment : 1 << (descriptor >> 6);
            int dictionaryBytes = (1 << (descriptor & 3)) / 2;
            input.skipNBytes(1L - singleSegment + dictionaryBytes + sizeBytes);
            for (boolean last = false; !last; ) {
                int header =
                        input.readUnsignedByte()
                                | (input.readUnsignedByte() << 8)
                                | (input.readUnsignedByte() << 16);
                last = (header & 1) != 0;
                boolean repeatsOneByte = ((header >> 1) & 3) == 1;
                input.skipNBytes(repeatsOneByte ? 1 : header >> 3);
            }
            boolean hasChecksum = (descriptor & 4) != 0;
            input.skipNBytes(hasChecksum ? Integer.BYTES : 0);
        } while (hasMore(input));
    }

    /// Requires the stream footer: a CRC-32, the six bytes that it covers, and `YZ`.
    private static void readXz(InputStream input) throws IOException {
        var window = new byte[XZ_FOOTER + BUFFER];
        int count;
        while ((count = input.readNBytes(window, XZ_FOOTER, BUFFER)) > 0) {
            System.arraycopy(window, count, window, 0, XZ_FOOTER);
        }
        var crc = new CRC32();
        crc.update(window, Integer.BYTES, 6);
        if (Integer.reverseBytes(ByteBuffer.wrap(window).getInt()) != (int) crc.getValue()
                || window[XZ_FOOTER - 2] != 'Y'
                || window[XZ_FOOTER - 1] != 'Z') {
            throw new EOFException("no xz footer");
        }
    }

    private static boolean hasMore(InputStream input) throws IOException {
        input.mark(1);
        boolean more = input.read() >= 0;
        input.reset();
        return more;
    }

    private static long drain(InputStream input) throws IOException {
        return input.transferTo(OutputStream.nullOutputStream());
    }
}
