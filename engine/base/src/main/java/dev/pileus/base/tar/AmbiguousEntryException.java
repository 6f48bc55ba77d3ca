package dev.pileus.base.tar;

import java.io.IOException;

/// Signals an entry that tar programs read in different ways, or of a type that is not supported.
public final class AmbiguousEntryException extends IOException {
    private static final long serialVersionUID = 1L;
    private final String name;

    AmbiguousEntryException(String name) {
        super("the entry \"%s\" is ambiguous".formatted(TarEntry.decode(name)));
        this.name = name;
    }

    /// Returns the name in the entry's header, with one character per byte.
    public String name() {
        return name;
    }
}
