package dev.pileus.base.tar;

import java.nio.charset.StandardCharsets;

/// One file of a tarball. Texts hold one character per byte, since names need not be UTF-8.
///
/// @param size the length of a regular file with its holes; 0 for other types
/// @param space the bytes that it takes when unpacked, without its holes
/// @param offset the position of its first header in the tarball
/// @param comment the PAX record of that name, which tar ignores; empty if there is none
public record TarEntry(
        String name,
        Type type,
        String linkName,
        long size,
        long space,
        long offset,
        String comment) {
    /// The kinds of file in a tarball.
    public enum Type {
        FILE,
        SPARSE_FILE,
        DIRECTORY,
        HARD_LINK,
        SYMBOLIC_LINK,
        /// A pipe or device node.
        SPECIAL
    }

    /// Decodes a name as UTF-8. Different invalid names may give the same text.
    public static String decode(String name) {
        return new String(name.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
