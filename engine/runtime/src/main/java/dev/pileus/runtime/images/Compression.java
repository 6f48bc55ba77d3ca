package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The compression format of an image or backup, detected by its magic bytes, since names are
/// unreliable.
///
/// Host programs do the decompression: `tar` needs them anyway, and they are faster than the Java
/// implementations.
public enum Compression {
    GZIP("1f8b", ".tar.gz", "gzip", "--gzip"),
    BZIP2("425a68", ".tar.bz2", "bzip2", "--bzip2"),
    XZ("fd377a585a00", ".tar.xz", "xz", "--xz"),
    ZSTD("28b52ffd", ".tar.zst", "zstd", "--zstd"),
    SQUASHFS("68737173", ".squashfs", "unsquashfs", ""),
    NONE("", ".tar", "", "");

    private static final int TAR_MAGIC_AT = 257;
    private static final byte[] TAR_MAGIC = "ustar".getBytes(StandardCharsets.US_ASCII);
    private static final int HEAD = 512;
    private static final Pattern ARGUMENT =
            Pattern.compile("-1?\\de?|--(fast|best|rsyncable)|(-T|--threads=)\\d{1,2}");

    /// The leading bytes of the format, in hexadecimal.
    private final String magic;

    private final String suffix;
    private final String program;
    private final String tarOption;

    Compression(String magic, String suffix, String program, String tarOption) {
        this.magic = magic;
        this.suffix = suffix;
        this.program = program;
        this.tarOption = tarOption;
    }

    /// Detects the format of a file.
    ///
    /// @throws ApiException 400 if it is not a supported image format
    public static Compression of(Path file) {
        var head = head(file);
        for (var compression : values()) {
            if (compression != NONE && compression.begins(head)) {
                return compression;
            }
        }
        if (startsWith(head, TAR_MAGIC_AT, TAR_MAGIC)) {
            return NONE;
        }
        throw new ApiException(400, "Unsupported compression");
    }

    private boolean begins(byte[] head) {
        return startsWith(head, 0, HexFormat.of().parseHex(magic));
    }

    /// Parses a value of `images.compression_algorithm`. [#packer] reads its arguments.
    public static Compression named(String algorithm) {
        return switch (algorithm.strip().split(" ", 2)[0]) {
            case "gzip" -> GZIP;
            case "bzip2" -> BZIP2;
            case "xz" -> XZ;
            case "zstd" -> ZSTD;
            case "none" -> NONE;
            default ->
                    throw new ApiException(
                            400, "Compression algorithm \"" + algorithm + "\" is not supported");
        };
    }

    /// Returns the command line that compresses standard input; empty for no compression.
    ///
    /// @param algorithm the value that this format was [#named] by
    /// @throws ApiException 400 for an argument that is not a level, `--rsyncable` or a number of
    ///   threads; clients choose the arguments, and tar passes them to a shell
    public Optional<String> packer(String algorithm) {
        var words = List.of(algorithm.strip().split(" +", -1));
        for (var argument : words.subList(1, words.size())) {
            if (this == NONE || !ARGUMENT.matcher(argument).matches()) {
                throw new ApiException(
                        400,
                        "The compression argument \"%s\" is not supported".formatted(argument));
            }
        }
        return this == NONE ? Optional.empty() : Optional.of(String.join(" ", words));
    }

    /// Returns the file name suffix, such as `.tar.gz`.
    String suffix() {
        return suffix;
    }

    /// Returns the GNU tar option for this format; empty if there is none.
    Optional<String> tarOption() {
        return tarOption.isEmpty() ? Optional.empty() : Optional.of(tarOption);
    }

    /// Returns the command that decompresses to standard output; empty for an uncompressed file.
    public List<String> unpacker() {
        return switch (this) {
            case NONE -> List.of();
            // The file chooses the dictionary size, up to 4 GiB; `xz -9` needs 65 MiB. The limit of
            // zstd is 128 MiB by default.
            case XZ -> List.of(program, "-dcq", "--memlimit-decompress=256MiB");
            default -> List.of(program, "-dcq");
        };
    }

    /// Fails with 400 if the host lacks the program for this format.
    void requireProgram() {
        requireProgram("image");
    }

    /// Fails with 400 if the host lacks the program for this format.
    ///
    /// @param noun what the message calls the file
    public void requireProgram(String noun) {
        if (!program.isEmpty() && HostProgram.find(program).isEmpty()) {
            throw new ApiException(
                    400,
                    "The %s needs the program \"%s\", which is missing on this host (apt-get install %s)"
                            .formatted(noun, program, debianPackage()));
        }
    }

    private String debianPackage() {
        return switch (this) {
            case XZ -> "xz-utils";
            case SQUASHFS -> "squashfs-tools";
            default -> program;
        };
    }

    private static byte[] head(Path file) {
        var head = ByteBuffer.allocate(HEAD);
        try (var channel = Files.newByteChannel(file)) {
            var count = Channels.newInputStream(channel).readNBytes(head.array(), 0, HEAD);
            return Arrays.copyOf(head.array(), count);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean startsWith(byte[] head, int at, byte[] wanted) {
        return head.length >= at + wanted.length
                && Arrays.equals(Arrays.copyOfRange(head, at, at + wanted.length), wanted);
    }
}
