package dev.pileus.model.rolling;

import java.util.HashMap;
import java.util.Map;

/// How the hosts of the members are reached.
///
/// @param exceptions by member name, for those that are not reached in the usual way
public record HostAccess(Host usual, Map<String, Host> exceptions) {
    public static final String USUAL_DESTINATION = "root@{address}";
    public static final HostAccess BY_HAND = new HostAccess(Host.BY_HAND, Map.of());

    public HostAccess {
        exceptions = Map.copyOf(exceptions);
    }

    /// Who runs the commands on a host.
    public enum Way {
        SSH,
        /// The member runs on the console's computer.
        THIS_COMPUTER,
        /// The administrator runs them, and the run waits for the proof or a confirmation.
        BY_HAND
    }

    /// The way to one host.
    ///
    /// @param destination as `ssh` takes it, options included, such as `-p 2222 admin@{address}`;
    ///   `{address}` and `{member}` are replaced. Empty for the other ways.
    public record Host(Way way, String destination) {
        public static final Host THIS_COMPUTER = new Host(Way.THIS_COMPUTER, "");
        public static final Host BY_HAND = new Host(Way.BY_HAND, "");

        public static Host ssh(String destination) {
            return new Host(Way.SSH, destination.strip());
        }
    }

    public static HostAccess ssh(String destination) {
        return new HostAccess(Host.ssh(destination), Map.of());
    }

    /// Returns a copy in which one member is reached in another way.
    public HostAccess with(String member, Host host) {
        var all = new HashMap<>(exceptions);
        all.put(member, host);
        return new HostAccess(usual, all);
    }

    public Host of(String member) {
        return exceptions.getOrDefault(member, usual);
    }
}
