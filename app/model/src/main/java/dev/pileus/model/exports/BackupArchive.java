package dev.pileus.model.exports;

import dev.pileus.api.StorageVolume;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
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
            var bytes = new BufferedInputStream(Channels.newInputStream(channel), BUFFER);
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
                return new TarScanner(plain, () -> progress.accept(channel.position()))
                        .index(entries)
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
