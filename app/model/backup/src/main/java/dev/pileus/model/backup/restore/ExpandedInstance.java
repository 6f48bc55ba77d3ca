package dev.pileus.model.backup.restore;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.InstanceKey;
import java.util.Map;
import java.util.TreeMap;

/// An instance with the keys and devices that it has, or will have, together with its profiles.
record ExpandedInstance(
        InstanceKey key,
        String member,
        boolean isVirtualMachine,
        Map<String, String> config,
        Map<String, Map<String, String>> devices) {
    static ExpandedInstance of(Instance present) {
        return new ExpandedInstance(
                InstanceKey.of(present),
                present.location(),
                present.isVirtualMachine(),
                present.expandedConfig(),
                present.expandedDevices());
    }

    /// Expands an instance of another cluster with the profiles of the target.
    static ExpandedInstance of(
            Instance source,
            ImportTarget target,
            ConfigRewrite rewrite,
            ClusterDefinitions definitions) {
        var config = new TreeMap<String, String>();
        var devices = new TreeMap<String, Map<String, String>>();
        var home = definitions.home(target.project(), ProjectFeatures.PROFILES);
        for (var name : source.profiles()) {
            definitions
                    .profile(home, name)
                    .ifPresent(profile -> {
                        config.putAll(profile.config());
                        devices.putAll(profile.devices());
                    });
        }
        config.putAll(rewrite.config(source));
        devices.putAll(rewrite.devices(source.devices()));
        return new ExpandedInstance(
                target.key(), target.member(), source.isVirtualMachine(), config, devices);
    }

    String setting(String name) {
        return config.getOrDefault(name, "");
    }
}
