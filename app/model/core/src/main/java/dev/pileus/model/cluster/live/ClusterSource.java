package dev.pileus.model.cluster.live;

import dev.pileus.api.Certificate;
import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Event;
import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.api.Json;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.Network;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Resources;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.cluster.state.ClusterKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/// The source from which the console reads a cluster's state and events. Every method blocks, may
/// be called from several threads at once, and throws [TroubleException] when it cannot read.
public interface ClusterSource {
    Server server();

    /// Corrects the cluster-wide keys in an answer of [#server]; never fails.
    default ClusterKeys clusterKeys(Server own) {
        return new ClusterKeys(own, true);
    }

    Cluster cluster();

    /// Returns the members; empty on a standalone server. A source that can fail over to other
    /// members learns their addresses from this call.
    List<ClusterMember> members();

    /// Returns the cluster groups; empty on a standalone server.
    List<ClusterGroup> groups();

    /// Returns the instances of all projects, without their state.
    ///
    /// @param canonical returns an instance, or an equal one that is already in memory
    List<Instance> instances(UnaryOperator<Instance> canonical);

    /// Returns an instance; empty if it does not exist.
    Optional<Instance> instance(InstanceKey key);

    /// Returns the state of an instance; empty if it cannot be read.
    Optional<InstanceState> instanceState(InstanceKey key, Duration timeout);

    /// Returns the operations of all projects and all reachable members.
    List<Operation> operations();

    List<Warning> warnings();

    List<Certificate> certificates();

    List<StoragePool> pools();

    /// Returns the managed networks of all projects.
    List<Network> networks();

    List<Image> images();

    /// Returns the members that store each image, by its fingerprint; empty if the server does not
    /// report them.
    Map<String, List<String>> imageHolders();

    List<Profile> profiles();

    List<Project> projects();

    MemberState state(String member, Duration timeout);

    Resources resources(String member, Duration timeout);

    /// Returns a member's hardware resources as JSON, with every field that the server sends.
    default JsonNode resourcesAsJson(String member, Duration timeout) {
        return Json.mapper().valueToTree(resources(member, timeout));
    }

    /// Returns the space usage of a pool on a member, in bytes.
    Usage poolUsage(String member, String pool, Duration timeout);

    /// Pings a member, and returns the process ID of its daemon; 0 if that is not known.
    default long processId(String member, Duration timeout) {
        ping(member, timeout);
        return 0;
    }

    /// Sends the cheapest request that the cluster has to forward to the member.
    ///
    /// @param member empty for the member that receives the request
    default void ping(String member, Duration timeout) {
        resources(member, timeout);
    }

    /// Returns whether the member accepts a connection from this computer; empty if the source
    /// cannot tell. Never throws.
    default Optional<Boolean> accepts(ClusterMember member, Duration timeout) {
        return Optional.empty();
    }

    /// Asks a member directly which member leads; empty if it cannot be asked or names none. Never
    /// throws.
    ///
    /// @param expected the leader in the member list
    default Optional<String> leaderNamedBy(
            ClusterMember member, String expected, Duration timeout) {
        return Optional.empty();
    }

    /// Returns the endpoint that responded last, for display.
    String endpoint();

    /// Delivers the lifecycle and operation events of all projects until the subscription is
    /// closed. Reconnects automatically after a lost connection.
    Subscription listen(Listener listener);

    /// Receives events sequentially.
    interface Listener {
        /// Called when the event stream is connected. Earlier events were missed.
        void connected();

        void event(Event event);

        /// Called when the event stream is lost. No events arrive until [#connected()] is called
        /// again.
        void lost();
    }
}
