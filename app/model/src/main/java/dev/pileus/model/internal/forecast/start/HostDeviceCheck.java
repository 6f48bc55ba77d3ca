package dev.pileus.model.internal.forecast.start;

import dev.pileus.model.internal.forecast.start.Arrival.Device;
import dev.pileus.model.internal.forecast.start.StartRisk.Cause;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the host paths, addresses and hardware that an instance needs on its target. They count as
/// present if the instance has come from there, or if another one runs there with them.
record HostDeviceCheck(HostUsage usage) implements StartCheck {
    static final String UNSEEN = "plan.start.hostDevice";
    private static final Set<String> PORTABLE = Set.of("none", "tpm", "nic", "proxy", "disk");

    @Override
    public boolean concerns(Arrival arrival) {
        return arrival.devices().anyMatch(HostDeviceCheck::needsHost);
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return arrival.devices()
                .filter(device -> !arrival.isHome() && needsHost(device))
                .filter(device -> !usage.includes(arrival.target(), device.hostResource()))
                .map(device ->
                        Cause.possible(
                                UNSEEN,
                                device.hostResource().isEmpty()
                                        ? device.name()
                                        : device.hostResource()));
    }

    private static boolean needsHost(Device device) {
        return !PORTABLE.contains(device.type()) || !device.hostResource().isEmpty();
    }
}
