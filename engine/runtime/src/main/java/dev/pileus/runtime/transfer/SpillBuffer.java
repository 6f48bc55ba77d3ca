package dev.pileus.runtime.transfer;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Buffers bytes that are written first and read afterwards. The first megabytes stay in memory, so
/// that most instances can migrate off a member whose disk is full; the rest goes to an unlinked
/// temporary file.
final class SpillBuffer extends OutputStream {
    private final Path folder;
    private final List<byte[]> blocks = new ArrayList<>();
    private long room;
    private @Nullable FileChannel file;

    /// Creates a buffer that overflows into a temporary file in `folder`.
    ///
    /// @param memory how many bytes to keep in memory
    SpillBuffer(Path folder, long memory) {
        this.folder = folder;
        this.room = memory;
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        room -= length;
        if (room >= 0) {
            blocks.add(Arrays.copyOfRange(bytes, offset, offset + length));
            return;
        }
        if (file == null) {
            // On Linux, DELETE_ON_CLOSE unlinks the temporary file as soon as it is open.
            file =
                    FileChannel.open(
                            Files.createTempFile(folder, ".index", ""),
                            READ,
                            WRITE,
                            DELETE_ON_CLOSE);
        }
        Channels.newOutputStream(file).write(bytes, offset, length);
    }

    /// Returns all that has been written. Closing the buffer releases the stream.
    InputStream read() throws IOException {
        var parts = new ArrayList<InputStream>();
        blocks.forEach(block -> parts.add(new ByteArrayInputStream(block)));
        if (file != null) {
            parts.add(Channels.newInputStream(file.position(0)));
        }
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Ignores a failure to close the temporary file, whose content is not needed any more.
        }
    }
}
