package dev.pileus.domain.networks;

import dev.pileus.api.Network.NetworkState;
import dev.pileus.domain.options.Options;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Provides the managed networks of one type on this member's host. Each method may be repeated
/// after a failure, and may be called by many threads. Failures are thrown as
/// [dev.pileus.api.ApiException].
public interface NetworkDriver {
    /// Returns the network type in the API, such as `bridge`.
    String type();

    /// Returns why the driver cannot work on this host, with the remedy; empty if it can.
    Optional<String> obstacle();

    /// Returns the keys that the driver's networks accept.
    Options keys();

    /// Returns the values for keys that a new network does not set. An `ipv4.address` or
    /// `ipv6.address` of `auto` is replaced by a free subnet.
    default Map<String, String> defaults(Map<String, String> config) {
        return Map.of();
    }

    /// Rejects keys that contradict each other, without accessing the host. In a cluster, either
    /// the global or the member-specific keys may be missing.
    default void validate(LocalNetwork network) {}

    /// Returns whether [#bringUp] leaves out a key that an earlier release has stored.
    default boolean ignores(String key, String value) {
        return false;
    }

    /// Returns why [#bringUp] would fail on any host, although each key is valid by itself. May run
    /// a program, but changes nothing.
    default Optional<String> complaint(LocalNetwork network) {
        return Optional.empty();
    }

    /// Rejects with 400 a network that cannot be set up on this host, and changes nothing. Called
    /// before a network is created on this member, and before its member-specific keys change.
    void checkHost(LocalNetwork network);

    /// Rejects with 400 a new name that is taken on this host, before a network is renamed.
    default void checkName(String name) {}

    /// Sets the network up on the host, or applies its changed keys.
    void bringUp(LocalNetwork network);

    /// Removes from the host what [#bringUp] created for a network, and nothing else.
    default void tearDown(String name) {}

    /// Returns the names of the networks that are at least partly set up on the host, so that
    /// [#tearDown] has something to remove.
    default Set<String> active() {
        return Set.of();
    }

    /// Returns whether the network is set up on the host. Equivalent to searching the result of
    /// [#active], but may be faster.
    default boolean isActive(String name) {
        return active().contains(name);
    }

    /// Waits a few seconds for stopping instances to detach from an active network.
    ///
    /// @return false if an instance is still attached
    default boolean awaitUnused(String name) {
        return true;
    }

    /// Returns how NICs are attached to the network. Changes nothing, and does not fail if the
    /// network is down.
    NicLink link(LocalNetwork network);

    /// Prepares a network that is up for a NIC, which is then attached as [#link] says.
    default void plug(LocalNetwork network, Reservation nic) {}

    /// Returns the MAC addresses, in lower case, for which [#unplug] has something to release.
    default Set<String> plugged(String name) {
        return Set.of();
    }

    /// Releases the host names and DHCP leases of NICs that were removed or have left this member.
    default void unplug(String name, Set<String> hardwareAddresses) {}

    /// Replaces the static leases of a network that is up.
    default void assign(String name, List<StaticLease> leases) {}

    /// Returns the DHCP leases that this member has issued.
    default List<Lease> leases(String name) {
        return List.of();
    }

    /// Returns whether the driver's networks can have forwards.
    default boolean hasForwards() {
        return false;
    }

    /// Replaces the forwards of an active network. Also called after a NIC has been attached.
    ///
    /// @param rules the forward rules, of which the first match applies
    default void forward(LocalNetwork network, List<ForwardRule> rules) {}

    /// Returns the state of the host interface that carries the network; empty if it is missing.
    Optional<NetworkState> state(LocalNetwork network);

    /// Returns the driver for networks in fan mode; empty if this network type has no fan mode.
    default Optional<FanDriver> fan() {
        return Optional.empty();
    }

    /// Ends the driver's background work when the daemon stops. The networks stay up.
    default void close() {}

    /// A DHCP lease.
    ///
    /// @param hostName the name that the client announced; may be empty
    record Lease(String hostName, String hardwareAddress, String address) {}
}
