package dev.pileus.model.cluster.live;

import dev.pileus.api.Cluster;
import dev.pileus.api.Profile;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.ClusterKeys;
import dev.pileus.model.cluster.work.WorkRecords;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Reads single parts of the cluster image, for both fresh and live images.
final class PartReads {
    private PartReads() {}

    /// Reads a part other than the members, and returns the change that stores it; blocks.
    static Consumer<ClusterImageDraft> fetch(ClusterSource source, Part part) {
        return switch (part) {
            case SERVER -> {
                var keys = source.clusterKeys(source.server());
                var cluster = clusterOf(source, keys.server());
                yield draft -> {
                    draft.server(keys.server());
                    draft.cluster(cluster);
                    if (Capabilities.of(keys.server()).cluster().mayMissClusterKeys()) {
                        draft.observe(new ClusterKeys.Observed(keys.known()));
                    }
                };
            }
            case MEMBERS -> throw new IllegalArgumentException("The members are read first");
            case GROUPS -> set(source.groups(), ClusterImageDraft::groups);
            case INSTANCES ->
                    set(source.instances(UnaryOperator.identity()), ClusterImageDraft::instances);
            case OPERATIONS -> set(source.operations(), ClusterImageDraft::operations);
            case WARNINGS -> set(source.warnings(), ClusterImageDraft::warnings);
            case CERTIFICATES -> set(source.certificates(), ClusterImageDraft::certificates);
            case POOLS -> define(source.pools(), ClusterDefinitions::withPools);
            case NETWORKS -> define(source.networks(), ClusterDefinitions::withNetworks);
            case IMAGES -> {
                var holders = source.imageHolders();
                yield define(
                        source.images(), (before, images) -> before.withImages(images, holders));
            }
            case PROFILES -> profiles(source.profiles());
            case PROJECTS -> define(source.projects(), ClusterDefinitions::withProjects);
        };
    }

    private static Consumer<ClusterImageDraft> profiles(List<Profile> listed) {
        var ordinary = listed.stream().filter(profile -> !WorkRecords.isRecord(profile)).toList();
        return define(ordinary, ClusterDefinitions::withProfiles)
                .andThen(draft -> draft.observe(WorkRecords.among(listed)));
    }

    private static <T> Consumer<ClusterImageDraft> set(
            T value, BiConsumer<ClusterImageDraft, T> setter) {
        return draft -> setter.accept(draft, value);
    }

    private static <T> Consumer<ClusterImageDraft> define(
            T value, BiFunction<ClusterDefinitions, T, ClusterDefinitions> change) {
        return draft -> draft.definitions(before -> change.apply(before, value));
    }

    /// Reads `/1.0/cluster`. If access is denied, takes the name and the clustered flag from the
    /// server's environment, since not every server shows that endpoint to a restricted client.
    private static Cluster clusterOf(ClusterSource source, Server server) {
        try {
            return source.cluster();
        } catch (TroubleException failure) {
            if (!failure.trouble().isDenial() || !server.isTrusted()) {
                throw failure;
            }
            var environment = server.environment();
            return new Cluster(environment.serverName(), environment.serverClustered(), List.of());
        }
    }
}
