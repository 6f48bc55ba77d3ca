package dev.pileus.client.images;

import dev.pileus.api.NewImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An image on a simplestreams server, such as `images.linuxcontainers.org`. An index lists
/// catalogs, these list products, each product has versions, and each version has files.
///
/// @param metadata the metadata of a split image, or the whole unified image
/// @param rootfs null for a unified image
record SimpleStreams(
        ImageDownloads downloads, String fingerprint, File metadata, @Nullable File rootfs)
        implements OfferedImage {
    private static final String INDEX = "streams/v1/index.json";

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

    record Catalog(Map<String, Product> products) {
        Catalog {
            products = Objects.requireNonNullElse(products, Map.of());
        }
    }

    /// A catalog entry. Missing fields become empty, since servers list more than container images.
    ///
    /// @param aliases comma-separated
    /// @param versions by their date
    record Product(String aliases, String arch, Map<String, Version> versions) {
        Product {
            aliases = Objects.requireNonNullElse(aliases, "");
            arch = Objects.requireNonNullElse(arch, "");
            versions = Objects.requireNonNullElse(versions, Map.of());
        }

        boolean isCalled(String name) {
            var suffix = "/" + arch;
            return hasAlias(name)
                    || (name.endsWith(suffix)
                            && hasAlias(name.substring(0, name.length() - suffix.length())));
        }

        /// Searches the aliases without splitting them, since an untrusted server may send a huge
        /// list.
        private boolean hasAlias(String alias) {
            if (alias.isEmpty() || alias.contains(",")) {
                return false;
            }
            for (int at = aliases.indexOf(alias); at >= 0; at = aliases.indexOf(alias, at + 1)) {
                int end = at + alias.length();
                if ((at == 0 || aliases.charAt(at - 1) == ',')
                        && (end == aliases.length() || aliases.charAt(end) == ',')) {
                    return true;
                }
            }
            return false;
        }
    }

    record Version(Map<String, File> items) {
        Version {
            items = Objects.requireNonNullElse(items, Map.of());
        }

        private static final Pattern METADATA = Pattern.compile("(incus|lxd)\\.tar\\.xz");
        private static final Pattern UNIFIED = Pattern.compile("(incus|lxd)_combined\\.tar\\.gz");

        /// Returns the container images of this version. Tar archives come first, since unpacking
        /// them needs no additional program.
        Stream<Choice> choices() {
            return Stream.of(
                            files(METADATA)
                                    .flatMap(file ->
                                            split(
                                                    file,
                                                    "root.tar.xz",
                                                    file.combinedRootxzSha256())),
                            files(UNIFIED).map(file -> new Choice(file.sha256(), file, null)),
                            files(METADATA)
                                    .flatMap(file ->
                                            split(file, "squashfs", file.combinedSquashfsSha256())))
                    .flatMap(Function.identity());
        }

        private Stream<File> files(Pattern type) {
            return items.values().stream().filter(file -> type.matcher(file.ftype()).matches());
        }

        private Stream<Choice> split(File metadata, String type, @Nullable String fingerprint) {
            return fingerprint == null
                    ? Stream.empty()
                    : items.values().stream()
                            .filter(file -> file.ftype().equals(type))
                            .map(rootfs -> new Choice(fingerprint, metadata, rootfs));
        }
    }

    /// @param ftype the file type, such as `root.tar.xz`
    /// @param path relative to the server's base URL
    /// @param combinedRootxzSha256 of this file and the one of type `root.tar.xz`
    /// @param combinedSquashfsSha256 of this file and the one of type `squashfs`
    record File(
            String ftype,
            String path,
            String sha256,
            long size,
            @Nullable String combinedRootxzSha256,
            @Nullable String combinedSquashfsSha256) {
        File {
            ftype = Objects.requireNonNullElse(ftype, "");
            path = Objects.requireNonNullElse(path, "");
            sha256 = Objects.requireNonNullElse(sha256, "");
        }
    }

    /// An image in one or two files.
    record Choice(String fingerprint, File metadata, @Nullable File rootfs) {}

    static SimpleStreams find(ImageDownloads downloads, NewImage.Source source, String architecture)
            throws IOException {
        var index = downloads.document(downloads.at(INDEX).build(), Index.class);
        for (var products : index.index().values()) {
            if (products.datatype().equals("image-downloads")) {
                var url = downloads.at(products.path()).build();
                var catalog = downloads.document(url, Catalog.class).products().values();
                var found = choose(catalog, source, architecture);
                if (found.isPresent()) {
                    var image = found.get();
                    return new SimpleStreams(
                            downloads, image.fingerprint(), image.metadata(), image.rootfs());
                }
            }
        }
        throw new IOException(
                "%s has no container image \"%s\" for %s"
                        .formatted(
                                source.server(),
                                source.alias() + source.fingerprint(),
                                architecture));
    }

    private static Optional<Choice> choose(
            Collection<Product> products, NewImage.Source source, String architecture) {
        var names = names(architecture);
        if (source.fingerprint().isEmpty()) {
            return products.stream()
                    .filter(product -> names.contains(product.arch()))
                    .filter(product -> product.isCalled(source.alias()))
                    .flatMap(SimpleStreams::newestFirst)
                    .flatMap(Version::choices)
                    .findFirst();
        }
        return products.stream()
                .flatMap(product -> product.versions().values().stream())
                .flatMap(Version::choices)
                .filter(image -> image.fingerprint().startsWith(source.fingerprint()))
                .findFirst();
    }

    private static Stream<Version> newestFirst(Product product) {
        return product.versions().entrySet().stream()
                .sorted(Map.Entry.<String, Version>comparingByKey().reversed())
                .map(Map.Entry::getValue);
    }

    /// Returns the Debian name and the kernel name of an architecture.
    private static List<String> names(String architecture) {
        return switch (architecture) {
            case "x86_64" -> List.of("amd64", architecture);
            case "i686" -> List.of("i386", architecture);
            case "armv7l" -> List.of("armhf", architecture);
            case "aarch64" -> List.of("arm64", architecture);
            case "ppc64le" -> List.of("ppc64el", architecture);
            default -> List.of(architecture);
        };
    }

    @Override
    public long size() {
        return metadata.size() + (rootfs == null ? 0 : rootfs.size());
    }

    @Override
    public boolean fetch(Path metadataFile, Path rootfsFile, LongConsumer progress)
            throws IOException {
        var size = fetch(metadata, metadataFile, 0, progress);
        if (rootfs == null) {
            return false;
        }
        fetch(rootfs, rootfsFile, size, progress);
        return true;
    }

    private long fetch(File file, Path to, long before, LongConsumer progress) throws IOException {
        try (var response = downloads.get(downloads.at(file.path()).build())) {
            return ImageDownloads.write(response.body().byteStream(), to, before, progress);
        }
    }
}
