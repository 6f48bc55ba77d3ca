package dev.pileus.domain.images;

import dev.pileus.api.Image;
import java.time.Instant;
import java.util.Set;

/// An image as it is in the database.
///
/// @param members the row IDs of the members that hold its files
/// @param revision incremented by every change
record StoredImage(long id, Image image, Set<Long> members, long revision) {
    StoredImage {
        members = Set.copyOf(members);
    }

    String fingerprint() {
        return image.fingerprint();
    }

    /// Returns when an instance was last created from an image or, if none was, the image's upload
    /// time.
    static Instant idleSince(Image image) {
        return image.lastUsedAt().equals(Image.NEVER) ? image.uploadedAt() : image.lastUsedAt();
    }
}
