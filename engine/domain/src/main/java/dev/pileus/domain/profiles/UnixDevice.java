package dev.pileus.domain.profiles;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.domain.options.IdRange;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A device of type `unix-char` or `unix-block`.
///
/// @param source the host's node, which gives the numbers that are not set
/// @param path the node's path in the container
/// @param required whether a missing source is an error
public record UnixDevice(
        boolean block,
        Path source,
        String path,
        OptionalLong major,
        OptionalLong minor,
        Ownership ownership,
        boolean required) {
    public static final String CHARACTER = "unix-char";
    public static final String BLOCK = "unix-block";

    public static final Options OPTIONS =
            Options.builder()
                    .keys(ValueRule.anything(), "path")
                    .keys(ValueRule.matching(Pattern.compile("/.+")), "source")
                    .keys(upTo((1 << 12) - 1), "major")
                    .keys(upTo((1 << 20) - 1), "minor")
                    .keys(upTo(IdRange.HIGHEST), "gid", "uid")
                    .keys(ValueRule.mode(), "mode")
                    .keys(ValueRule.bool(), "required")
                    .userKeys()
                    .build();

    /// The node's owner and group in the container, and its permissions.
    public record Ownership(long uid, long gid, int mode) {}

    /// Returns the devices of both types, in the order of their names.
    public static List<UnixDevice> all(Map<String, Map<String, String>> devices) {
        return new TreeMap<>(devices)
                .values().stream().filter(UnixDevice::isOne).map(UnixDevice::of).toList();
    }

    public static boolean isOne(Map<String, String> keys) {
        return CHARACTER.equals(keys.get("type")) || BLOCK.equals(keys.get("type"));
    }

    /// Reads a device's keys.
    ///
    /// @throws ApiException 400 if they are invalid
    public static UnixDevice of(Map<String, String> device) {
        var keys = Options.present(device);
        keys.forEach((key, value) ->
                OPTIONS.rule(key)
                        .ifPresent(rule ->
                                rule.require(
                                        value,
                                        "Invalid value for device option \"%s\": "
                                                .formatted(key))));
        var path = path(keys);
        if (path.equals("/")) {
            throw new ApiException(
                    400,
                    "Unix device entry is missing the required \"source\" or \"path\" property");
        }
        MountTargets.check(path);
        return new UnixDevice(
                BLOCK.equals(keys.get("type")),
                Path.of(keys.getOrDefault("source", path)),
                path,
                number(keys, "major"),
                number(keys, "minor"),
                new Ownership(
                        number(keys, "uid").orElse(0),
                        number(keys, "gid").orElse(0),
                        Integer.parseInt(keys.getOrDefault("mode", "660"), 8)),
                Flags.isOn(keys.getOrDefault("required", "true")));
    }

    /// Returns the absolute path in the container, without repeated slashes and `.` components.
    public static String path(Map<String, String> keys) {
        var path = Options.present(keys).getOrDefault("path", keys.getOrDefault("source", ""));
        return Stream.of(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/", "/", ""));
    }

    private static OptionalLong number(Map<String, String> keys, String key) {
        var value = keys.get(key);
        return value == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
    }

    private static ValueRule upTo(long most) {
        return value ->
                value.matches("\\d{1,10}") && Long.parseLong(value) <= most
                        ? Optional.empty()
                        : Optional.of("not from 0 to %d: %s".formatted(most, value));
    }
}
