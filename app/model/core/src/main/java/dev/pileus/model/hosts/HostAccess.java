package dev.pileus.model.hosts;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// How the console runs commands on the members' hosts: by SSH, locally or by hand.
///
/// @param exceptions the overrides of `usual`, by member name
public record HostAccess(Host usual, Map<String, Host> exceptions) {
    public static final String USUAL_DESTINATION = "root@{address}";
    public static final HostAccess BY_HAND = new HostAccess(Host.BY_HAND, Map.of());

    public HostAccess {
        exceptions = Map.copyOf(exceptions);
    }

    /// The method by which commands are run on a member's host.
    public enum Way {
        SSH,
        /// The member runs on the console's computer.
        THIS_COMPUTER,
        /// The administrator runs the commands by hand; the run waits for proof of the reboot or
        /// for a confirmation.
        BY_HAND
    }

    /// The access method and the SSH destination of one host.
    ///
    /// @param destination as `ssh` takes it, options included, such as `-p 2222 admin@{address}`;
    ///   `{address}` and `{member}` are replaced. Empty unless the method is SSH.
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

    /// Returns a copy that overrides the access method and SSH destination of one member.
    public HostAccess with(String member, Host host) {
        var all = new HashMap<>(exceptions);
        all.put(member, host);
        return new HostAccess(usual, all);
    }

    public Host of(String member) {
        return exceptions.getOrDefault(member, usual);
    }

    public boolean isByHand(String member) {
        return of(member).way() == Way.BY_HAND;
    }

    /// Returns the destination of a member's shell: the empty text for this computer, or else as
    /// [#destination].
    public Optional<String> shellDestination(HostTarget member) {
        return of(member.name()).way() == Way.THIS_COMPUTER ? Optional.of("") : destination(member);
    }

    /// Returns the `ssh` arguments for a member; empty if it is not reached by SSH, they name no
    /// host, or a filled-in value is not a valid host name.
    public Optional<String> destination(HostTarget member) {
        var host = of(member.name());
        var template = host.destination().strip();
        if (host.way() != Way.SSH || !member.isPlainIn(template)) {
            return Optional.empty();
        }
        return Optional.of(member.fill(template)).filter(SshArguments::namesHost);
    }
}
