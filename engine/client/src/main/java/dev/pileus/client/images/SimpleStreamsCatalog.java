package dev.pileus.client.images;

import dev.pileus.base.TimeSlice;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/// Reads a simplestreams catalog as a stream, one product at a time. Memory use does not grow with
/// the number of products or versions: Ubuntu's catalog has tens of megabytes. Not thread-safe.
final class SimpleStreamsCatalog {
    /// The maximum total number of characters in the fields that are kept of one JSON object of the
    /// catalog, such as a product or a file.
    static final int LONGEST_TEXT = 1 << 16;

    /// The maximum size of a catalog in bytes, which stops the reading of an endless response.
    private static final long LONGEST = 1L << 30;

    private static final JsonFactory JSON =
            JsonFactory.builder()
                    // Disables caching of JSON property names: most occur once, and would fill the
                    // parser's symbol table.
                    .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxDocumentLength(LONGEST)
                                    .maxStringLength(LONGEST_TEXT)
                                    .build())
                    .build();

    private final JsonParser parser;
    private final String prefix;

    private SimpleStreamsCatalog(JsonParser parser, String prefix) {
        this.parser = parser;
        this.prefix = prefix;
    }

    /// Passes each product of a catalog to a consumer.
    ///
    /// @param prefix the fingerprint prefix for [Product#matches]
    /// @throws tools.jackson.core.JacksonException if the stream fails or is not a catalog
    static void read(InputStream catalog, String prefix, Consumer<Product> products) {
        // A compressed catalog can arrive faster than it is parsed, so reading may never block.
        try (var parser =
                JSON.createParser(ObjectReadContext.empty(), TimeSlice.reading(catalog))) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new StreamReadException(parser, "Not an object");
            }
            var reader = new SimpleStreamsCatalog(parser, prefix);
            reader.fields(field -> {
                if (field.equals("products")) {
                    reader.fields(_ -> products.accept(reader.product()));
                }
            });
        }
    }

    /// A simplestreams product: one release, variant and architecture of an operating system. Keeps
    /// only the newest images and the fingerprint matches.
    static final class Product {
        private final Fields fields = new Fields();
        private final Fields requirements = new Fields();
        private final Map<String, CatalogImage> matches = new LinkedHashMap<>();
        private final Map<Kind, CatalogImage> newestByKind = new LinkedHashMap<>();
        private @Nullable CatalogImage newest;
        private boolean hasVirtualMachines;

        private record Kind(boolean isContainer, CatalogEntry.Format format) {}

        /// Returns the newest image of each instance type and format.
        Stream<CatalogEntry> entries() {
            var aliases =
                    Stream.of(fields.get("aliases").split(",", -1))
                            .filter(alias -> !alias.isEmpty())
                            .toList();
            var title =
                    Stream.of("os", "release_title", "release_codename", "variant")
                            .map(fields::get)
                            .filter(word -> !word.isEmpty() && !word.equals("default"))
                            .collect(Collectors.joining(" "));
            return newestByKind.values().stream()
                    .map(image ->
                            new CatalogEntry(
                                    aliases.isEmpty() ? List.of(image.fingerprint()) : aliases,
                                    title,
                                    architecture(),
                                    image.isContainer(),
                                    image.serial(),
                                    image.size(),
                                    image.format()));
        }

        /// Returns the catalog's name for the architecture, such as `amd64`.
        String architecture() {
            return fields.get("arch");
        }

        boolean hasAlias(String name) {
            return !name.isEmpty() && List.of(fields.get("aliases").split(",", -1)).contains(name);
        }

        /// Returns the best container image of the newest version that has one.
        Optional<CatalogImage> newest() {
            return Optional.ofNullable(newest);
        }

        boolean hasVirtualMachines() {
            return hasVirtualMachines;
        }

        /// Returns up to two of the product's images whose fingerprints begin with the searched
        /// prefix.
        List<CatalogImage> matches() {
            return new ArrayList<>(matches.values());
        }

        /// Returns the properties that the stock clients show for one of this product's images.
        Map<String, String> properties(CatalogImage image) {
            var properties = new TreeMap<String, String>();
            for (var key : List.of("os", "release", "version", "variant")) {
                properties.put(key, fields.get(key));
            }
            properties.put("architecture", architecture());
            properties.put("label", image.label());
            properties.put("serial", image.serial());
            properties.put("type", image.type());
            if (!fields.get("os").isEmpty()) {
                properties.put(
                        "description",
                        "%s %s %s%s (%s)"
                                .formatted(
                                        fields.get("os"),
                                        fields.get("release_title"),
                                        architecture(),
                                        image.label().isEmpty() ? "" : " (" + image.label() + ")",
                                        image.serial()));
            }
            requirements.values.forEach(
                    (key, value) -> properties.put("requirements." + key, value));
            properties.values().removeIf(String::isEmpty);
            return properties;
        }

        private void add(CatalogImage image, String prefix) {
            newestByKind.merge(
                    new Kind(image.isContainer(), image.format()),
                    image,
                    BinaryOperator.maxBy(Comparator.comparing(CatalogImage::serial)));
            if (!image.isContainer()) {
                hasVirtualMachines = true;
            } else if (newest == null || image.serial().compareTo(newest.serial()) > 0) {
                newest = image;
            }
            if (matches.size() < 2 && !prefix.isEmpty() && image.fingerprint().startsWith(prefix)) {
                matches.putIfAbsent(image.fingerprint(), image);
            }
        }
    }

    /// The scalar fields of one JSON object in the catalog, as text.
    private static final class Fields {
        private final Map<String, String> values = new HashMap<>();
        private int length;

        String get(String name) {
            return values.getOrDefault(name, "");
        }

        void add(String name, JsonParser parser) {
            var token = parser.currentToken();
            if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
                var value = parser.getString();
                length += name.length() + value.length();
                if (length > LONGEST_TEXT) {
                    throw new StreamReadException(parser, "An entry is too long");
                }
                values.put(name, value);
            }
        }
    }

    private Product product() {
        var product = new Product();
        fields(field -> {
            switch (field) {
                case "versions" ->
                        fields(serial ->
                                version(serial).forEach(image -> product.add(image, prefix)));
                case "requirements" -> fields(name -> product.requirements.add(name, parser));
                default -> product.fields.add(field, parser);
            }
        });
        return product;
    }

    private List<CatalogImage> version(String serial) {
        var version = new Fields();
        var items = new HashMap<String, Map<String, String>>();
        fields(field -> {
            if (field.equals("items")) {
                fields(_ -> item(items));
            } else {
                version.add(field, parser);
            }
        });
        return CatalogImage.of(serial, version.get("label"), items);
    }

    /// Adds a file's fields under its `ftype`, if it can be a part of an image.
    private void item(Map<String, Map<String, String>> items) {
        var item = new Fields();
        fields(name -> item.add(name, parser));
        if (CatalogImage.FILE_TYPES.contains(item.get("ftype"))) {
            items.putIfAbsent(item.get("ftype"), item.values);
        }
    }

    /// Calls `reader` with the name of each field of the current JSON object, with the parser at
    /// the field's value. Skips values that it leaves unread. Does nothing if the current token
    /// starts no object.
    private void fields(Consumer<String> reader) {
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                var name = parser.currentName();
                parser.nextToken();
                reader.accept(name);
                parser.skipChildren();
            }
        }
    }
}
