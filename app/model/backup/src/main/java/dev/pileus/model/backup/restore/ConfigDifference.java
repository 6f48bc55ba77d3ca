package dev.pileus.model.backup.restore;

import dev.pileus.api.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Names the keys and devices in which two definitions differ. Values are left out, since they may
/// be long or secret.
public final class ConfigDifference {
    private ConfigDifference() {}

    /// Returns the keys, and the device keys as `DEVICE.KEY`; a device that only one has, as
    /// `DEVICE`.
    public static List<String> of(Profile wanted, Profile present) {
        var all = new ArrayList<>(of(wanted.config(), present.config()));
        for (var device : of(wanted.devices(), present.devices())) {
            var one = wanted.devices().get(device);
            var other = present.devices().get(device);
            if (one == null || other == null) {
                all.add(device);
            } else {
                of(one, other).forEach(key -> all.add(device + "." + key));
            }
        }
        return all;
    }

    static List<String> of(Map<String, ?> wanted, Map<String, ?> present) {
        return Stream.concat(wanted.keySet().stream(), present.keySet().stream())
                .filter(key ->
                        !key.startsWith("volatile.")
                                && !Objects.equals(wanted.get(key), present.get(key)))
                .distinct()
                .sorted()
                .toList();
    }
}
