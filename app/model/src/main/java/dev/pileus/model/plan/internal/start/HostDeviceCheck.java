package dev.pileus.model.plan.internal.start;

import dev.pileus.api.Instance;
import dev.pileus.model.plan.internal.start.Arrival.Device;
import dev.pileus.model.plan.internal.start.StartRisk.Cause;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the host paths and the hardware that an instance needs on its target. They count as
/// present if the instance has come from there, or if another one runs there with the same path.
record HostDeviceCheck(Map<String, List<Instance>> residents) implements StartCheck {
    static final String UNSEEN = "plan.start.hostDevice";
    private static final Set<String> PORTABLE = Set.of("none", "tpm", "nic", "proxy", "disk");

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return arrival.devices()
                .filter(device ->
                        !arrival.isHome()
                                && (!PORTABLE.contains(device.type())
                                        || !hostPath(device).isEmpty()))
                .filter(device -> !isUsedOn(arrival.target(), hostPath(device)))
                .map(device ->
                        Cause.possible(
                                UNSEEN,
                                hostPath(device).isEmpty() ? device.name() : hostPath(device)));
    }

    private boolean isUsedOn(String member, String path) {
        return !path.isEmpty()
                && residents.getOrDefault(member, List.of()).stream()
                        .filter(Instance::isUp)
                        .flatMap(Device::of)
                        .anyMatch(device -> device.isRequired() && hostPath(device).equals(path));
    }

    private static String hostPath(Device device) {
        var source = device.get("source");
        var path =
                source.isEmpty() && device.type().startsWith("unix-") ? device.get("path") : source;
        return path.startsWith("/") ? path : "";
    }
}
