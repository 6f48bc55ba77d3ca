package dev.pileus.runtime.transfer;

import dev.pileus.base.Sha256;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/// The first 128 bits of a SHA-256 digest.
record Digest128(long high, long low) {
    static Digest128 of(byte[] bytes, int length) {
        var sha = Sha256.newDigest();
        sha.update(bytes, 0, length);
        var sum = ByteBuffer.wrap(sha.digest());
        return new Digest128(sum.getLong(), sum.getLong());
    }

    static Digest128 read(DataInputStream input) throws IOException {
        return new Digest128(input.readLong(), input.readLong());
    }

    void write(DataOutputStream output) throws IOException {
        output.writeLong(high);
        output.writeLong(low);
    }
}
