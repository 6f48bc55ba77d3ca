package dev.pileus.client.images;

import dev.pileus.api.NewImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;

/// An image on a simplestreams server, such as `images.linuxcontainers.org`. An index lists
/// catalogs, these list products, each product has versions, and each version has files.
record SimpleStreams(
        ImageDownloads downloads,
        CatalogImage image,
        Map<String, String> properties,
        boolean isFoundByAlias)
        implements OfferedImage {
    private static final String INDEX = "streams/v1/index.json";

    /// Maximum number of catalogs that are searched; public servers have one.
    private static final int MOST_CATALOGS = 64;

    record Index(Map<String, Products> index) {
        Index {
            index = Objects.requireNonNullElse(index, Map.of());
        }

        record Products(String datatype, String path) {
            Products {
                datatype = Objects.requireNonNullElse(datatype, "");
                path = Objects.requireNonNullElse(path, "");
            }
        }
    }

    /// Searches a simplestreams server's catalogs for the container image with the source's alias
    /// or fingerprint.
    ///
    /// @param architectures the acceptable architectures as the catalogs name them, best first
    static SimpleStreams find(
            ImageDownloads downloads, NewImage.Source source, List<String> architectures)
            throws IOException {
        var name = source.alias().isEmpty() ? source.fingerprint() : source.alias();
        var search = new ImageSearch(source.server(), name, architectures);
        readProducts(downloads, name, search::add);
        var match = search.result();
        return new SimpleStreams(
                downloads, match.image(), match.properties(), match.isFoundByAlias());
    }

    /// Passes each product of all catalogs of a server to a consumer.
    ///
    /// @param prefix of the fingerprints that products are to keep; empty for none
    static void readProducts(
            ImageDownloads downloads,
            String prefix,
            Consumer<SimpleStreamsCatalog.Product> products)
            throws IOException {
        for (var path : catalogs(downloads)) {
            var url = downloads.at(path).build();
            try (var response = downloads.get(url)) {
                SimpleStreamsCatalog.read(response.body().byteStream(), prefix, products);
            } catch (JacksonIOException e) {
                throw new IOException("Cannot read %s: %s".formatted(url, e.getCause()), e);
            } catch (JacksonException e) {
                throw ImageDownloads.malformed(url, e);
            }
        }
    }

    /// Returns the paths of the catalogs that list downloads.
    private static List<String> catalogs(ImageDownloads downloads) throws IOException {
        var index = downloads.document(downloads.at(INDEX).build(), Index.class);
        var paths =
                index.index().values().stream()
                        .filter(Objects::nonNull)
                        .filter(products -> products.datatype().equals("image-downloads"))
                        .map(Index.Products::path)
                        .distinct()
                        .toList();
        if (paths.size() > MOST_CATALOGS) {
            throw new IOException("The server lists more than " + MOST_CATALOGS + " catalogs");
        }
        return paths;
    }

    /// Returns the kernel name and the Debian name of an architecture.
    static List<String> names(String architecture) {
        return switch (architecture) {
            case "x86_64" -> List.of(architecture, "amd64");
            case "i686" -> List.of(architecture, "i386");
            case "armv7l" -> List.of(architecture, "armhf");
            case "aarch64" -> List.of(architecture, "arm64");
            case "ppc64le" -> List.of(architecture, "ppc64el");
            default -> List.of(architecture);
        };
    }

    @Override
    public String fingerprint() {
        return image.fingerprint();
    }

    @Override
    public long size() {
        return image.size();
    }

    @Override
    public boolean fetch(Path metadata, Path rootfs, LongConsumer progress) throws IOException {
        var size = downloads.download(image.files().getFirst(), metadata, 0, progress);
        if (image.files().size() == 1) {
            return false;
        }
        downloads.download(image.files().getLast(), rootfs, size, progress);
        return true;
    }
}
