package dev.pileus.model.backup.run;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDefinitions.PerMember;
import dev.pileus.model.backup.store.BackupDefinitions.Resource;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.cluster.work.WorkRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Reads the definitions of a backup's projects, and the pools and groups of the cluster.
record DefinitionReader(ServerApi api, BackupSurvey survey, SurveyReads reads) {

    /// A restored record or lock would hold work back for good.
    private static boolean isDefinition(Profile profile) {
        return !WorkRecords.isProfile(profile.name())
                && !profile.name().equals(RunProgress.PROFILE);
    }

    BackupDefinitions read() {
        var inventory = survey.inventory();
        var projects =
                inventory.projects().stream()
                        .filter(one ->
                                inventory.scope().includesProject(one.name())
                                        || one.name().equals(Project.DEFAULT))
                        .toList();
        var profiles =
                Reads.each(
                        inventory.owners("features.profiles"),
                        owner ->
                                list(List.of("profiles"), owner, Profile.class)
                                        .filter(DefinitionReader::isDefinition));
        // The default project also holds the uplinks of the other projects' networks.
        var networkOwners = withDefault(inventory.owners("features.networks"));
        var networks =
                Reads.each(
                        networkOwners,
                        owner ->
                                list(List.of("networks"), owner, Network.class)
                                        .filter(Network::managed));
        var groups =
                survey.members().isEmpty() || !capabilities().placement().hasClusterGroups()
                        ? List.<ClusterGroup>of()
                        : readShared("cluster/groups", api.groups()::list).orElse(List.of());
        var ofNetworks = Reads.each(networks, this::below);
        var resources =
                Stream.of(
                        integrations(ofNetworks),
                        Reads.each(
                                networkOwners,
                                owner ->
                                        entries(
                                                "network_address_set",
                                                owner,
                                                "network-address-sets")),
                        Reads.each(
                                networkOwners,
                                owner -> entries("network_acl", owner, "network-acls")),
                        Reads.each(
                                withDefault(inventory.owners("features.networks.zones")),
                                this::zones),
                        ofNetworks,
                        Reads.each(projects, this::placementGroups));
        return new BackupDefinitions(
                projects,
                profiles,
                networks.stream().map(this::withMembers).toList(),
                inventory.pools().stream().map(this::withMembers).toList(),
                groups,
                resources.flatMap(List::stream).toList());
    }

    /// Adds the default project, unless the identity is known not to see it.
    private List<String> withDefault(List<String> projects) {
        return Stream.concat(Stream.of(Project.DEFAULT), projects.stream())
                .distinct()
                .filter(one -> !survey.hidesSettings() || survey.inventory().hasProject(one))
                .toList();
    }

    /// Returns the network integrations of a whole cluster, or those that some peers name. Leaves
    /// out one whose keys the server hides.
    private List<Resource> integrations(List<Resource> peers) {
        boolean all = survey.inventory().scope().isEverything();
        var named =
                peers.stream()
                        .flatMap(one ->
                                one.entry().findValuesAsString("target_integration").stream())
                        .toList();
        return (all || !named.isEmpty()
                        ? entries("network_integrations", "", "network-integrations")
                        : Stream.<Resource>empty())
                .filter(one -> all || named.contains(one.entry().path("name").asString("")))
                .filter(one -> !survey.hidesSettings() || !one.entry().path("config").isEmpty())
                .toList();
    }

    private PerMember<StoragePool> withMembers(StoragePool pool) {
        return new PerMember<>(
                pool,
                memberConfig(
                        "storage-pools/" + pool.name(),
                        pool.locations(),
                        pool.config(),
                        member -> api.storagePools().getAt(member, pool.name()).config()));
    }

    private PerMember<Network> withMembers(Network network) {
        var locations = network.type().equals("ovn") ? List.<String>of() : network.locations();
        return new PerMember<>(
                network,
                memberConfig(
                        "networks/" + network.name(),
                        locations,
                        network.config(),
                        member ->
                                api.networks()
                                        .getAt(network.project(), member, network.name())
                                        .config()));
    }

    private Map<String, Map<String, String>> memberConfig(
            String path,
            List<String> locations,
            Map<String, String> shared,
            Function<String, Map<String, String>> read) {
        return Reads.byKey(
                locations.stream().filter(survey.reachable()::containsKey).toList(),
                member ->
                        readShared(
                                path + "?target=" + member,
                                () -> {
                                    var own = new TreeMap<>(read.apply(member));
                                    own.entrySet().removeAll(shared.entrySet());
                                    return own;
                                }));
    }

    /// Reads what only an administrator is sure to see.
    private <T> Optional<T> readShared(String path, Supplier<T> request) {
        return survey.hidesSettings() ? Reads.attempt(request) : reads.get(path, request);
    }

    private Stream<Resource> below(Network network) {
        BiFunction<String, String, Stream<Resource>> read =
                (extension, collection) ->
                        entries(
                                extension,
                                network.project(),
                                "networks",
                                network.name(),
                                collection);
        return switch (network.type()) {
            case "bridge" -> read.apply("network_forward", "forwards");
            case "ovn" ->
                    Stream.of(
                                    read.apply("network_forward", "forwards"),
                                    read.apply("network_load_balancer_pool", "load-balancer-pools"),
                                    read.apply("network_load_balancer", "load-balancers"),
                                    read.apply("network_peer", "peers"))
                            .flatMap(Function.identity());
            default -> Stream.empty();
        };
    }

    private Stream<Resource> zones(String project) {
        return entries("network_dns", project, "network-zones")
                .flatMap(zone ->
                        Stream.concat(
                                Stream.of(zone),
                                entries(
                                        "network_dns_records",
                                        project,
                                        "network-zones",
                                        zone.entry().path("name").asString(""),
                                        "records")));
    }

    private Stream<Resource> placementGroups(Project project) {
        return capabilities().placement().hasPlacementGroups() && !survey.members().isEmpty()
                ? entries(List.of("placement-groups"), project.name())
                : Stream.empty();
    }

    private Stream<Resource> entries(String extension, String project, String... path) {
        return capabilities().hasCollection(extension)
                ? entries(List.of(path), project)
                : Stream.empty();
    }

    private Stream<Resource> entries(List<String> path, String project) {
        return list(path, project, JsonNode.class).map(entry -> new Resource(path, project, entry));
    }

    private <T> Stream<T> list(List<String> path, String project, Class<T> type) {
        return reads
                .list(
                        String.join("/", path) + "?project=" + project,
                        () -> api.collections().list(path, project, type))
                .stream();
    }

    private Capabilities capabilities() {
        return Capabilities.of(survey.server());
    }
}
