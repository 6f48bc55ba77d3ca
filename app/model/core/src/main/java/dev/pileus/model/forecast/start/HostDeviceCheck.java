package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ties.DeviceTie;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the host paths, addresses and hardware that an instance needs on its target. They count as
/// present if the instance has come from there, or if another one runs there with them.
record HostDeviceCheck(ClusterImage image, HostUsage usage) implements StartCheck {

    @Override
    public boolean concerns(Arrival arrival) {
        return needs(arrival).findAny().isPresent();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return needs(arrival)
                .filter(one -> !arrival.isHome())
                .filter(one -> !usage.includes(arrival.target(), one.device().hostResource()))
                .map(HostDeviceCheck::cause);
    }

    private static Cause cause(Attachment attached) {
        var device = attached.device();
        if (DeviceTie.of(attached.type()).isEmpty()) {
            return Cause.possible(Hazard.UNKNOWN_DEVICE, device.name(), attached.type());
        }
        return Cause.possible(
                Hazard.HOST_DEVICE,
                device.hostResource().isEmpty() ? device.name() : device.hostResource());
    }

    private Stream<Attachment> needs(Arrival arrival) {
        return arrival.devices()
                .map(device -> Attachment.of(image, arrival.instance(), device))
                .filter(one -> !one.isUnresolved())
                .filter(one ->
                        DeviceTie.of(one.type()).isEmpty()
                                || one.is(DeviceTie.SHARED_HARDWARE)
                                || one.is(DeviceTie.WHOLE_HARDWARE)
                                || !one.device().hostResource().isEmpty());
    }
}
