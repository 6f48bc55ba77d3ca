package dev.pileus.model.archives.twins;

import dev.pileus.api.Flags;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Takes from the devices of a twin what only one instance can have, so that its original can still
/// start. A NIC loses its fixed addresses and routes. A device that listens on the host or takes
/// the host's hardware is turned off.
public final class TwinDevices {
    /// The device that hides a profile's device of the same name.
    public static final Map<String, String> TURNED_OFF = Map.of("type", "none");

    private static final Pattern FIXED =
            Pattern.compile("hwaddr|host_name|ipv[46]\\.(address|routes)(\\.external)?");
    private static final String NO_ADDRESS = "none";

    private TwinDevices() {}

    /// Returns the devices that a twin needs as its own, in place of those of the same name.
    ///
    /// @param expanded the devices that it would have, with those of its profiles
    public static Map<String, Map<String, String>> overrides(
            Map<String, Map<String, String>> expanded) {
        var overrides = new TreeMap<String, Map<String, String>>();
        expanded.forEach((name, device) -> {
            var harmless = of(device);
            if (!harmless.equals(device)) {
                overrides.put(name, harmless);
            }
        });
        return overrides;
    }

    /// Returns the caution that names the keys which a twin's devices lose; empty if there is none.
    public static Optional<Remark> losses(String twin, Map<String, Map<String, String>> expanded) {
        var lost = new ArrayList<String>();
        for (var device : new TreeMap<>(expanded).entrySet()) {
            var keys = new TreeMap<>(device.getValue());
            keys.entrySet().removeAll(of(device.getValue()).entrySet());
            if (!keys.isEmpty()) {
                var words =
                        keys.entrySet().stream().map(key -> key.getKey() + "=" + key.getValue());
                lost.add(words.collect(Collectors.joining(" ", device.getKey() + " (", ")")));
            }
        }
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(Remark.caution("copies.twin.devices", twin, String.join(", ", lost)));
    }

    /// Returns one device as a twin may have it.
    public static Map<String, String> of(Map<String, String> device) {
        return switch (device.getOrDefault("type", "")) {
            case "nic", "infiniband" ->
                    "physical".equals(device.get("nictype"))
                            ? TURNED_OFF
                            : withoutAddresses(device);
            case "proxy" ->
                    device.getOrDefault("bind", "host").equals("host") ? TURNED_OFF : device;
            case "pci" -> TURNED_OFF;
            default -> device;
        };
    }

    private static Map<String, String> withoutAddresses(Map<String, String> nic) {
        var result = new TreeMap<>(nic);
        result.entrySet()
                .removeIf(key ->
                        FIXED.matcher(key.getKey()).matches()
                                && !key.getValue().equals(NO_ADDRESS));
        for (var family : List.of("ipv4", "ipv6")) {
            // Servers refuse a filter without an address on a bridge that they do not manage.
            if (nic.containsKey("parent")
                    && nic.containsKey(family + ".address")
                    && Flags.isOn(nic.getOrDefault("security." + family + "_filtering", ""))) {
                result.put(family + ".address", NO_ADDRESS);
            }
        }
        return result;
    }
}
