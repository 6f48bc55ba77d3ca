package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import dev.pileus.base.Sizes;
import dev.pileus.domain.operations.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// Exchanges the documents and streams of one copy. The source sends a [CopyOffer], the target a
/// [Selection], the source one difference for each selected snapshot and one for the files, and the
/// target confirms. Failures are thrown as [ApiException]. Not thread-safe.
final class CopyLink {
    private static final int CHUNK = 1 << 17;

    /// The number of bytes between two progress reports, each of which publishes an event.
    private static final long STEP = 16 << 20;

    private final CopyFrames frames;
    private final Progress progress;
    private long transferred;

    /// The message in which the target of a copy requests snapshots from the source.
    ///
    /// @param snapshots their names, oldest first
    /// @param described whether a description of the target's files follows
    record Selection(List<String> snapshots, boolean described) {
        Selection {
            snapshots = List.copyOf(snapshots);
        }
    }

    CopyLink(CopyFrames frames, Progress progress) {
        this.frames = frames;
        this.progress = progress;
    }

    Progress progress() {
        return progress;
    }

    void send(Record document) throws InterruptedException {
        var bytes = Json.mapper().writeValueAsBytes(document);
        if (bytes.length > CopyFrames.LARGEST) {
            throw new ApiException(
                    400, "The configuration of the snapshots is too large: copy without them");
        }
        frames.send(CopyFrames.DOCUMENT, bytes, bytes.length);
    }

    <T extends Record> T receive(Class<T> shape) throws InterruptedException {
        try {
            return Optional.ofNullable(Json.mapper().readValue(expect(CopyFrames.DOCUMENT), shape))
                    .orElseThrow(CopyFrames::malformed);
        } catch (JacksonException e) {
            throw CopyFrames.malformed();
        }
    }

    void sendStream(InputStream stream) throws IOException, InterruptedException {
        var buffer = new byte[CHUNK];
        for (int count; (count = stream.read(buffer)) >= 0; ) {
            frames.send(CopyFrames.DATA, buffer, count);
            count(count);
        }
        frames.send(CopyFrames.END, buffer, 0);
    }

    /// Opens the next data stream from the other server, which must be read to its end.
    ///
    /// @param limit the maximum size of the stream, in bytes
    InputStream receiveStream(long limit) {
        var before = transferred;
        return new ChunkedInput() {
            @Override
            Optional<ByteBuffer> next() throws IOException, InterruptedException {
                try {
                    var frame = frames.receive();
                    if (frame.type() == CopyFrames.END) {
                        return Optional.empty();
                    }
                    count(frame.content().remaining());
                    if (frame.type() != CopyFrames.DATA || transferred - before > limit) {
                        throw CopyFrames.malformed();
                    }
                    return Optional.of(frame.content());
                } catch (ApiException e) {
                    throw new IOException(e.text(), e);
                }
            }
        };
    }

    /// Tells the source that the copy is complete and durable. Never fails.
    void confirm() {
        frames.leave(CopyFrames.END, new byte[0]);
    }

    void awaitConfirmation() throws InterruptedException {
        var _ = expect(CopyFrames.END);
    }

    private byte[] expect(byte type) throws InterruptedException {
        var frame = frames.receive();
        if (frame.type() != type) {
            throw CopyFrames.malformed();
        }
        var content = new byte[frame.content().remaining()];
        frame.content().get(content);
        return content;
    }

    private void count(int bytes) {
        transferred += bytes;
        if (transferred / STEP > (transferred - bytes) / STEP) {
            progress.put("fs_progress", Sizes.words(transferred));
        }
    }
}
