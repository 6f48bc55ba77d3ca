package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sha256;

/// Computes and checks ETags: the SHA-256 of the JSON of a document's editable fields. See section
/// 1.3 of `app/docs/contract.md`.
final class Etag {
    private Etag() {}

    static String of(Object writable) {
        return Sha256.hex(JsonCodec.bytes(writable));
    }

    /// Throws a 412 error unless the ETag matches.
    ///
    /// @param sent the `If-Match` header, with or without quotes; empty matches any version
    static void require(String sent, Object writable) {
        var wanted = sent.strip().replace("\"", "");
        if (wanted.isEmpty()) {
            return;
        }
        var current = of(writable);
        if (!current.equals(wanted)) {
            throw new ApiException(412, "ETag doesn't match: %s vs %s".formatted(current, wanted));
        }
    }
}
