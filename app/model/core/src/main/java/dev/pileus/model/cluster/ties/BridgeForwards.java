package dev.pileus.model.cluster.ties;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The forwards of the managed bridges and the addresses behind them, as an observation.
///
/// @param bridges by name; lacks those that could not be read
public record BridgeForwards(Map<String, Bridge> bridges) {
    public BridgeForwards {
        bridges = Map.copyOf(bridges);
    }

    /// One managed bridge, on all members.
    ///
    /// @param addresses those that each instance has leased or reported; lacks an instance of which
    ///   they are unknown
    /// @param joined whether the members' bridges form one network
    public record Bridge(
            List<Forward> forwards, Map<InstanceKey, Set<String>> addresses, boolean joined) {
        public Bridge {
            forwards = List.copyOf(forwards);
            addresses = Map.copyOf(addresses);
        }

        /// Returns whether a member has a forward to the address.
        public boolean forwardsTo(String member, String address) {
            return forwards.stream()
                    .anyMatch(forward ->
                            forward.member().equals(member) && forward.target().equals(address));
        }
    }

    /// Ports of a member's forward that lead to one address.
    ///
    /// @param ports such as `80,443/tcp`; `*` for the default target
    public record Forward(String member, String listen, String ports, String target) {}

    /// Returns empty if the bridge has not been read.
    public static Optional<Bridge> of(ClusterImage image, String bridge) {
        return image.observations().get(BridgeForwards.class).map(all -> all.bridges.get(bridge));
    }
}
