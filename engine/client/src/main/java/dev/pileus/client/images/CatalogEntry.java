package dev.pileus.client.images;

import java.util.List;

/// The newest build of one image that an image server offers.
///
/// @param aliases never empty; the fingerprint, for an image without an alias
/// @param title such as `Debian bookworm cloud`; may be empty
/// @param architecture as the server names it, such as `amd64`
/// @param serial the name of the build, which begins with its date; may be empty
/// @param size in bytes; 0 if the server does not report it
public record CatalogEntry(
        List<String> aliases,
        String title,
        String architecture,
        boolean isContainer,
        String serial,
        long size,
        Format format) {
    public CatalogEntry {
        aliases = List.copyOf(aliases);
    }

    /// The product for which a simplestreams catalog lists the image's metadata. Incus and LXD each
    /// ignore the entries of the other.
    public enum Format {
        INCUS,
        LXD,
        ANY
    }
}
