package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;

/// The member that may write to an RBD image, as recorded in the cookie of the image's lock.
///
/// @param member a random ID that the member keeps for the pool
/// @param address the address of the member's Ceph client for this image
record ImageHolder(String member, String address) {
    private static final String VERSION = "v1";

    /// Reads the cookie of a lock; 500 if it has an unknown format.
    static ImageHolder of(String cookie) {
        var words = cookie.split(" ", -1);
        if (words.length != 3 || !words[0].equals(VERSION)) {
            throw new ApiException(
                    500, "The RBD image has a lock that this version cannot read: " + cookie);
        }
        return new ImageHolder(words[1], words[2]);
    }

    String cookie() {
        return String.join(" ", VERSION, member, address);
    }
}
