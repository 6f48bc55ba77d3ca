package dev.pileus.client.images;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.NewImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists what an image server offers to anonymous clients.
public final class ImageListing {
    /// Bounds the characters that a listing keeps, and so its memory.
    private static final int MOST_CHARACTERS = 2_000_000;

    private final List<CatalogEntry> entries = new ArrayList<>();
    private int characters;

    private ImageListing() {}

    /// Reads the newest build of each image, for all architectures and instance types; blocks.
    ///
    /// @param server only its address, protocol, certificate and project are used
    /// @throws IOException if the server fails or does not answer, with a user-facing message
    public static List<CatalogEntry> read(NewImage.Source server, ImageDownloads.Route route)
            throws IOException {
        var downloads = new ImageDownloads(server, route);
        var listing = new ImageListing();
        try {
            if (server.protocol().equals("simplestreams")) {
                SimpleStreams.readProducts(
                        downloads, "", product -> product.entries().forEach(listing::add));
            } else {
                publicImages(downloads, server.project())
                        .map(ImageListing::entry)
                        .forEach(listing::add);
            }
        } catch (UncheckedIOException tooLong) {
            throw new IOException("The catalog is too long", tooLong);
        }
        return List.copyOf(listing.entries);
    }

    /// Returns whether an entry is built for an architecture, as the REST API names it.
    public static boolean isFor(CatalogEntry entry, String architecture) {
        return SimpleStreams.names(architecture).contains(entry.architecture());
    }

    private void add(CatalogEntry entry) {
        characters += entry.toString().length();
        if (characters > MOST_CHARACTERS) {
            throw new UncheckedIOException(new IOException(entries.size() + " entries"));
        }
        entries.add(entry);
    }

    private record ImagesAnswer(@Nullable List<Image> metadata) {}

    private static Stream<Image> publicImages(ImageDownloads downloads, String project)
            throws IOException {
        var url = downloads.at("1.0/images").addQueryParameter("recursion", "1");
        if (!project.isEmpty()) {
            url.addQueryParameter("project", project);
        }
        return Stream.ofNullable(downloads.document(url.build(), ImagesAnswer.class).metadata())
                .flatMap(List::stream)
                .filter(Objects::nonNull);
    }

    private static CatalogEntry entry(Image image) {
        var aliases = image.aliases().stream().map(Image.Alias::name).toList();
        return new CatalogEntry(
                aliases.isEmpty() ? List.of(image.fingerprint()) : aliases,
                image.properties().getOrDefault("description", ""),
                image.architecture(),
                !image.type().equals(Instance.VIRTUAL_MACHINE),
                image.properties().getOrDefault("serial", ""),
                image.size(),
                CatalogEntry.Format.ANY);
    }
}
