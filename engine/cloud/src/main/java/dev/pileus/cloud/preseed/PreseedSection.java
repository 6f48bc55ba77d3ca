package dev.pileus.cloud.preseed;

import dev.pileus.api.yaml.YamlNode;
import dev.pileus.cloud.CloudException;
import dev.pileus.trust.Hosts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// One map of a preseed. Every method throws [CloudException] with the line for a wrong value, and
/// returns an empty one for a missing key.
final class PreseedSection {
    private final YamlNode node;

    /// Refuses other keys than the given ones, and those of MicroCloud's OVN and encryption with
    /// the reason.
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

    /// Returns one of the choices, in lower case.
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

    /// Returns a number that is not negative.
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
                : PreseedValues.address(text(key))
                        .map(address -> Hosts.normalize(address.getHostAddress()))
                        .orElseThrow(() -> CloudException.of("preseed.address", line(key), key));
    }

    String subnet(String key) {
        return text(key).isEmpty()
                ? ""
                : PreseedValues.subnet(text(key))
                        .orElseThrow(() -> CloudException.of("preseed.subnet", line(key), key));
    }
}
