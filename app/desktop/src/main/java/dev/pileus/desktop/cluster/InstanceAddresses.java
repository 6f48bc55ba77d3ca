package dev.pileus.desktop.cluster;

import dev.pileus.api.Instance;
import java.util.List;

/// Lists an instance's global addresses, sorted and without loopback, as the `incus` and `lxc`
/// clients do. The lists are empty if the instance's state has not been read.
public final class InstanceAddresses {
    private InstanceAddresses() {}

    public static List<String> ipv4(Instance instance) {
        return of(instance, "inet");
    }

    public static List<String> ipv6(Instance instance) {
        return of(instance, "inet6");
    }

    private static List<String> of(Instance instance, String family) {
        var state = instance.state();
        if (state == null) {
            return List.of();
        }
        return state.network().entrySet().stream()
                .filter(entry -> !entry.getKey().equals("lo"))
                .flatMap(entry -> entry.getValue().addresses().stream())
                .filter(address -> address.family().equals(family))
                .filter(address -> address.scope().equals("global"))
                .map(address -> address.address())
                .sorted()
                .toList();
    }
}
