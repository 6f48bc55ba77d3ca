package dev.pileus.model.backup.restore;

import dev.pileus.api.Flags;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads what a device refers to.
public record DeviceReferences(Map<String, String> keys) {
    public static Stream<DeviceReferences> of(Map<String, Map<String, String>> devices) {
        return new TreeMap<>(devices).values().stream().map(DeviceReferences::new);
    }

    /// Returns the value of a key; empty if it is not set.
    public String get(String key) {
        return keys.getOrDefault(key, "");
    }

    public String type() {
        return get("type");
    }

    public String pool() {
        return get("pool");
    }

    public boolean isRoot() {
        return type().equals("disk") && get("path").equals("/") && get("source").isEmpty();
    }

    /// Returns whether it attaches a custom volume that the instance's archive does not hold.
    public boolean needsVolume() {
        return !pool().isEmpty() && !get("source").isEmpty() && !isDependent();
    }

    public boolean isDependent() {
        return Flags.isOn(get("dependent"));
    }

    /// Returns the name of the attached custom volume, without a path within it.
    public String volume() {
        return get("source").replaceFirst("/.*", "");
    }

    /// Returns the managed network or the host interface of a NIC; empty for other devices.
    public String network() {
        return type().equals("nic") ? keys.getOrDefault("network", get("parent")) : "";
    }
}
