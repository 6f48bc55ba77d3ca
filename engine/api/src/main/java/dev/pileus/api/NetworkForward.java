package dev.pileus.api;

import java.util.List;
import java.util.Map;

/// Passes the traffic for an address of the host on to instances on a managed network. Also the
/// body of `POST /1.0/networks/NAME/forwards`, which ignores `location`.
///
/// @param config `target_address`, which receives what no port matches, and `user.*`
/// @param location the member that forwards
public record NetworkForward(
        String description,
        Map<String, String> config,
        List<ForwardPort> ports,
        String listenAddress,
        String location) {
    public NetworkForward {
        description = Absent.text(description);
        config = Absent.map(config);
        ports = Absent.list(ports);
        listenAddress = Absent.text(listenAddress);
        location = Absent.text(location);
    }

    /// Returns the writable fields of the forward, as the body of a `PUT`.
    public ForwardUpdate writable() {
        return new ForwardUpdate(description, config, ports);
    }

    /// Returns a copy with the description, config and ports of `update`.
    public NetworkForward with(ForwardUpdate update) {
        return new NetworkForward(
                update.description(), update.config(), update.ports(), listenAddress, location);
    }

    /// The writable part of a forward.
    public record ForwardUpdate(
            String description, Map<String, String> config, List<ForwardPort> ports) {
        public ForwardUpdate {
            description = Absent.text(description);
            config = Absent.map(config);
            ports = Absent.list(ports);
        }
    }

    /// Ports of the listen address, with their target.
    ///
    /// @param protocol `tcp` or `udp`
    /// @param listenPort comma-separated ports and ranges, such as `80,8000-8010`
    /// @param targetPort one port, as many as `listenPort`, or empty for the same ports
    /// @param snat whether connections from the target's ports leave from the listen address and
    ///   ports
    public record ForwardPort(
            String description,
            String protocol,
            String listenPort,
            String targetPort,
            String targetAddress,
            boolean snat) {
        public ForwardPort {
            description = Absent.text(description);
            protocol = Absent.text(protocol);
            listenPort = Absent.text(listenPort);
            targetPort = Absent.text(targetPort);
            targetAddress = Absent.text(targetAddress);
        }
    }
}
