package dev.pileus.runtime.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/// A channel to an instance's file that runs each read and write through [GuestCalls]. The timeout
/// covers only those calls, so the other end of a transfer may be arbitrarily slow.
final class GuestChannel extends FileChannel {
    private static final int PIECE = 1 << 18;

    private final FileChannel file;
    private final GuestCalls calls;

    GuestChannel(FileChannel file, GuestCalls calls) {
        this.file = file;
        this.calls = calls;
    }

    @Override
    public int read(ByteBuffer target) {
        return calls.run(() -> file.read(target));
    }

    @Override
    public int read(ByteBuffer target, long position) {
        return calls.run(() -> file.read(target, position));
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        return calls.run(() -> file.read(targets, offset, length));
    }

    @Override
    public int write(ByteBuffer source) {
        return calls.run(() -> file.write(source));
    }

    @Override
    public int write(ByteBuffer source, long position) {
        return calls.run(() -> file.write(source, position));
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        return calls.run(() -> file.write(sources, offset, length));
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target)
            throws IOException {
        var piece = ByteBuffer.allocate(PIECE);
        long done = 0;
        while (done < count) {
            piece.clear().limit((int) Math.min(PIECE, count - done));
            if (read(piece, position + done) < 0) {
                break;
            }
            piece.flip();
            done += piece.limit();
            while (piece.hasRemaining()) {
                target.write(piece);
            }
        }
        return done;
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count)
            throws IOException {
        var piece = ByteBuffer.allocate(PIECE);
        long done = 0;
        while (done < count) {
            piece.clear().limit((int) Math.min(PIECE, count - done));
            if (source.read(piece) < 0) {
                break;
            }
            piece.flip();
            while (piece.hasRemaining()) {
                done += write(piece, position + done);
            }
        }
        return done;
    }

    @Override
    public long position() {
        return calls.run(file::position);
    }

    @Override
    public FileChannel position(long newPosition) {
        calls.run(() -> file.position(newPosition));
        return this;
    }

    @Override
    public long size() {
        return calls.run(file::size);
    }

    @Override
    public FileChannel truncate(long size) {
        calls.run(() -> file.truncate(size));
        return this;
    }

    @Override
    public void force(boolean metadata) {
        calls.run(() -> {
            file.force(metadata);
            return file;
        });
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) {
        throw new UnsupportedOperationException("Files of instances are not mapped");
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) {
        throw new UnsupportedOperationException("Files of instances are not locked");
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) {
        return lock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() {
        calls.release(file);
    }
}
