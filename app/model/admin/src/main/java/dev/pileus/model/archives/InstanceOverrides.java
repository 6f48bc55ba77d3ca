package dev.pileus.model.archives;

import dev.pileus.model.archives.twins.TwinDevices;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/// Keys and devices that an instance gets in place of its own, unlike its snapshots.
///
/// @param config an empty value removes its key
public record InstanceOverrides(
        Map<String, String> config, Map<String, Map<String, String>> devices) {
    public static final InstanceOverrides NONE = new InstanceOverrides(Map.of(), Map.of());

    public InstanceOverrides {
        config = Map.copyOf(config);
        devices = Map.copyOf(devices);
    }

    /// Returns these overrides with further keys.
    public InstanceOverrides withConfig(Map<String, String> more) {
        var all = new TreeMap<>(config);
        all.putAll(more);
        return new InstanceOverrides(all, devices);
    }

    /// Returns these overrides with further devices turned off.
    public InstanceOverrides turningOff(Collection<String> names) {
        var all = new TreeMap<>(devices);
        names.forEach(name -> all.put(name, TwinDevices.TURNED_OFF));
        return new InstanceOverrides(config, all);
    }

    public Map<String, String> applyToConfig(Map<String, String> own) {
        var result = new TreeMap<>(own);
        config.forEach(
                (key, value) -> result.compute(key, (_, _) -> value.isEmpty() ? null : value));
        return result;
    }

    public Map<String, Map<String, String>> applyToDevices(Map<String, Map<String, String>> own) {
        var result = new TreeMap<>(own);
        result.putAll(devices);
        return result;
    }
}
