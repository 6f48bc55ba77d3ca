package dev.pileus.model.definitions.images;

import dev.pileus.client.ProxySettings;
import dev.pileus.client.images.CatalogEntry;
import dev.pileus.client.images.ImageDownloads;
import dev.pileus.client.images.ImageListing;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.connections.Route;
import dev.pileus.model.text.NaturalOrder;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The images that one remote offers.
public record RemoteCatalog(ImageRemote remote, List<CatalogEntry> entries) {
    private static final String LOOPBACK = ",localhost,127.0.0.0/8,::1/128";

    /// Prefers `24.04` to `n` and `lts`, and `debian/12` to `debian/bookworm/default`.
    private static final Comparator<String> CLEAREST =
            Comparator.<String, Boolean>comparing(
                            alias -> alias.chars().noneMatch(Character::isDigit))
                    .thenComparing(alias -> alias.length() == 1)
                    .thenComparingInt(String::length);

    public RemoteCatalog {
        entries = List.copyOf(entries);
    }

    /// An entry with the alias that selects it.
    ///
    /// @param architecture as the REST API names it
    public record Offer(String alias, String architecture, CatalogEntry entry) {
        public boolean isNamed(String name) {
            return entry.aliases().stream()
                    .anyMatch(one ->
                            name.equals(one) || name.equals(one + "/" + entry.architecture()));
        }

        /// Returns whether each word occurs in the aliases, the title or the architecture.
        public boolean matches(String words) {
            var text =
                    String.join(
                                    " ",
                                    alias,
                                    String.join(" ", entry.aliases()),
                                    entry.title(),
                                    entry.architecture(),
                                    architecture)
                            .toLowerCase(Locale.ROOT);
            return isNamed(words)
                    || Stream.of(words.toLowerCase(Locale.ROOT).split("[\\s\\p{Z}]+", -1))
                            .allMatch(text::contains);
        }
    }

    /// Reads a catalog through the environment's proxy, or else the connection's; blocks.
    public static RemoteCatalog read(
            ImageRemote remote, ProxySettings environment, Route connection) throws IOException {
        var proxy =
                environment.url().isEmpty() && connection instanceof Route.Proxy(var url)
                        ? url
                        : environment.url();
        var route = new ImageDownloads.Route(proxy, environment.exceptions() + LOOPBACK, true);
        return new RemoteCatalog(remote, ImageListing.read(remote.source("").image(), route));
    }

    /// Returns the architectures of the members that a target stands for.
    ///
    /// @param target a member, `@GROUP`, or empty for all
    public static List<String> architectures(ClusterImage cluster, String target) {
        var found =
                cluster.members().stream()
                        .filter(one ->
                                target.isEmpty()
                                        || target.equals(one.name())
                                        || one.member().groups().stream()
                                                .anyMatch(group -> target.equals("@" + group)))
                        .map(one -> one.member().architecture())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        return found.isEmpty()
                ? cluster.server().environment().architectures().stream().limit(1).toList()
                : found;
    }

    /// Returns whether all entries are in a format that a server ignores.
    public boolean isForAnotherProduct(Capabilities server) {
        return !entries.isEmpty()
                && entries.stream().noneMatch(one -> server.readsCatalogFormat(one.format()));
    }

    /// Returns the images that a cluster can run, sorted by alias. An alias ends with its
    /// architecture wherever the server might choose another one.
    public List<Offer> offers(ClusterImage cluster, List<String> architectures, boolean machine) {
        var ofCluster = architectures(cluster, "");
        var offers =
                new TreeMap<String, Offer>(
                        NaturalOrder.IGNORING_CASE.thenComparing(Comparator.naturalOrder()));
        for (var architecture : architectures) {
            boolean ambiguous =
                    remote.protocol().equals(ImageRemote.SIMPLESTREAMS)
                            && !ofCluster.equals(List.of(architecture));
            entries.stream()
                    .filter(one -> one.isContainer() != machine)
                    .filter(one -> ImageListing.isFor(one, architecture))
                    .filter(one -> cluster.capabilities().readsCatalogFormat(one.format()))
                    .map(one -> new Offer(alias(one, ambiguous), architecture, one))
                    .forEach(offer -> offers.putIfAbsent(offer.alias(), offer));
        }
        return List.copyOf(offers.values());
    }

    private static String alias(CatalogEntry entry, boolean ambiguous) {
        var alias = Collections.min(entry.aliases(), CLEAREST);
        return ambiguous && !alias.matches("[0-9a-f]{64}")
                ? alias + "/" + entry.architecture()
                : alias;
    }
}
