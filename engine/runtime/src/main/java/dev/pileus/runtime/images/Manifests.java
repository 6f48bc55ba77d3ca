package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.domain.images.ImageManifest;
import dev.pileus.domain.members.Architecture;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// Reads and writes an image's `metadata.yaml`. The file is untrusted, so only plain YAML values
/// are accepted and its size is limited.
final class Manifests {
    static final String FILE = "metadata.yaml";

    /// Maximum size of the file in bytes.
    static final int LARGEST = 1 << 16;

    private Manifests() {}

    /// @throws ApiException 400 if the content is not valid image metadata
    static ImageManifest parse(byte[] text) {
        var document = load(text);
        var architecture = Architecture.named(text(document, "architecture"));
        if (architecture == Architecture.UNKNOWN) {
            throw refusal(
                    "the architecture \"%s\" is not known"
                            .formatted(text(document, "architecture")));
        }
        return new ImageManifest(
                architecture.word(),
                moment(document, "creation_date"),
                moment(document, "expiry_date"),
                properties(document));
    }

    private static Map<?, ?> load(byte[] text) {
        var options = new LoaderOptions();
        options.setCodePointLimit(LARGEST);
        options.setAllowDuplicateKeys(false);
        try {
            var loaded =
                    new Yaml(new SafeConstructor(options))
                            .<Object>load(new String(text, StandardCharsets.UTF_8));
            if (loaded instanceof Map<?, ?> document) {
                return document;
            }
            throw refusal("it is no map");
        } catch (YAMLException e) {
            throw refusal("it is no YAML");
        }
    }

    private static Map<String, String> properties(Map<?, ?> document) {
        var properties = new TreeMap<String, String>();
        var value = document.get("properties");
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, text) -> {
                if (text != null) {
                    properties.put(scalar(key), scalar(text));
                }
            });
        } else if (value != null) {
            throw refusal("properties is no map");
        }
        return properties;
    }

    /// Returns the image's template rules, sorted by path; entries that are not maps are skipped.
    static List<TemplateRule> templates(byte[] text) {
        var rules = new ArrayList<TemplateRule>();
        if (load(text).get("templates") instanceof Map<?, ?> templates) {
            templates.forEach((path, rule) -> {
                if (rule instanceof Map<?, ?> keys) {
                    rules.add(rule(scalar(path), keys));
                }
            });
        }
        rules.sort(Comparator.comparing(TemplateRule::path));
        return rules;
    }

    private static TemplateRule rule(String path, Map<?, ?> keys) {
        return new TemplateRule(
                path,
                keys.get("when") instanceof List<?> when
                        ? when.stream().map(Manifests::scalar).toList()
                        : List.of(),
                Boolean.TRUE.equals(keys.get("create_only")),
                text(keys, "template"),
                properties(keys));
    }

    /// Formats `metadata.yaml` for an image published from an instance, carrying over the template
    /// rules of the image that the instance was created from.
    ///
    /// @param origin the instance's `metadata.yaml`
    static String write(ImageManifest manifest, Optional<byte[]> origin) {
        var document = document(manifest);
        if (origin.isPresent()
                && load(origin.get()).get("templates") instanceof Map<?, ?> templates) {
            document.put("templates", templates);
        }
        return new Yaml().dump(document);
    }

    private static String text(Map<?, ?> document, String key) {
        var value = document.get(key);
        return value == null ? "" : scalar(value);
    }

    /// Converts a scalar to a string. Rejects lists and maps: YAML aliases can repeat a long string
    /// thousands of times, so that converting them could exhaust memory.
    private static String scalar(@Nullable Object value) {
        if (value instanceof Map<?, ?> || value instanceof Collection<?>) {
            throw refusal("there is a list or a map where a text is expected");
        }
        return String.valueOf(value);
    }

    /// Reads a time in seconds since the epoch; 0 or a missing key means never.
    private static Instant moment(Map<?, ?> document, String key) {
        var value = document.get(key);
        if (value == null) {
            return Image.NEVER;
        }
        if (!(value instanceof Number seconds)) {
            throw refusal(key + " is no number of seconds");
        }
        if (seconds.longValue() == 0) {
            return Image.NEVER;
        }
        try {
            var moment = Instant.ofEpochSecond(seconds.longValue());
            if (Json.isWritable(moment)) {
                return moment;
            }
        } catch (DateTimeException e) {
            // refused below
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
