package dev.pileus.domain.instances;

import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// An instance's expanded configuration and devices. Later profiles override earlier ones, and
/// local values override all profiles: configuration per key, devices as a whole.
public record Expansion(Map<String, String> config, Map<String, Map<String, String>> devices) {
    public static Expansion of(InstanceUpdate own, List<ProfileUpdate> profiles) {
        var config = new TreeMap<String, String>();
        var devices = new TreeMap<String, Map<String, String>>();
        for (var profile : profiles) {
            config.putAll(profile.config());
            devices.putAll(profile.devices());
        }
        config.putAll(own.config());
        devices.putAll(own.devices());
        return new Expansion(config, devices);
    }
}
