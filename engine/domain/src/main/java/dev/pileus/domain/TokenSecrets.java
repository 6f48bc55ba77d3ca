package dev.pileus.domain;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/// Generates and compares the secrets of tokens and operation channels.
public final class TokenSecrets {
    private static final int BYTES = 32;

    private TokenSecrets() {}

    /// Returns 256 random bits in hexadecimal.
    public static String generate(SecureRandom random) {
        var bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /// Compares in constant time, so that timing does not reveal how much of a guess was right.
    public static boolean same(String one, String other) {
        return MessageDigest.isEqual(
                one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
