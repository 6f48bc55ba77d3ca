package dev.pileus.domain.options;

import dev.pileus.base.PackagedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// The descriptions of all configuration keys, read from `keys.txt` on first use.
public final class KeyCatalog {
    private static final Pattern SECTION = Pattern.compile("\\[(\\S+) (\\S+?)( local)?]");
    private static final Pattern KEY =
            Pattern.compile("(\\S+) \\| (string|bool|integer|blob) \\|([^|]*)\\| ([^|]+\\.)");

    private KeyCatalog() {}

    /// Returns all keys, sorted by name.
    public static List<KeyDescription> all() {
        return Holder.KEYS;
    }

    /// Returns the keys of one entity, sorted by name.
    public static List<KeyDescription> of(String entity) {
        return all().stream().filter(key -> key.entity().equals(entity)).toList();
    }

    /// Parses the format that the head of `keys.txt` explains.
    ///
    /// @throws IllegalArgumentException for a malformed line, or a key before the first section
    static List<KeyDescription> parse(String text) {
        var keys = new ArrayList<KeyDescription>();
        var section = SECTION.matcher("");
        for (var line : text.lines().filter(it -> !it.isBlank() && !it.startsWith("#")).toList()) {
            var key = KEY.matcher(line);
            if (SECTION.matcher(line).matches()) {
                section.reset(line);
            } else if (key.matches() && section.matches()) {
                keys.add(
                        new KeyDescription(
                                section.group(1),
                                section.group(2),
                                section.group(3) != null,
                                key.group(1),
                                key.group(2),
                                key.group(3).strip(),
                                key.group(4)));
            } else {
                throw new IllegalArgumentException("Malformed line in keys.txt: " + line);
            }
        }
        return keys.stream().sorted(Comparator.comparing(KeyDescription::name)).toList();
    }

    private static final class Holder {
        static final List<KeyDescription> KEYS =
                parse(PackagedText.read(KeyCatalog.class, "keys.txt"));
    }
}
