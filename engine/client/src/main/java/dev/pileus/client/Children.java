package dev.pileus.client;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;

import java.util.List;
import java.util.function.Supplier;

/// Lists the snapshots or backups of an instance or volume. LXD 5.21 and 6 fail these lists for a
/// restricted certificate, but show the same entries elsewhere.
final class Children {
    private Children() {}

    /// Returns `listed`, or `elsewhere` if the server fails in that way.
    static <T> List<T> list(Supplier<List<T>> listed, Supplier<List<T>> elsewhere) {
        try {
            return listed.get();
        } catch (ClientException failed) {
            if (failed.isRefusal(HTTP_INTERNAL_ERROR)
                    && failed.reason().contains("Cannot get a permission checker")) {
                return elsewhere.get();
            }
            throw failed;
        }
    }
}
