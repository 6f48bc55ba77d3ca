package dev.pileus.model.definitions;

import dev.pileus.base.Sizes;

/// Validates the sizes of pools and volumes.
public final class ByteSizes {

    private ByteSizes() {}

    /// Returns whether servers accept a size: a positive whole number, directly followed by a unit
    /// such as `GB` or `GiB`, or by none for bytes.
    public static boolean isValid(String size) {
        return Sizes.parseBytes(size).isPresent() && !size.startsWith("0") && !size.contains(" ");
    }
}
