package dev.pileus.model.forecast.start;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.cluster.state.Origins;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// An instance that is copied to a member, started there, or both.
///
/// @param target the instance's own member if it only starts
/// @param required the devices without which the instance does not start, sorted by name
record Arrival(Instance instance, String target, ArrivalMode mode, List<Device> required) {
    Arrival(Instance instance, String target, ArrivalMode mode) {
        this(instance, target, mode, Device.of(instance).filter(Device::isRequired).toList());
    }

    Arrival on(String member) {
        return new Arrival(instance, member, mode, required);
    }

    boolean moves() {
        return !target.equals(instance.location());
    }

    /// Returns whether the instance has run on the target, as its own member or its origin.
    boolean isHome() {
        return !moves() || target.equals(Origins.of(instance));
    }

    boolean runs() {
        return mode != ArrivalMode.STOPPED;
    }

    Stream<Device> devices() {
        return required.stream();
    }

    Stream<Device> devices(String type) {
        return devices().filter(one -> one.type().equals(type));
    }

    /// One expanded device of an instance.
    record Device(String name, Map<String, String> config) {
        static Stream<Device> of(Instance instance) {
            return new TreeMap<>(instance.expandedDevices())
                    .entrySet().stream().map(entry -> new Device(entry.getKey(), entry.getValue()));
        }

        /// Returns the value of a key; empty if it is not set.
        String get(String key) {
            return config.getOrDefault(key, "");
        }

        String type() {
            return get("type");
        }

        /// Returns the host's path or IP address that the device needs; empty if it names none.
        String hostResource() {
            if (type().equals("proxy")) {
                return ProxyListener.of(this)
                        .filter(ProxyListener::isOfOneHost)
                        .map(ProxyListener::host)
                        .orElse("");
            }
            var source = get("source");
            var path = source.isEmpty() && type().startsWith("unix-") ? get("path") : source;
            return path.startsWith("/") ? path : "";
        }

        /// Returns the parent interface of a NIC that leaves it on the host; otherwise empty.
        String sharedParent() {
            return type().equals("nic") && !get("nictype").equals("physical") ? get("parent") : "";
        }

        /// Returns whether it is a proxy that listens on the host rather than in the instance.
        boolean listensOnHost() {
            return type().equals("proxy") && (get("bind").isEmpty() || get("bind").equals("host"));
        }

        boolean isRoot() {
            return type().equals("disk") && get("path").equals("/");
        }

        /// Returns whether the disk's data migrates with the instance.
        boolean migrates() {
            return isRoot() || Flags.isOn(get("dependent"));
        }

        boolean isRequired() {
            boolean hotplugged = type().equals("usb") || type().equals("unix-hotplug");
            return get("required").isEmpty()
                    ? !hotplugged && !Flags.isOn(get("optional"))
                    : Flags.isOn(get("required"));
        }
    }
}
