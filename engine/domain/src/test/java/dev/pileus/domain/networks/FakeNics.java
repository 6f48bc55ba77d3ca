package dev.pileus.domain.networks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Instances with one NIC each, which is on every network.
final class FakeNics implements InstanceNics {
    /// The MAC addresses by instance id.
    final Map<Long, String> byInstance = new HashMap<>();

    private final List<StaticLease> leases;

    FakeNics(List<StaticLease> leases) {
        this.leases = leases;
    }

    @Override
    public List<StaticLease> staticLeases(String network) {
        return leases;
    }

    @Override
    public Set<String> hardwareAddresses(String network, boolean everywhere) {
        return Set.copyOf(byInstance.values());
    }

    @Override
    public Set<Long> instanceIds(boolean everywhere) {
        return Set.copyOf(byInstance.keySet());
    }
}
