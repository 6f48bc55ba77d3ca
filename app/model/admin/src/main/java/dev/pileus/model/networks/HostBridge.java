package dev.pileus.model.networks;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// The interface of a managed bridge on one member. Servers list the network as `Created`, and
/// guests keep their addresses, even if that interface has been deleted.
///
/// @param state the server's answer; empty if the member has no such interface
record HostBridge(Optional<JsonNode> state) {

    /// Asks one member; blocks.
    static HostBridge read(ServerApi server, String project, String name, String member) {
        var path = List.of("networks", name, "state");
        return new HostBridge(
                Reads.ifFound(() ->
                        server.collections()
                                .at(member)
                                .get(path, project, JsonNode.class)
                                .value()));
    }

    /// Returns the member to ask about a NIC's bridge; empty on a standalone server.
    static String memberOf(AttachedNic nic, ClusterImage image) {
        return image.member(nic.instance().location()).isPresent() ? nic.instance().location() : "";
    }

    /// Returns why no traffic passes between the bridge and a NIC. A bridge that was created again
    /// lacks the NICs of the instances that were already running.
    ///
    /// @param reported the NIC's host name in the instance's state. It is newer than the listed one
    ///   after a restart, but the agent of a Windows or BSD guest reports its own name instead.
    Optional<Remark> fault(AttachedNic nic, String reported) {
        if (state.isEmpty()) {
            return Optional.of(Remark.caution("networks.mark.noBridge", nic.title()));
        }
        if (state.get().path("state").asString("").equals("down")) {
            return Optional.of(Remark.caution("networks.mark.bridgeDown", nic.title()));
        }
        // Our engine and Open vSwitch do not list the ports of a bridge.
        var ports = state.get().at("/bridge/upper_devices");
        boolean detached =
                ports.isArray()
                        && !nic.hostName().isEmpty()
                        && ports.valueStream()
                                .map(port -> port.asString(""))
                                .noneMatch(List.of(nic.hostName(), reported)::contains);
        return detached
                ? Optional.of(Remark.caution("networks.mark.detached", nic.title()))
                : Optional.empty();
    }
}
