package dev.pileus.domain.profiles;

import static dev.pileus.domain.options.ValueRule.anything;

import dev.pileus.domain.options.Options;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The types of devices that containers of this server can have, each with its keys.
final class DeviceOptions {
    private static final Options DISK =
            Options.builder()
                    .keys(
                            anything(),
                            "path",
                            "pool",
                            "readonly",
                            "recursive",
                            "required",
                            "shift",
                            "size",
                            "source")
                    .userKeys()
                    .unsupported(
                            "(boot|ceph|initial|io|limits|raw|size|source)\\..+|attached|dependent|propagation|wwn")
                    .build();

    private static final Options NIC =
            Options.builder()
                    .keys(
                            anything(),
                            "host_name",
                            "hwaddr",
                            "ipv4.address",
                            "ipv6.address",
                            "mtu",
                            "name",
                            "network",
                            "nictype",
                            "parent")
                    .userKeys()
                    .unsupported(
                            "(boot|io|ipv4|ipv6|limits|maas|queue|security|vlan)\\..+|acceleration|connected|gvrp|mode|nested|vlan|vrf")
                    .build();

    private static final Options PROXY =
            Options.builder()
                    .keys(
                            anything(),
                            "bind",
                            "connect",
                            "gid",
                            "listen",
                            "mode",
                            "nat",
                            "proxy_protocol",
                            "uid")
                    .userKeys()
                    .unsupported("security\\.(gid|uid)")
                    .build();

    private static final Map<String, Options> BY_TYPE =
            Map.of(
                    "disk",
                    DISK,
                    "nic",
                    NIC,
                    "proxy",
                    PROXY,
                    UnixDevice.CHARACTER,
                    UnixDevice.OPTIONS,
                    UnixDevice.BLOCK,
                    UnixDevice.OPTIONS,
                    "none",
                    Options.builder().build());

    /// The device types that LXD or Incus supports but this server does not.
    private static final Set<String> UNSUPPORTED =
            Set.of("gpu", "infiniband", "pci", "tpm", "unix-hotplug", "usb");

    private DeviceOptions() {}

    /// Returns the keys of a device type; empty if the type is unknown or unsupported.
    static Optional<Options> of(String type) {
        return Optional.ofNullable(BY_TYPE.get(type));
    }

    /// Returns whether a device type is one that LXD or Incus supports but this server does not.
    static boolean lacks(String type) {
        return UNSUPPORTED.contains(type);
    }
}
