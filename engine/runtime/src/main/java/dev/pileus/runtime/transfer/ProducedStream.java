package dev.pileus.runtime.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/// An input stream of the bytes that a directory walk writes on its own thread. It throws at the
/// end if the walk has failed. Any thread may close it.
final class ProducedStream extends InputStream {
    private static final int BLOCKS = 16;

    /// The blocks of bytes that are written but not yet read; an empty block marks the end of the
    /// stream.
    private final BlockingQueue<ByteBuffer> blocks = new LinkedBlockingQueue<>();

    private final Semaphore room = new Semaphore(BLOCKS);
    private final TransferThread producer;
    private ByteBuffer current = ByteBuffer.allocate(0);
    private boolean ended;

    @FunctionalInterface
    interface Producer {
        void writeTo(OutputStream output) throws IOException;
    }

    ProducedStream(Producer walk) {
        producer =
                new TransferThread(() -> {
                    try {
                        walk.writeTo(new BlockOutput());
                    } finally {
                        blocks.add(ByteBuffer.allocate(0));
                    }
                });
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        try {
            if (!ended && !current.hasRemaining()) {
                current = blocks.take();
                room.release();
                ended = !current.hasRemaining();
            }
            if (ended) {
                producer.await();
                return -1;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the transfer was cancelled");
        }
        var count = Math.min(length, current.remaining());
        current.get(buffer, offset, count);
        return count;
    }

    @Override
    public void close() {
        producer.cancel();
    }

    private final class BlockOutput extends OutputStream {
        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) {
                return;
            }
            try {
                room.acquire();
            } catch (InterruptedException e) {
                throw new InterruptedIOException("the transfer was cancelled");
            }
            blocks.add(ByteBuffer.wrap(Arrays.copyOfRange(bytes, offset, offset + length)));
        }
    }
}
