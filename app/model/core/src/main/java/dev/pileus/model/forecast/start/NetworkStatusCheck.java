package dev.pileus.model.forecast.start;

import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the networks of an instance that are down on its target, and the host interfaces that are
/// missing there.
record NetworkStatusCheck(ClusterImage image, Availability.Lookup availability, HostUsage usage)
        implements StartCheck {
    @Override
    public Stream<Cause> check(Arrival arrival) {
        var project = image.definitions().home(arrival.instance().project(), "features.networks");
        return arrival.devices("nic")
                .flatMap(nic ->
                        nic.get("network").isEmpty()
                                ? parent(arrival, nic.get("parent"))
                                : network(arrival.target(), project, nic.get("network")));
    }

    private Stream<Cause> network(String target, String project, String name) {
        return switch (availability.ofNetwork(target, project, name)) {
            case AVAILABLE -> bridge(target, project, name);
            case MISSING -> Stream.of(Cause.certain(Hazard.NETWORK_PARENT, name));
            case UNKNOWN -> Stream.of(Cause.unread(Hazard.STATUS_UNREAD, name));
            case UNAVAILABLE -> {
                // A restore first tries again to start the member's networks.
                boolean retried = image.isInMaintenance(target);
                var cause = Cause.certain(Hazard.NETWORK, name);
                yield Stream.of(retried ? cause.doubted() : cause);
            }
        };
    }

    /// Finds a bridge that the server still calls available, although it is gone from the host. An
    /// evacuation takes the bridges down, and a restore brings them up again.
    private Stream<Cause> bridge(String target, String project, String name) {
        boolean gone =
                project.equals(Project.DEFAULT)
                        && !image.isInMaintenance(target)
                        && Availability.ofInterface(image, target, name)
                                == Availability.State.MISSING;
        return gone ? Stream.of(Cause.certain(Hazard.INTERFACE, name)) : Stream.empty();
    }

    private Stream<Cause> parent(Arrival arrival, String name) {
        if (name.isEmpty()) {
            return Stream.empty();
        }
        if (image.definitions().network(Project.DEFAULT, name).isPresent()) {
            return network(arrival.target(), Project.DEFAULT, name);
        }
        return switch (Availability.ofInterface(image, arrival.target(), name)) {
            case AVAILABLE -> Stream.empty();
            case UNAVAILABLE, MISSING -> Stream.of(Cause.certain(Hazard.INTERFACE, name));
            case UNKNOWN ->
                    arrival.isHome() || usage.includes(arrival.target(), name)
                            ? Stream.empty()
                            : Stream.of(Cause.possible(Hazard.HOST_DEVICE, name));
        };
    }
}
