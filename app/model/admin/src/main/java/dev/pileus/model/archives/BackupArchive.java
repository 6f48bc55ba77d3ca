package dev.pileus.model.archives;

import dev.pileus.api.StorageVolume;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.tar.AmbiguousEntryException;
import dev.pileus.base.tar.TarReader;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// The name and type of the instance or volume in a local backup archive. Plain and gzip tarballs
/// are read; for other compressions only the signature is checked, and the rest is left to the
/// server.
///
/// @param name empty if unknown
/// @param type as in `backup/index.yaml`, such as `container` or `custom`; empty if unknown
public record BackupArchive(String name, String type) {
    private static final BackupArchive UNKNOWN = new BackupArchive("", "");
    private static final int BUFFER = 1 << 16;
    private static final int SIGNATURE = 6;
    private static final String FOLDER = "backup/";
    private static final int LARGEST_INDEX = 8 << 20;
    private static final String TAR_MAGIC = "ustar";
    private static final int TAR_MAGIC_AT = 257;
    private static final String XZ = "fd377a585a00";
    private static final int TAIL = 1 << 14;

    /// The number of tar entries that a quick read searches for `backup/index.yaml`. It is the
    /// first entry, except in archives that were packed by hand.
    private static final int FIRST_ENTRIES = 3;

    /// The first bytes of xz, bzip2, zstd, lzma, lz4 and squashfs files.
    private static final List<String> OTHER_SIGNATURES =
            List.of(XZ, "425a68", "28b52ffd", "5d0000", "04224d18", "68737173");

    /// Reads the name and type from the first entries of a backup archive; blocks briefly.
    ///
    /// @throws FailedException if it is unreadable, or no archive of the wanted kind
    public static BackupArchive peek(Path file, boolean ofVolume) {
        return read(file, ofVolume, FIRST_ENTRIES, _ -> {});
    }

    /// Reads a plain or gzip backup archive to its end, so that a truncated one is not sent to a
    /// server. Of the other compressions, only xz is checked for truncation, by its footer.
    ///
    /// @param progress receives the number of bytes read so far
    /// @throws FailedException if it is unreadable, incomplete, or no archive of the wanted kind
    static BackupArchive verify(Path file, boolean ofVolume, LongConsumer progress) {
        return read(file, ofVolume, Long.MAX_VALUE, progress);
    }

    private static BackupArchive read(
            Path file, boolean ofVolume, long entries, LongConsumer progress) {
        if (!Files.isRegularFile(file)) {
            throw failure("exports.file.none", file);
        }
        try (var channel = Files.newByteChannel(file)) {
            var bytes =
                    new BufferedInputStream(
                            ArchiveTransfer.reporting(Channels.newInputStream(channel), progress),
                            BUFFER);
            bytes.mark(SIGNATURE);
            var signature = HexFormat.of().formatHex(bytes.readNBytes(SIGNATURE));
            bytes.reset();
            if (signature.equals(XZ) && !hasXzFooter(channel)) {
                throw new EOFException();
            }
            if (OTHER_SIGNATURES.stream().anyMatch(signature::startsWith)) {
                return UNKNOWN;
            }
            try (var plain =
                    signature.startsWith("1f8b") ? new GZIPInputStream(bytes, BUFFER) : bytes) {
                return index(new BufferedInputStream(plain, BUFFER), entries)
                        .map(BackupArchive::parse)
                        .orElseThrow(() -> failure("exports.file.foreign", file))
                        .require(ofVolume, file);
            }
        } catch (EOFException cutOff) {
            throw failure("exports.file.cutOff", file);
        } catch (ZipException | StreamCorruptedException damaged) {
            throw failure("exports.file.damaged", file);
        } catch (IOException unreadable) {
            throw new FailedException(
                    Phrase.of(
                            "exports.file.unreadable",
                            file.toString(),
                            ArchiveTransfer.reason(unreadable)));
        }
    }

    /// Returns the text of `backup/index.yaml`, which is `""` if the scan ends before finding it;
    /// empty if the stream is no backup.
    ///
    /// @param entries how many to read at most; with [Long#MAX_VALUE] the whole stream is read
    private static Optional<String> index(BufferedInputStream input, long entries)
            throws IOException {
        input.mark(BUFFER);
        var head =
                new String(
                        input.readNBytes(TAR_MAGIC_AT + TAR_MAGIC.length()),
                        StandardCharsets.ISO_8859_1);
        input.reset();
        var index = Optional.<String>empty();
        if (!head.startsWith(TAR_MAGIC, TAR_MAGIC_AT)) {
            return index;
        }
        boolean inFolder = false;
        long seen = 0;
        try (var tar = new TarReader(input)) {
            for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
                var name = entry.get().name().replaceFirst("^\\./", "");
                inFolder |= name.startsWith(FOLDER);
                if (name.equals(FOLDER + "index.yaml")) {
                    index =
                            Optional.of(
                                    new String(
                                            tar.readNBytes(LARGEST_INDEX), StandardCharsets.UTF_8));
                }
                if (++seen >= entries || (index.isPresent() && entries < Long.MAX_VALUE)) {
                    return inFolder ? Optional.of(index.orElse("")) : index;
                }
            }
        } catch (AmbiguousEntryException unusual) {
            // Leaves the verdict to the server, since Incus and LXD may accept the entry.
            index = Optional.of(index.orElse(""));
        }
        // Drains the stream, since gzip verifies its checksum only at the end.
        input.transferTo(OutputStream.nullOutputStream());
        return index;
    }

    /// Returns whether a file ends with `YZ`, the magic bytes of the xz footer, ignoring zero
    /// padding.
    private static boolean hasXzFooter(SeekableByteChannel file) throws IOException {
        var tail =
                Channels.newInputStream(file.position(Math.max(0, file.size() - TAIL)))
                        .readAllBytes();
        int end = tail.length;
        while (end > 2 && tail[end - 1] == 0) {
            end--;
        }
        return tail[end - 2] == 'Y' && tail[end - 1] == 'Z';
    }

    private static BackupArchive parse(String index) {
        try {
            var document = YamlReader.read(index);
            return new BackupArchive(document.get("name").text(), document.get("type").text());
        } catch (RuntimeException unusual) {
            // Treats an unparsable `index.yaml` as unknown, and leaves it to the server to accept
            // or reject the archive.
            return UNKNOWN;
        }
    }

    private BackupArchive require(boolean ofVolume, Path file) {
        if (type.equals(StorageVolume.BUCKET)) {
            throw failure("exports.file.foreign", file);
        }
        if (!type.isEmpty() && type.equals(StorageVolume.CUSTOM) != ofVolume) {
            throw failure(ofVolume ? "exports.file.ofInstance" : "exports.file.ofVolume", file);
        }
        return this;
    }

    private static FailedException failure(String key, Path file) {
        return new FailedException(Phrase.of(key, file.toString()));
    }
}
