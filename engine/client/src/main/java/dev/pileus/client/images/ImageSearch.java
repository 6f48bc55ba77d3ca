package dev.pileus.client.images;

import dev.pileus.client.images.SimpleStreamsCatalog.Product;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the container image that a name stands for, among the products of simplestreams catalogs.
/// An alias wins over a fingerprint prefix: Ubuntu has aliases such as `f`. Not thread-safe.
final class ImageSearch {
    /// Maximum number of architectures that an error message lists.
    private static final int LISTED = 16;

    private final String server;
    private final String name;
    private final List<String> architectures;
    private final Map<String, Match> byPrefix = new LinkedHashMap<>();
    private final Set<String> otherArchitectures = new TreeSet<>();
    private @Nullable Match byAlias;
    private int rank;
    private boolean namesVirtualMachine;

    /// A catalog image that matches the searched name, with the properties of its simplestreams
    /// product.
    record Match(CatalogImage image, Map<String, String> properties, boolean isFoundByAlias) {}

    /// Creates a search for an alias or fingerprint prefix on one image server.
    ///
    /// @param server its URL, for messages
    /// @param architectures the acceptable architectures as the catalogs name them, best first
    ImageSearch(String server, String name, List<String> architectures) {
        this.server = server;
        this.name = name;
        this.architectures = List.copyOf(architectures);
    }

    void add(Product product) {
        var suffix = "/" + product.architecture();
        if (name.endsWith(suffix)
                && product.hasAlias(name.substring(0, name.length() - suffix.length()))) {
            addNamed(product, 0);
        } else if (product.hasAlias(name)) {
            addNamed(product, architectures.indexOf(product.architecture()));
        }
        for (var image : product.matches()) {
            if (byPrefix.size() < 2) {
                byPrefix.putIfAbsent(
                        image.fingerprint(), new Match(image, product.properties(image), false));
            }
        }
    }

    /// Takes the newest container image of a product that has the searched alias, if it beats the
    /// match so far by architecture or else by date.
    ///
    /// @param itsRank the position of the product's architecture among the acceptable ones;
    ///   negative if it is not acceptable
    private void addNamed(Product product, int itsRank) {
        namesVirtualMachine |= product.hasVirtualMachines();
        var newest = product.newest();
        if (newest.isEmpty()) {
            return;
        }
        var image = newest.get();
        if (itsRank < 0) {
            if (otherArchitectures.size() < LISTED) {
                otherArchitectures.add(product.architecture());
            }
        } else if (byAlias == null
                || itsRank < rank
                || (itsRank == rank && image.serial().compareTo(byAlias.image().serial()) > 0)) {
            byAlias = new Match(image, product.properties(image), true);
            rank = itsRank;
        }
    }

    /// Returns the best matching container image, once all catalog products have been added; throws
    /// if there is none or the name is ambiguous.
    Match result() throws ImageNotOfferedException {
        if (byAlias != null) {
            return byAlias;
        }
        var missing = "%s has no container image \"%s\"".formatted(server, name);
        if (!otherArchitectures.isEmpty()) {
            throw new ImageNotOfferedException(
                    "%s for %s, only for %s"
                            .formatted(
                                    missing,
                                    architectures.stream().findFirst().orElse("this host"),
                                    String.join(", ", otherArchitectures)));
        }
        if (namesVirtualMachine) {
            throw ImageNotOfferedException.virtualMachine(server, name);
        }
        if (byPrefix.size() > 1) {
            throw new ImageNotOfferedException(
                    "%s has several images whose fingerprints begin with \"%s\""
                            .formatted(server, name));
        }
        var match =
                byPrefix.values().stream()
                        .findFirst()
                        .orElseThrow(() -> new ImageNotOfferedException(missing));
        if (!match.image().isContainer()) {
            throw ImageNotOfferedException.virtualMachine(server, name);
        }
        return match;
    }
}
