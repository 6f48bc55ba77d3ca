package dev.pileus.model.resources.edits;

import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/// The `volatile.*` keys of a document's `config`, which the server maintains.
final class VolatileKeys {
    private static final String CONFIG = "config";

    private final String whole;
    private final Map<String, YamlNode> keys;

    /// Extracts the `volatile.*` keys from a YAML document.
    ///
    /// @param whole the document as the server has it
    VolatileKeys(String whole) {
        this.whole = whole;
        keys = config(YamlReader.read(whole));
        keys.keySet().removeIf(key -> !key.startsWith("volatile."));
    }

    int count() {
        return keys.size();
    }

    /// Returns the YAML document without its `volatile.*` keys.
    String hidden() {
        if (keys.isEmpty()) {
            return whole;
        }
        var document = YamlReader.read(whole);
        var config = config(document);
        config.keySet().removeAll(keys.keySet());
        return write(document, config);
    }

    /// Adds the server's `volatile.*` keys to an edited, valid YAML document, except those that the
    /// document sets itself.
    String addTo(String edited) {
        if (keys.isEmpty()) {
            return edited;
        }
        var document = YamlReader.read(edited);
        var config = config(document);
        keys.forEach(config::putIfAbsent);
        return write(document, config);
    }

    private static Map<String, YamlNode> config(YamlNode document) {
        return new LinkedHashMap<>(document.get(CONFIG).entries());
    }

    private static String write(YamlNode document, Map<String, YamlNode> config) {
        var entries = new LinkedHashMap<String, Object>(document.entries());
        entries.put(CONFIG, config);
        return YamlWriter.write(entries);
    }
}
