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

/// An image that another server gives away.
public interface OfferedImage {
    /// In full.
    String fingerprint();

    /// Bytes of all its files; 0 if the server does not tell.
    long size();

    /// Fetches its files.
    ///
    /// @param metadata gets the metadata, or all of it
    /// @param rootfs gets the root file system where that is in a file of its own
    /// @param progress hears how many bytes have arrived
    /// @return whether it is
    /// @throws IOException when it does not arrive, or is another one; the message is for people
    boolean fetch(Path metadata, Path rootfs, LongConsumer progress) throws IOException;

    /// Asks a server for an image.
    ///
    /// @param source a server, how it is spoken to, and the image's name or fingerprint
    /// @param architecture as the REST API names it; servers of simplestreams have several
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
    /// @param fingerprint in full
    /// @param export where its files are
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

        /// The stock client puts names of public images in the place of the fingerprint.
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
                    // the beginning of a fingerprint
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
