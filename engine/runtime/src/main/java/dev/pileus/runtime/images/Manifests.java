package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.domain.images.ImageManifest;
import dev.pileus.domain.members.Architecture;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Reads and writes an image's `metadata.yaml`. The file is untrusted, so only plain YAML values
/// are accepted and its size is limited.
final class Manifests {
    static final String FILE = "metadata.yaml";

    /// Maximum size of the file in bytes.
    static final int LARGEST = 1 << 16;

    private Manifests() {}

    /// Parses the architecture, dates and properties in an image's `metadata.yaml`.
    ///
    /// @throws ApiException 400 if the content is not valid image metadata
    static ImageManifest parse(byte[] text) {
        return read(text, Manifests::manifest);
    }

    /// Returns the image's template rules, sorted by path; entries that are not maps are skipped.
    static List<TemplateRule> templates(byte[] text) {
        return read(
                text,
                document -> {
                    var rules = new ArrayList<TemplateRule>();
                    if (document.get("templates").isMap()) {
                        new TreeMap<>(document.get("templates").entries())
                                .forEach((path, keys) -> {
                                    if (keys.isMap()) {
                                        rules.add(rule(path, keys));
                                    }
                                });
                    }
                    return rules;
                });
    }

    /// Formats `metadata.yaml` for an image published from an instance, carrying over the template
    /// rules of the image that the instance was created from.
    ///
    /// @param origin the instance's `metadata.yaml`
    static String write(ImageManifest manifest, Optional<byte[]> origin) {
        var document = document(manifest);
        origin.map(text -> read(text, original -> original.get("templates")))
                .filter(YamlNode::isMap)
                .ifPresent(templates -> document.put("templates", templates));
        return YamlWriter.write(document);
    }

    /// Parses `metadata.yaml` and returns the value that the given function extracts from it.
    /// Tolerates bytes that are not UTF-8, since stored images may have them in a description.
    private static <T> T read(byte[] text, Function<YamlNode, T> part) {
        try {
            return part.apply(YamlReader.read(new String(text, StandardCharsets.UTF_8)));
        } catch (YamlException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    private static ImageManifest manifest(YamlNode document) {
        var name = document.get("architecture").text();
        var architecture = Architecture.named(name);
        if (architecture == Architecture.UNKNOWN) {
            throw refusal("the architecture \"%s\" is not known".formatted(name));
        }
        return new ImageManifest(
                architecture.word(),
                moment(document, "creation_date"),
                moment(document, "expiry_date"),
                properties(document));
    }

    private static Map<String, String> properties(YamlNode owner) {
        var properties = new TreeMap<String, String>();
        owner.get("properties")
                .entries()
                .forEach((key, value) -> {
                    if (!value.isNull()) {
                        properties.put(key, value.text());
                    }
                });
        return properties;
    }

    private static TemplateRule rule(String path, YamlNode keys) {
        return new TemplateRule(
                path,
                keys.get("when").isList()
                        ? keys.get("when").items().stream().map(YamlNode::text).toList()
                        : List.of(),
                keys.get("create_only").isTrue(),
                keys.get("template").text(),
                properties(keys));
    }

    /// Reads a time in seconds since the epoch, dropping a fraction; 0 or a missing key means
    /// never.
    private static Instant moment(YamlNode document, String key) {
        var value = document.get(key);
        try {
            long seconds = value.isNull() ? 0 : (long) Double.parseDouble(value.text());
            var moment = seconds == 0 ? Image.NEVER : Instant.ofEpochSecond(seconds);
            if (Json.isWritable(moment)) {
                return moment;
            }
        } catch (NumberFormatException e) {
            throw refusal(key + " is no number of seconds");
        } catch (DateTimeException e) {
            // Ignores the exception: a timestamp beyond the range of `Instant` is rejected as "out
            // of range" after this block.
        }
        throw refusal(key + " is out of range");
    }

    private static Map<String, Object> document(ImageManifest manifest) {
        var document = new LinkedHashMap<String, Object>();
        document.put("architecture", manifest.architecture());
        document.put("creation_date", manifest.createdAt().getEpochSecond());
        if (!manifest.expiresAt().equals(Image.NEVER)) {
            document.put("expiry_date", manifest.expiresAt().getEpochSecond());
        }
        document.put("properties", new TreeMap<>(manifest.properties()));
        return document;
    }

    private static ApiException refusal(String why) {
        return new ApiException(400, "Could not parse metadata.yaml: " + why);
    }

    /// A rule by which an image generates a file in its instances.
    ///
    /// @param path the file's path in the instance
    /// @param when the triggers: `create`, `copy`, `rename`, `start`
    /// @param createOnly whether an existing file is left unchanged
    /// @param template a file name in the image's `templates` directory
    record TemplateRule(
            String path,
            List<String> when,
            boolean createOnly,
            String template,
            Map<String, String> properties) {
        TemplateRule {
            when = List.copyOf(when);
            properties = Map.copyOf(properties);
        }
    }
}
