package dev.pileus.cli.init;

import dev.pileus.api.Json;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.cli.base.CommandException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes preseeds as YAML. JSON is accepted too, as a subset of YAML.
final class PreseedFormat {
    private static final JsonMapper SORTED =
            Json.mapper().rebuild().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();

    private PreseedFormat() {}

    /// Reads a preseed from a stream, which it leaves open.
    ///
    /// @throws CommandException if the input is not a valid preseed, or has unknown keys
    static Preseed read(InputStream input) {
        try {
            return YamlReader.read(input).as(Preseed.class);
        } catch (YamlException | IOException e) {
            throw new CommandException("the preseed cannot be read: " + e.getMessage(), e);
        }
    }

    static Preseed read(String text) {
        return read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    static String write(Preseed preseed) {
        return YamlWriter.write(SORTED.convertValue(preseed, Object.class));
    }
}
