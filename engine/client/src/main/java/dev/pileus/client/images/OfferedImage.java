package dev.pileus.client.images;

import dev.pileus.api.Image;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.Json;
import dev.pileus.api.NewImage;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import okhttp3.HttpUrl;
import okhttp3.MultipartReader;
import org.jspecify.annotations.Nullable;

/// An image that can be downloaded from a remote server.
public interface OfferedImage {
    /// Returns the complete fingerprint: 64 hexadecimal digits.
    String fingerprint();

    /// Returns the total size of its files in bytes; 0 if the server does not report it.
    long size();

    /// Returns whether the image was found by an alias, not by its fingerprint.
    default boolean isFoundByAlias() {
        return false;
    }

    /// Returns the properties that the server lists, such as `variant` and `requirements.cgroup`.
    default Map<String, String> properties() {
        return Map.of();
    }

    /// Downloads the image's files. Does not verify the fingerprint.
    ///
    /// @param metadata target for the metadata of a split image, or for a unified image
    /// @param rootfs target for the root file system of a split image
    /// @param progress receives the number of bytes downloaded so far
    /// @return whether it is a split image
    /// @throws IOException if the download fails, with a user-facing message
    boolean fetch(Path metadata, Path rootfs, LongConsumer progress) throws IOException;

    /// Looks up a container image on a remote server.
    ///
    /// @param source the server, its protocol, and a name in `alias` or `fingerprint`; the name is
    ///   tried as an alias first, then as a prefix of a fingerprint
    /// @param architectures the acceptable architecture names, best first. Used only to resolve an
    ///   alias on a simplestreams server, and ignored if the alias ends in `/ARCHITECTURE`
    /// @throws ImageNotOfferedException if the server has no such image, or several
    /// @throws IOException if the server fails or does not answer
    static OfferedImage find(
            NewImage.Source source, List<String> architectures, ImageDownloads.Route route)
            throws IOException {
        var downloads = new ImageDownloads(source, route);
        var found =
                switch (source.protocol()) {
                    case "simplestreams" -> SimpleStreams.find(downloads, source, architectures);
                    case "", "incus", "lxd" -> ServedImage.find(downloads, source);
                    default ->
                            throw new IOException(
                                    "Images are not fetched by the protocol \"%s\""
                                            .formatted(source.protocol()));
                };
        if (!found.fingerprint().matches("[0-9a-f]{64}")) {
            throw new IOException("The server does not tell the fingerprint of the image");
        }
        var properties = Json.mapper().writeValueAsString(found.properties());
        if (properties.length() > SimpleStreamsCatalog.LONGEST_TEXT) {
            throw new IOException("The server lists too many properties for the image");
        }
        return found;
    }

    /// An image of a server that speaks our REST API: a public one, or one whose secret is known.
    ///
    /// @param fingerprint complete, not a prefix
    /// @param export the download URL
    record ServedImage(
            ImageDownloads downloads,
            String fingerprint,
            long size,
            HttpUrl export,
            boolean isFoundByAlias,
            Map<String, String> properties)
            implements OfferedImage {
        private static final String IMAGES = "1.0/images";

        static ServedImage find(ImageDownloads downloads, NewImage.Source source)
                throws IOException {
            var name = source.alias().isEmpty() ? source.fingerprint() : source.alias();
            var target = aliasTarget(downloads, source, name);
            if (target.isEmpty() && !name.matches("[0-9a-f]+")) {
                throw notFound(source, name);
            }
            var image = address(downloads, source, target.orElse(name));
            if (!source.secret().isEmpty()) {
                image.addQueryParameter("secret", source.secret());
            }
            var url = image.build();
            var answer =
                    lookUp(downloads, url, ImageAnswer.class)
                            .orElseThrow(() -> notFound(source, name));
            var found = present(answer.metadata());
            if (!found.type().isEmpty() && !found.type().equals(Image.CONTAINER)) {
                throw ImageNotOfferedException.virtualMachine(source.server(), name);
            }
            return new ServedImage(
                    downloads,
                    found.fingerprint(),
                    found.size(),
                    url.newBuilder().addPathSegment("export").build(),
                    target.isPresent(),
                    found.properties());
        }

        /// Returns the fingerprint that an alias stands for; empty if the name is no alias.
        private static Optional<String> aliasTarget(
                ImageDownloads downloads, NewImage.Source source, String name) throws IOException {
            if (name.isEmpty() || name.matches("[0-9a-f]{64}")) {
                return Optional.empty();
            }
            var url = address(downloads, source, "aliases", name).build();
            var answer = lookUp(downloads, url, AliasAnswer.class);
            return answer.isEmpty()
                    ? Optional.empty()
                    : Optional.of(present(answer.get().metadata()).target());
        }

        /// Fetches the JSON record of an image or alias from the REST API. Returns empty if the
        /// server lacks it (404) or hides it from untrusted clients (403).
        private static <T> Optional<T> lookUp(ImageDownloads downloads, HttpUrl url, Class<T> type)
                throws IOException {
            try {
                return Optional.of(downloads.document(url, type));
            } catch (ImageDownloads.StatusException e) {
                if (e.status == HttpURLConnection.HTTP_NOT_FOUND
                        || e.status == HttpURLConnection.HTTP_FORBIDDEN) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        private static ImageNotOfferedException notFound(NewImage.Source source, String name) {
            return new ImageNotOfferedException(
                    "%s offers no image \"%s\"".formatted(source.server(), name));
        }

        private static HttpUrl.Builder address(
                ImageDownloads downloads, NewImage.Source source, String... names) {
            var url = downloads.at(IMAGES);
            for (var name : names) {
                url.addPathSegment(name);
            }
            return source.project().isEmpty()
                    ? url
                    : url.addQueryParameter("project", source.project());
        }

        private record ImageAnswer(@Nullable Image metadata) {}

        private record AliasAnswer(@Nullable ImageAlias metadata) {}

        private static <T> T present(@Nullable T metadata) throws IOException {
            if (metadata == null) {
                throw new IOException("The server does not answer as servers of images do");
            }
            return metadata;
        }

        @Override
        public boolean fetch(Path metadata, Path rootfs, LongConsumer progress) throws IOException {
            try (var response = downloads.get(export)) {
                var type = response.body().contentType();
                if (type == null || !type.type().equals("multipart")) {
                    ImageDownloads.write(response.body().byteStream(), metadata, 0, progress);
                    return false;
                }
                try (var parts = new MultipartReader(response.body())) {
                    var first = next(parts);
                    var size = ImageDownloads.write(first, metadata, 0, progress);
                    ImageDownloads.write(next(parts), rootfs, size, progress);
                    return true;
                }
            }
        }

        private static InputStream next(MultipartReader parts) throws IOException {
            var part = parts.nextPart();
            if (part == null) {
                throw new IOException("The server has sent only a part of the image");
            }
            return part.body().inputStream();
        }
    }
}
