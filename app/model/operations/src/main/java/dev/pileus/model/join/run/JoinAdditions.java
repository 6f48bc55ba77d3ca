package dev.pileus.model.join.run;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// The names of what a join request creates on a server: those that the cluster has, and the server
/// lacked just before the request. The journal holds them, and a clean-up deletes nothing else.
///
/// @param settings keys of the server's configuration
public record JoinAdditions(
        Set<String> pools, Set<String> networks, Set<String> projects, Set<String> settings) {

    public JoinAdditions {
        pools = Set.copyOf(pools);
        networks = Set.copyOf(networks);
        projects = Set.copyOf(projects);
        settings = Set.copyOf(settings);
    }

    /// Compares a standalone server with the cluster; blocks.
    static JoinAdditions read(ClusterImage cluster, ServerApi server) {
        var settings = new HashSet<>(cluster.server().config().keySet());
        settings.addAll(List.of(ServerSurvey.API_ADDRESS, ServerSurvey.CLUSTER_ADDRESS));
        settings.removeAll(server.server().get().config().keySet());
        return new JoinAdditions(
                missing(OwnKeys.pools(cluster), server.storagePools().list(), StoragePool::name),
                missing(OwnKeys.networks(cluster), managedNetworks(server), Network::name),
                missing(cluster.definitions().projects(), server.projects().list(), Project::name),
                settings);
    }

    static List<Network> managedNetworks(ServerApi server) {
        return server.networks().list(Project.DEFAULT).stream().filter(Network::managed).toList();
    }

    private static <T> Set<String> missing(
            List<T> wanted, List<T> present, Function<T, String> name) {
        var names = new HashSet<>(wanted.stream().map(name).toList());
        present.stream().map(name).forEach(names::remove);
        return names;
    }
}
