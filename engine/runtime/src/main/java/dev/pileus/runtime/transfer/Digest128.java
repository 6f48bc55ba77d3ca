package dev.pileus.runtime.transfer;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// The first 128 bits of a SHA-256 digest.
record Digest128(long high, long low) {
    static Digest128 of(byte[] bytes, int length) {
        try {
            var sha = MessageDigest.getInstance("SHA-256");
            sha.update(bytes, 0, length);
            var sum = ByteBuffer.wrap(sha.digest());
            return new Digest128(sum.getLong(), sum.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256", e);
        }
    }

    static Digest128 read(DataInputStream input) throws IOException {
        return new Digest128(input.readLong(), input.readLong());
    }

    void write(DataOutputStream output) throws IOException {
        output.writeLong(high);
        output.writeLong(low);
    }
}
