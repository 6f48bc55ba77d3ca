package dev.pileus.api;

import java.util.List;
import java.util.Map;

/// A network that servers manage, or an interface of the host that they only list (contract 14).
///
/// @param type `bridge`, `macvlan`, `physical`, …; of unmanaged ones also `loopback`
/// @param status `Pending`, `Created`, `Errored`, `Unknown` or `Unavailable`; empty when unmanaged
/// @param locations members where it is defined; empty when unmanaged
public record Network(
        Map<String, String> config,
        String description,
        String name,
        String type,
        List<String> usedBy,
        boolean managed,
        String status,
        List<String> locations,
        String project) {
    public Network {
        config = Absent.map(config);
        description = Absent.text(description);
        name = Absent.text(name);
        type = Absent.text(type);
        usedBy = Absent.list(usedBy);
        status = Absent.text(status);
        locations = Absent.list(locations);
        project = Absent.text(project);
    }

    /// Returns a copy with the given `used_by` URLs.
    public Network usedBy(List<String> urls) {
        return new Network(
                config, description, name, type, urls, managed, status, locations, project);
    }

    /// Returns a copy with the given project, for servers that omit it: LXD 5.0 lists the networks
    /// of one project only.
    public Network in(String itsProject) {
        return new Network(
                config, description, name, type, usedBy, managed, status, locations, itsProject);
    }

    /// Returns the writable fields of the network, as the body of a `PUT`.
    public ConfigUpdate writable() {
        return new ConfigUpdate(description, config);
    }

    /// The body of `POST /1.0/networks`. With `?target=` it defines the member-specific config.
    ///
    /// @param type empty for `bridge`
    public record NewNetwork(
            String name, String type, String description, Map<String, String> config) {
        public NewNetwork {
            name = Absent.text(name);
            type = Absent.text(type);
            description = Absent.text(description);
            config = Absent.map(config);
        }
    }

    /// An entry of `GET /1.0/networks/NAME/leases`: an IP address assigned on a network.
    ///
    /// @param type `dynamic`, `static` or `gateway`
    /// @param location the member that issued the lease
    public record NetworkLease(
            String hostname, String hwaddr, String address, String type, String location) {
        public static final String DYNAMIC = "dynamic";

        public NetworkLease {
            hostname = Absent.text(hostname);
            hwaddr = Absent.text(hwaddr);
            address = Absent.text(address);
            type = Absent.text(type);
            location = Absent.text(location);
        }
    }

    /// `GET /1.0/networks/NAME/state`: the current state of a host interface.
    ///
    /// @param state `up` or `down`
    /// @param type `broadcast`, `loopback`, …
    public record NetworkState(
            List<Address> addresses,
            Counters counters,
            String hwaddr,
            int mtu,
            String state,
            String type) {
        public NetworkState {
            addresses = Absent.list(addresses);
            hwaddr = Absent.text(hwaddr);
            state = Absent.text(state);
            type = Absent.text(type);
        }

        /// An IP address of a host interface.
        ///
        /// @param family `inet` or `inet6`
        /// @param netmask length of the prefix
        /// @param scope `global`, `link` or `local`
        public record Address(String family, String address, String netmask, String scope) {}

        /// Traffic counters since the interface was created.
        public record Counters(
                long bytesReceived, long bytesSent, long packetsReceived, long packetsSent) {}
    }
}
