package dev.pileus.runtime.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;

/// Buffered streams that compute the CRC-32C of their bytes once per buffer. The JDK's checked and
/// buffered streams would update the checksum and take a lock for each field of each file. Not
/// thread-safe.
final class ChecksumBuffers {
    private static final int SIZE = 1 << 16;

    private ChecksumBuffers() {}

    static final class Writing extends OutputStream {
        private final OutputStream stream;
        private final CRC32C checksum = new CRC32C();
        private final byte[] buffer = new byte[SIZE];
        private int position;

        /// The number of bytes in the buffer that the checksum covers.
        private int summed;

        Writing(OutputStream stream) {
            this.stream = stream;
        }

        /// Returns the checksum of all bytes written so far.
        int checksum() {
            sum();
            return (int) checksum.getValue();
        }

        @Override
        public void write(int oneByte) throws IOException {
            if (position == SIZE) {
                drain();
            }
            buffer[position++] = (byte) oneByte;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > SIZE - position) {
                drain();
            }
            if (length > SIZE) {
                checksum.update(bytes, offset, length);
                stream.write(bytes, offset, length);
            } else {
                System.arraycopy(bytes, offset, buffer, position, length);
                position += length;
            }
        }

        @Override
        public void flush() throws IOException {
            drain();
            stream.flush();
        }

        private void drain() throws IOException {
            sum();
            stream.write(buffer, 0, position);
            position = 0;
            summed = 0;
        }

        private void sum() {
            checksum.update(buffer, summed, position - summed);
            summed = position;
        }
    }

    static final class Reading extends InputStream {
        private final InputStream stream;
        private final CRC32C checksum = new CRC32C();
        private final byte[] buffer = new byte[SIZE];
        private int position;
        private int limit;

        /// The number of bytes in the buffer that the checksum covers.
        private int summed;

        Reading(InputStream stream) {
            this.stream = stream;
        }

        /// Returns the checksum of all bytes read so far.
        int checksum() {
            sum();
            return (int) checksum.getValue();
        }

        @Override
        public int read() throws IOException {
            return position < limit || refill() ? buffer[position++] & 0xff : -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0 && position == limit && !refill()) {
                return -1;
            }
            var count = Math.min(length, limit - position);
            System.arraycopy(buffer, position, bytes, offset, count);
            position += count;
            return count;
        }

        /// Replaces the consumed buffer's bytes; returns false at the end of the stream.
        private boolean refill() throws IOException {
            sum();
            limit = Math.max(0, stream.read(buffer));
            position = 0;
            summed = 0;
            return limit > 0;
        }

        private void sum() {
            checksum.update(buffer, summed, position - summed);
            summed = position;
        }
    }
}
