package dev.pileus.starlark.source;

import java.nio.charset.StandardCharsets;

/// Converts between text and octet strings.
///
/// A Starlark string is a sequence of bytes, usually UTF-8: `len("é")` is 2. An *octet string*
/// holds these bytes in a Java string, one in each `char`, which the JVM stores without waste.
public final class Utf8 {
    /// The code point that stands for a byte that is not valid UTF-8.
    public static final int REPLACEMENT = 0xFFFD;

    private static final int[] SMALLEST_BY_WIDTH = {0, 0, 0x80, 0x800, 0x10000};

    private Utf8() {}

    public static String encode(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /// Encodes a code point; a surrogate becomes [#REPLACEMENT].
    public static String encode(int codePoint) {
        return encode(Character.toString(isSurrogate(codePoint) ? REPLACEMENT : codePoint));
    }

    /// Decodes an octet string; each invalid byte becomes [#REPLACEMENT].
    public static String decode(String octets) {
        var text = new StringBuilder(octets.length());
        for (int i = 0; i < octets.length(); i += widthAt(octets, i)) {
            text.appendCodePoint(codePointAt(octets, i));
        }
        return text.toString();
    }

    /// Returns the code point that starts at an index, or [#REPLACEMENT] for an invalid byte.
    public static int codePointAt(String octets, int index) {
        int codePoint = read(octets, index);
        return codePoint < 0 ? REPLACEMENT : codePoint;
    }

    /// Returns the number of bytes of the code point at an index; 1 for an invalid byte.
    public static int widthAt(String octets, int index) {
        return isValidAt(octets, index) ? announcedWidth(octets.charAt(index)) : 1;
    }

    /// Returns the index of the code point that ends before the given index.
    public static int previous(String octets, int end) {
        for (int start = end - 2; start >= Math.max(0, end - 4); start--) {
            if (widthAt(octets, start) == end - start) {
                return start;
            }
        }
        return end - 1;
    }

    public static boolean isValidAt(String octets, int index) {
        return read(octets, index) >= 0;
    }

    public static boolean isSurrogate(long codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }

    private static int read(String octets, int index) {
        char first = octets.charAt(index);
        int width = announcedWidth(first);
        if (width == 1) {
            return first;
        }
        if (width == 0 || index + width > octets.length()) {
            return -1;
        }
        int codePoint = first & (0x7F >> width);
        for (int i = 1; i < width; i++) {
            char next = octets.charAt(index + i);
            if ((next & 0xC0) != 0x80) {
                return -1;
            }
            codePoint = (codePoint << 6) | (next & 0x3F);
        }
        boolean valid =
                codePoint >= SMALLEST_BY_WIDTH[width]
                        && codePoint <= Character.MAX_CODE_POINT
                        && !isSurrogate(codePoint);
        return valid ? codePoint : -1;
    }

    /// Returns the length of the UTF-8 sequence that a lead byte starts, or 0 if the byte cannot
    /// start one.
    private static int announcedWidth(char first) {
        int leadingOnes = Integer.numberOfLeadingZeros(~first << 24);
        return switch (leadingOnes) {
            case 0 -> 1;
            case 2, 3, 4 -> leadingOnes;
            default -> 0;
        };
    }
}
