package dev.pileus.domain.networks;

import java.util.List;
import java.util.Set;

/// Reports the NICs that instances have on managed networks. Methods with an `everywhere` parameter
/// cover the instances of all members if it is true, and otherwise only this member's.
public interface InstanceNics {
    /// Returns the static leases on a network in the whole cluster, those of running instances
    /// first.
    List<StaticLease> staticLeases(String network);

    /// Returns the MAC addresses on a network, in lower case, also those of stopped instances.
    Set<String> hardwareAddresses(String network, boolean everywhere);

    Set<Long> instanceIds(boolean everywhere);
}
