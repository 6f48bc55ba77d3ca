package dev.pileus.model.cluster.ties;

import java.util.Optional;
import java.util.stream.Stream;

/// What becomes of each type of device when its instance changes the member.
public enum DeviceTie {
    /// Needs nothing of one member. OVN's ports, forwards and load balancers follow the instance.
    TRAVELS("none tpm nic_ovn"),
    /// Its addresses and its DNS name must be free on the target's bridge. Forwards, routes and the
    /// other instances stay on the source's.
    BRIDGE_PORT("nic_bridged"),
    /// Its addresses are routes of the host, which the target must not have yet.
    HOST_ROUTED("nic_routed nic_ipvlan nic_p2p"),
    /// Needs its parent interface on the target, and shares it.
    SHARED_PARENT("nic_macvlan nic_sriov"),
    /// Needs its parent interface on the target, and takes it from the host.
    WHOLE_PARENT("nic_physical"),
    /// Its listen address must be free on the target, and closes on the source.
    LISTENER("proxy"),
    /// Travels as a root disk or on a shared pool; any other source must exist on the target.
    STORAGE("disk"),
    /// Must exist on the target, where several instances can use it.
    SHARED_HARDWARE(
            "unix_char unix_block unix_char_block unix_hotplug gpu_mdev gpu_sriov"
                    + " gpu_native_context infiniband_sriov"),
    /// Must exist on the target, and serves one instance. Containers can share a GPU or USB device.
    WHOLE_HARDWARE("pci infiniband infiniband_physical gpu_physical gpu_mig usb unix_usb");

    private final String types;

    DeviceTie(String types) {
        this.types = " " + types + " ";
    }

    /// Returns the decision for a type as servers list it, such as `nic_bridged` or `unix-char`;
    /// empty for a type that this version does not know.
    public static Optional<DeviceTie> of(String type) {
        var name = " " + type.replace('-', '_') + " ";
        return Stream.of(values()).filter(one -> one.types.contains(name)).findFirst();
    }

    /// Returns the type of the NICs on a type of network.
    public static String nicOn(String networkType) {
        return "nic_" + (networkType.equals("bridge") ? "bridged" : networkType);
    }
}
