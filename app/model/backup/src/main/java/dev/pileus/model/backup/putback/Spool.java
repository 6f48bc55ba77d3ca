package dev.pileus.model.backup.putback;

import dev.pileus.base.Sha256;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/// Holds contents from an archive until its checksum is known, in one temporary file that the
/// system deletes even after a kill. Local faults are thrown as `FailedException`, so that they
/// count neither as damage nor as a lost connection.
final class Spool implements AutoCloseable {
    private final FileChannel channel =
            local(() ->
                    FileChannel.open(
                            Files.createTempFile("pileus-", ".spool"),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE));
    private final byte[] piece = new byte[1 << 16];

    record Content(long offset, long size, String sha256) {}

    Content add(InputStream content) throws IOException {
        long offset = local(channel::position);
        var digest = Sha256.newDigest();
        for (int count = content.read(piece); count >= 0; count = content.read(piece)) {
            digest.update(piece, 0, count);
            var rest = ByteBuffer.wrap(piece, 0, count);
            while (rest.hasRemaining()) {
                local(() -> channel.write(rest));
            }
        }
        return new Content(
                offset,
                local(channel::position) - offset,
                HexFormat.of().formatHex(digest.digest()));
    }

    /// Opens a content.
    ///
    /// @param progress receives the number of bytes read so far
    InputStream open(Content content, LongConsumer progress) {
        return new InputStream() {
            private long done;

            @Override
            public int read(byte[] bytes, int offset, int length) {
                if (done == content.size()) {
                    return length == 0 ? 0 : -1;
                }
                var room =
                        ByteBuffer.wrap(
                                bytes, offset, (int) Math.min(length, content.size() - done));
                int count = local(() -> channel.read(room, content.offset() + done));
                done += count;
                progress.accept(done);
                return count;
            }

            @Override
            public int read() {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }
        };
    }

    @Override
    public void close() {
        local(() -> {
            channel.close();
            return channel;
        });
    }

    private interface Access<T> {
        T run() throws IOException;
    }

    private static <T> T local(Access<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            throw new FailedException(
                    Phrase.of(
                            "putback.spool",
                            System.getProperty("java.io.tmpdir"),
                            ArchiveTransfer.reason(e)));
        }
    }
}
