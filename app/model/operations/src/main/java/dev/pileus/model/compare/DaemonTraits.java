package dev.pileus.model.compare;

import dev.pileus.api.Server;
import dev.pileus.api.Server.ServerEnvironment;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.MemberConfigs;
import dev.pileus.model.compare.Trait.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Takes the traits from a member's answer to `GET /1.0`: its software and its own keys.
public final class DaemonTraits {
    /// The key that every member has. An answer without it hides the settings.
    private static final String ALWAYS_SET = "cluster.https_address";

    /// The keys whose values are compared. The others hold a member's own address, name or volume,
    /// so only their presence is.
    private static final Set<String> BY_VALUE =
            Set.of("core.syslog_socket", "network.ovs.connection");

    private final Map<Trait, String> values = new HashMap<>();

    private DaemonTraits() {}

    public static MemberTraits of(Server member, ClusterImage image) {
        var traits = new DaemonTraits();
        traits.addSoftware(member.environment());
        traits.addStorageDrivers(member, image);
        boolean showsKeys = member.config().containsKey(ALWAYS_SET);
        if (showsKeys) {
            MemberConfigs.own(member.config()).forEach(traits::addKey);
        }
        return new MemberTraits(traits.values, showsKeys ? Set.of(Kind.KEY) : Set.of(), false);
    }

    /// Maps each instance driver to its version, given lists such as `lxc | qemu` and `6.0.4 |
    /// 10.0.2`; empty if they do not match.
    public static Optional<Map<String, String>> drivers(String names, String versions) {
        var keys = names.split(" \\| ", -1);
        var values = versions.split(" \\| ", -1);
        if (versions.isEmpty() || keys.length != values.length) {
            return Optional.empty();
        }
        var drivers = new TreeMap<String, String>();
        for (int index = 0; index < keys.length; index++) {
            drivers.put(keys[index], values[index]);
        }
        return Optional.of(drivers);
    }

    private void addSoftware(ServerEnvironment software) {
        add(Kind.DAEMON, "", software.serverVersion());
        add(Kind.KERNEL, "", software.kernelVersion());
        add(Kind.SYSTEM, "", (software.osName() + " " + software.osVersion()).strip());
        add(Kind.FIREWALL, "", software.firewall());
        drivers(software.driver(), software.driverVersion())
                .ifPresent(drivers -> {
                    add(Kind.INSTANCE_DRIVER, "qemu", Trait.MISSING);
                    drivers.forEach((name, version) -> add(Kind.INSTANCE_DRIVER, name, version));
                });
        software.kernelFeatures()
                .forEach((name, flag) -> addFeature(Kind.KERNEL_FEATURE, name, flag));
        software.lxcFeatures().forEach((name, flag) -> addFeature(Kind.LXC_FEATURE, name, flag));
    }

    private void addFeature(Kind kind, String name, String flag) {
        add(kind, name, Boolean.parseBoolean(flag) ? Trait.YES : Trait.NO);
    }

    /// Adds only the drivers of existing pools.
    private void addStorageDrivers(Server member, ClusterImage image) {
        var versions = Capabilities.of(member).storage().storageDriverVersions();
        if (!versions.isEmpty()) {
            for (var pool : image.definitions().pools()) {
                add(
                        Kind.STORAGE_DRIVER,
                        pool.driver(),
                        versions.getOrDefault(pool.driver(), Trait.MISSING));
            }
        }
    }

    private void addKey(String key, String value) {
        if (!key.equals(ALWAYS_SET) && !value.isEmpty()) {
            add(Kind.KEY, key, BY_VALUE.contains(key) ? value : Trait.SET);
        }
    }

    private void add(Kind kind, String name, String value) {
        if (!value.isEmpty()) {
            values.put(new Trait(kind, name), value);
        }
    }
}
