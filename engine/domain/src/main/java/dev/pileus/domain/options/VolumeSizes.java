package dev.pileus.domain.options;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import java.util.List;
import java.util.Map;

/// Rejects a volume size below 1 MiB, other than 0, which usually lacks its unit. Checks only new
/// or changed sizes, so that a stored one blocks no start, copy or other change. Malformed sizes
/// are left to the validation of the keys.
public final class VolumeSizes {
    /// The smallest size in bytes, apart from 0, which means no limit.
    private static final long SMALLEST = 1 << 20;

    private VolumeSizes() {}

    /// Parses the size of a volume or pool.
    ///
    /// @throws ApiException 400 if it is malformed or overflows a `long`
    public static long bytes(String text) {
        return Sizes.parse(text)
                .orElseThrow(() -> new ApiException(400, "Invalid size \"%s\"".formatted(text)));
    }

    /// Rejects with 400 a size that is neither empty nor valid.
    public static void requireValid(String size) {
        if (!size.isEmpty()) {
            var _ = bytes(size);
        }
    }

    /// Checks the size among the keys of a volume or pool.
    ///
    /// @param before the stored keys; empty on creation
    /// @throws ApiException 400
    public static void checkChange(
            String key, Map<String, String> before, Map<String, String> after) {
        var size = after.getOrDefault(key, "");
        if (!size.equals(before.get(key))) {
            check(size);
        }
    }

    /// Checks the size of the root disk among the devices of an instance or profile.
    ///
    /// @param before the stored devices; empty on creation
    /// @throws ApiException 400
    public static void checkRootChange(
            Map<String, Map<String, String>> before, Map<String, Map<String, String>> after) {
        var stored = rootSizes(before);
        rootSizes(after).stream()
                .filter(size -> !stored.contains(size))
                .forEach(VolumeSizes::check);
    }

    private static List<String> rootSizes(Map<String, Map<String, String>> devices) {
        return devices.values().stream()
                .filter(keys -> "disk".equals(keys.get("type")) && "/".equals(keys.get("path")))
                .map(keys -> keys.getOrDefault("size", ""))
                .toList();
    }

    private static void check(String size) {
        var bytes = Sizes.parse(size).orElse(0);
        if (bytes > 0 && bytes < SMALLEST) {
            throw new ApiException(
                    400,
                    "Size \"%s\" is less than 1MiB: a plain number means bytes, so give a unit, as in 64MiB or 10GiB"
                            .formatted(size));
        }
    }
}
