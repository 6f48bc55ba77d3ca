package dev.pileus.model.store;

import dev.pileus.api.Certificate;
import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Event;
import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// What a live image is read from. Every method blocks, may be called from several threads at once,
/// and throws [TroubleException] when it cannot read.
public interface ClusterSource {
    Server server();

    Cluster cluster();

    /// Empty on a server that is not clustered. A source that can fail over to other members learns
    /// their addresses here.
    List<ClusterMember> members();

    /// Empty on a server that is not clustered.
    List<ClusterGroup> groups();

    /// Of all projects, without their state.
    ///
    /// @param canonical returns an instance, or an equal one that is already in memory
    List<Instance> instances(UnaryOperator<Instance> canonical);

    /// Empty when there is no such instance.
    Optional<Instance> instance(InstanceKey key);

    /// Empty when it cannot be read.
    Optional<InstanceState> instanceState(InstanceKey key, Duration timeout);

    /// Of all projects and all members that answer.
    List<Operation> operations();

    List<Warning> warnings();

    List<Certificate> certificates();

    List<StoragePool> pools();

    /// Those that the cluster manages, of all projects.
    List<Network> networks();

    List<Image> images();

    /// Members that hold a copy of each image, by its fingerprint; empty where the server does not
    /// tell.
    Map<String, List<String>> imageHolders();

    List<Profile> profiles();

    List<Project> projects();

    MemberState state(String member, Duration timeout);

    Resources resources(String member, Duration timeout);

    /// Empty when it cannot be read.
    Optional<Usage> poolUsage(String member, String pool, Duration timeout);

    /// Who answered last, as text for people.
    String endpoint();

    /// Lifecycle and operation events of all projects, until the subscription is closed. After a
    /// loss the source connects again by itself.
    Subscription listen(Listener listener);

    /// Is told of events, one after the other.
    interface Listener {
        /// Events arrive from now on. What happened before was missed.
        void connected();

        void event(Event event);

        /// No events arrive until [#connected()] is called again.
        void lost();
    }
}
