package dev.pileus.cloud.preseed;

import dev.pileus.api.yaml.YamlNode;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.cloud.CloudException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Reads typed values from one YAML map of a preseed. A wrong value throws [CloudException] with
/// its line number; a missing key gives an empty value, unless it is required.
final class PreseedSection {
    private final YamlNode node;

    /// Wraps a YAML map, and rejects keys other than the given ones. MicroCloud's OVN and disk
    /// encryption settings get errors that explain why they are unsupported.
    PreseedSection(YamlNode node, String... keys) {
        this.node = node;
        var known = List.of(keys);
        node.entries()
                .forEach((key, value) -> {
                    if (key.startsWith("ovn")) {
                        throw CloudException.of("preseed.ovn", value.line(), key);
                    }
                    if (key.equals("encrypt") && known.contains("wipe")) {
                        if (value.isTrue()) {
                            throw CloudException.of("preseed.encrypt", value.line());
                        }
                    } else if (!known.contains(key)) {
                        throw CloudException.of(
                                "preseed.key", value.line(), key, String.join(", ", known));
                    }
                });
    }

    YamlNode get(String key) {
        return node.get(key);
    }

    int line(String key) {
        return get(key).line();
    }

    String text(String key) {
        return get(key).text().strip();
    }

    String required(String key) {
        if (text(key).isEmpty()) {
            throw CloudException.of("preseed.missing", line(key), key);
        }
        return text(key);
    }

    /// Returns the key's value in lower case, and fails unless it is empty or one of the allowed
    /// choices.
    String choice(String key, List<String> choices) {
        var text = text(key).toLowerCase(Locale.ROOT);
        if (!text.isEmpty() && !choices.contains(text)) {
            throw CloudException.of("preseed.choice", line(key), key, String.join(", ", choices));
        }
        return text;
    }

    Optional<Boolean> flag(String key) {
        return get(key).isNull() ? Optional.empty() : Optional.of(get(key).isTrue());
    }

    /// Returns the key's value as a non-negative integer; empty if the key is missing.
    Optional<Integer> count(String key) {
        if (get(key).isNull()) {
            return Optional.empty();
        }
        long number = get(key).number();
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw CloudException.of("preseed.range", line(key), key);
        }
        return Optional.of((int) number);
    }

    String address(String key) {
        return text(key).isEmpty()
                ? ""
                : IpLiterals.parse(text(key))
                        .map(IpLiterals::text)
                        .orElseThrow(() -> CloudException.of("preseed.address", line(key), key));
    }

    String subnet(String key) {
        return text(key).isEmpty()
                ? ""
                : Subnet.parse(text(key))
                        .map(Subnet::toString)
                        .orElseThrow(() -> CloudException.of("preseed.subnet", line(key), key));
    }
}
