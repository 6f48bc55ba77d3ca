package dev.pileus.base.tar;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// A header block of a tarball.
final class TarHeader {
    static final int BLOCK = 512;
    static final int NUMBER_LENGTH = 12;

    private static final int NAME_LENGTH = 100;
    private static final int SIZE = 124;
    private static final int CHECKSUM = 148;
    private static final int TYPE = 156;
    private static final int LINK_NAME = 157;
    private static final int MAGIC = 257;
    private static final int PREFIX = 345;
    private static final int PREFIX_LENGTH = 155;
    private static final String POSIX = "ustar\0";
    private static final Pattern OCTAL = Pattern.compile(" *([0-7]+)[ \0]*|\0+");

    /// The first bytes of a binary number that fits a `long`.
    private static final String BINARY = "\200\0\0\0";

    /// The bytes, one per character.
    private final String block;

    TarHeader(String block) {
        this.block = block;
    }

    static int padding(long size) {
        return Math.floorMod(-size, BLOCK);
    }

    boolean isEndMarker() {
        return block.chars().allMatch(one -> one == 0);
    }

    /// Verifies the checksum, which some programs compute from signed bytes.
    void verify() throws IOException {
        int unsigned = 0;
        int signed = 0;
        for (int at = 0; at < BLOCK; at++) {
            char one = at >= CHECKSUM && at < TYPE ? ' ' : block.charAt(at);
            unsigned += one;
            signed += (byte) one;
        }
        var recorded = octal(block.substring(CHECKSUM, TYPE));
        if (recorded != unsigned && recorded != signed) {
            throw new StreamCorruptedException("a header has a wrong checksum");
        }
    }

    char type() {
        return block.charAt(TYPE);
    }

    long size() throws IOException {
        return number(SIZE);
    }

    String name() {
        var prefix = block.startsWith(POSIX, MAGIC) ? text(PREFIX, PREFIX_LENGTH) : "";
        return (prefix.isEmpty() ? "" : prefix + "/") + text(0, NAME_LENGTH);
    }

    String linkName() {
        return text(LINK_NAME, NAME_LENGTH);
    }

    /// Returns whether GNU tar is sure to see the POSIX format. It takes a header for one of `star`
    /// if the prefix ends early and is followed by times.
    boolean isPosix() {
        return block.startsWith(POSIX, MAGIC) && (isSet(PREFIX + 130) || !isSet(PREFIX + 131));
    }

    boolean isGnu() {
        return block.startsWith("ustar  \0", MAGIC);
    }

    boolean isSet(int offset) {
        return block.charAt(offset) != 0;
    }

    /// Reads a size or position, which is octal or, from 8 GiB on, binary.
    long number(int offset) throws IOException {
        var field = block.substring(offset, offset + NUMBER_LENGTH);
        var binary =
                ByteBuffer.wrap(field.getBytes(StandardCharsets.ISO_8859_1))
                        .getLong(BINARY.length());
        return field.startsWith(BINARY) && binary >= 0 ? binary : octal(field);
    }

    /// Reads a time, which GNU tar writes as a negative binary number before 1970.
    long time(int offset) throws IOException {
        var field = block.substring(offset, offset + NUMBER_LENGTH);
        return field.startsWith("\377\377\377\377")
                ? ByteBuffer.wrap(field.getBytes(StandardCharsets.ISO_8859_1))
                        .getLong(BINARY.length())
                : number(offset);
    }

    /// Reads a mode, an ID or a device number, which is octal or, from 2^21 on, binary.
    long shortNumber(int offset) throws IOException {
        var field = block.substring(offset, offset + Long.BYTES);
        return field.charAt(0) == BINARY.charAt(0)
                ? ByteBuffer.wrap(field.getBytes(StandardCharsets.ISO_8859_1)).getLong()
                        & Long.MAX_VALUE
                : octal(field);
    }

    private static long octal(String field) throws IOException {
        var found = OCTAL.matcher(field);
        if (!found.matches()) {
            throw new StreamCorruptedException("a header has an invalid number");
        }
        return found.group(1) == null ? 0 : Long.parseLong(found.group(1), 8);
    }

    private String text(int offset, int length) {
        return beforeNul(block.substring(offset, offset + length));
    }

    static String beforeNul(String field) {
        var end = field.indexOf('\0');
        return end < 0 ? field : field.substring(0, end);
    }

    /// Returns a POSIX header with this one's mode, owner and time, and a placeholder as its name.
    String derive(char type, int size) {
        return derive("_".repeat(NAME_LENGTH), type, size);
    }

    /// Works as [#derive(char, int)], with a name of at most 100 bytes.
    String derive(String name, char type, int size) {
        var before =
                name
                        + "\0".repeat(NAME_LENGTH - name.length())
                        + block.substring(NAME_LENGTH, SIZE)
                        + "%011o\0".formatted(size)
                        + block.substring(SIZE + NUMBER_LENGTH, CHECKSUM);
        var after = type + "\0".repeat(NAME_LENGTH) + POSIX + "00";
        var sum = (before + " ".repeat(TYPE - CHECKSUM) + after).chars().sum();
        return padded(before + "%06o\0 ".formatted(sum) + after);
    }

    static String padded(String bytes) {
        return bytes + "\0".repeat(padding(bytes.length()));
    }
}
