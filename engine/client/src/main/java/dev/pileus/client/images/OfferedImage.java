package dev.pileus.client.images;

import dev.pileus.api.Image;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.NewImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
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

    /// Downloads the image's files. Does not verify the fingerprint.
    ///
    /// @param metadata target for the metadata of a split image, or for a unified image
    /// @param rootfs target for the root file system of a split image
    /// @param progress receives the number of bytes downloaded so far
    /// @return whether it is a split image
    /// @throws IOException if the download fails, with a user-facing message
    boolean fetch(Path metadata, Path rootfs, LongConsumer progress) throws IOException;

    /// Looks up an image on a remote server.
    ///
    /// @param source the server, its protocol, and the image's alias or fingerprint
    /// @param architecture as the REST API names it; simplestreams servers offer several
    /// @throws IOException when the server has no such image, or does not answer
    static OfferedImage find(
            NewImage.Source source, String architecture, ImageDownloads.Route route)
            throws IOException {
        var downloads = new ImageDownloads(source, route);
        var found =
                switch (source.protocol()) {
                    case "simplestreams" -> SimpleStreams.find(downloads, source, architecture);
                    case "", "incus", "lxd" -> ServedImage.find(downloads, source);
                    default ->
                            throw new IOException(
                                    "Images are not fetched by the protocol \"%s\""
                                            .formatted(source.protocol()));
                };
        if (!found.fingerprint().matches("[0-9a-f]{64}")) {
            throw new IOException("The server does not tell the fingerprint of the image");
        }
        return found;
    }

    /// An image of a server that speaks our REST API: a public one, or one whose secret is known.
    ///
    /// @param fingerprint complete, not a prefix
    /// @param export the download URL
    record ServedImage(ImageDownloads downloads, String fingerprint, long size, HttpUrl export)
            implements OfferedImage {
        private static final String IMAGES = "1.0/images";

        static ServedImage find(ImageDownloads downloads, NewImage.Source source)
                throws IOException {
            var image = address(downloads, source, fingerprint(downloads, source));
            if (!source.secret().isEmpty()) {
                image.addQueryParameter("secret", source.secret());
            }
            var url = image.build();
            var found = present(downloads.document(url, ImageAnswer.class).metadata());
            return new ServedImage(
                    downloads,
                    found.fingerprint(),
                    found.size(),
                    url.newBuilder().addPathSegment("export").build());
        }

        /// Resolves an alias to a fingerprint. Tries the fingerprint field as an alias too, since
        /// the stock client puts aliases of public images there.
        private static String fingerprint(ImageDownloads downloads, NewImage.Source source)
                throws IOException {
            var name = source.alias().isEmpty() ? source.fingerprint() : source.alias();
            if (name.matches("[0-9a-f]{64}")) {
                return name;
            }
            try {
                var alias = address(downloads, source, "aliases", name).build();
                return present(downloads.document(alias, AliasAnswer.class).metadata()).target();
            } catch (IOException unknown) {
                if (source.alias().isEmpty()) {
                    // not an alias, so treat it as a fingerprint prefix
                    return name;
                }
                throw unknown;
            }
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
