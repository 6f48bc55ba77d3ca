package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.Project;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionsService;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Manages networks (contract 14). Methods take the request's project and resolve the project that
/// owns its networks. Refusals are [ApiException]s. Safe for use by many threads.
public final class NetworksService {
    private final Database database;
    private final ThisMember self;
    private final HostInterfaces host;
    private final NetworkSetup setup;
    private final NetworkChanges changes;
    private final NetworkKind kind;
    private final DefinitionsService networks;
    private final NetworkViews views;
    private final EventHub events;

    /// Creates the service that manages networks.
    ///
    /// @param random chooses the subnets of new networks
    /// @param uses report the resources, such as instances, that are connected to a network
    public NetworksService(
            Database database,
            ThisMember self,
            Peers peers,
            HostInterfaces host,
            List<NetworkDriver> drivers,
            RandomGenerator random,
            List<NetworkUse> uses,
            EventHub events) {
        this.database = database;
        this.self = self;
        this.host = host;
        this.events = events;
        this.setup = new NetworkSetup(database, self, host, drivers);
        this.changes = new NetworkChanges(database, self, peers, setup);
        this.kind = new NetworkKind(random, uses, setup);
        this.networks = new DefinitionsService(database, kind, self, peers);
        this.views = new NetworkViews(self, kind);
    }

    /// Returns the managed networks sorted by name, then the host's unmanaged interfaces.
    public List<Network> list(String project) {
        return database.read(reader -> {
            var scope = scope(reader, project);
            var all = new ArrayList<Network>();
            networks.all(reader, scope).stream()
                    .filter(network -> isVisible(reader, project, network.name()))
                    .forEach(network -> all.add(views.of(reader, scope, network)));
            addUnmanaged(reader, scope, all);
            return all;
        });
    }

    /// Returns whether the caller may see a network: restricted clients see only those that the
    /// project may use.
    private static boolean isVisible(Reader reader, String project, String network) {
        return isCallerUnrestricted() || Projects.known(reader, project).allowsNetwork(network);
    }

    private static boolean isCallerUnrestricted() {
        return Caller.current().map(Caller::isUnrestricted).orElse(true);
    }

    private static Predicate<Network> isNamed(String name) {
        return network -> network.name().equals(name);
    }

    /// Returns the managed networks of all projects, sorted by project and name, then the host's
    /// unmanaged interfaces.
    public List<Network> listAll() {
        return database.read(reader -> {
            var all = new ArrayList<Network>();
            for (var scope : scopes(reader)) {
                networks.all(reader, scope)
                        .forEach(network -> all.add(views.of(reader, scope, network)));
            }
            addUnmanaged(reader, scope(reader, Project.DEFAULT), all);
            return all;
        });
    }

    /// Returns the host's interfaces, which only unrestricted callers may see.
    private List<HostInterfaces.HostInterface> unmanaged() {
        return isCallerUnrestricted() ? host.list() : List.of();
    }

    private void addUnmanaged(Reader reader, Scope scope, List<Network> all) {
        unmanaged().stream()
                .filter(found -> all.stream().noneMatch(isNamed(found.name())))
                .toList()
                .forEach(found -> all.add(views.unmanaged(reader, scope, found)));
    }

    /// Returns the managed network, or else the unmanaged host interface, with this name.
    ///
    /// @throws ApiException 404 if there is none that the caller may see
    public Network get(String project, String name) {
        return database.read(reader -> {
            var scope = scope(reader, project);
            return networks.find(reader, scope, name)
                    .filter(network -> isVisible(reader, project, name))
                    .map(network -> views.of(reader, scope, network))
                    .or(() ->
                            unmanaged().stream()
                                    .filter(found -> found.name().equals(name))
                                    .findFirst()
                                    .map(found -> views.unmanaged(reader, scope, found)))
                    .orElseThrow(() -> kind.words().notFound());
        });
    }

    /// Returns a managed network with the keys and status of one member.
    public Network getOn(String project, String name, String member) {
        return database.read(reader -> {
            var scope = scope(reader, project);
            var network =
                    networks.find(reader, scope, name)
                            .filter(found -> isVisible(reader, project, name))
                            .orElseThrow(() -> kind.words().notFound());
            return views.of(reader, scope, network, networks.part(reader, network, member));
        });
    }

    /// Returns this member's name as used in `location` fields.
    String memberName() {
        return self.name();
    }

    FanRepository fans() {
        return new FanRepository(database, self);
    }

    NetworkSetup setup() {
        return setup;
    }

    /// Returns the managed networks of one type in all projects, with this member's keys and
    /// status, and without `used_by`.
    ///
    /// @param active the networks that count as created here even if they have failed elsewhere
    List<Network> allHere(String type, Set<String> active) {
        return database.read(reader -> {
            var all = new ArrayList<Network>();
            for (var scope : scopes(reader)) {
                for (var network : networks.all(reader, scope)) {
                    var isUp = active.contains(network.name());
                    network.on(self.id())
                            .filter(part -> network.type().equals(type))
                            .ifPresent(part ->
                                    all.add(NetworkViews.brief(scope, network, part, isUp)));
                }
            }
            return all;
        });
    }

    /// Chooses and stores subnets for a network whose `ipv4.address` or `ipv6.address` an earlier
    /// version stored as `auto`.
    ///
    /// @return the network as it is afterwards
    Network withSubnets(Network network) {
        var isAutomatic =
                Arrays.stream(BridgeAddresses.Family.values())
                        .anyMatch(family ->
                                BridgeAddresses.AUTO.equals(
                                        network.config().get(family.key("address"))));
        if (!isAutomatic) {
            return network;
        }
        update(network.project(), network.name(), UnaryOperator.identity());
        return here(network.project(), network.name()).orElseThrow(() -> kind.words().notFound());
    }

    /// Returns a managed network with this member's keys and status; empty if there is none.
    Optional<Network> here(String project, String name) {
        if (!database.read(reader -> exists(reader, project, name))) {
            return Optional.empty();
        }
        return Optional.of(
                self.isClustered() ? getOn(project, name, self.name()) : get(project, name));
    }

    /// Returns the current state of a managed network or an interface on this host.
    ///
    /// @throws ApiException 404 if there is no such interface
    public NetworkState state(String project, String name) {
        return here(project, name)
                .map(network -> setup.driver(network.type()).state(LocalNetwork.of(network)))
                .orElseGet(() -> host.state(name))
                .orElseThrow(() ->
                        new ApiException(
                                404, "Network interface \"%s\" not found".formatted(name)));
    }

    /// Defines a pending network on one member: the first phase of a creation in a cluster.
    public void define(String project, String member, NewNetwork wanted) {
        var scope = scope(project);
        requireUniqueInterfaceName(scope, wanted.name());
        networks.define(scope, member, definition(wanted));
    }

    /// Creates the network on all members: the second phase in a cluster, the only one on a
    /// standalone server. Can be repeated until it succeeds.
    public void create(String project, NewNetwork wanted) {
        var scope = scope(project);
        requireUniqueInterfaceName(scope, wanted.name());
        networks.create(scope, definition(wanted));
        publish("network-created", scope, wanted.name());
    }

    /// Rejects a name used by another project's network, since it becomes an interface name, which
    /// is unique per host.
    private void requireUniqueInterfaceName(Scope scope, String name) {
        database.read(this::namesByProject).entrySet().stream()
                .filter(owner -> !owner.getKey().equals(scope.projectName()))
                .filter(owner -> owner.getValue().contains(name))
                .findFirst()
                .ifPresent(owner -> {
                    throw new ApiException(
                            409,
                            "Project \"%s\" has a network \"%s\" already"
                                    .formatted(owner.getKey(), name));
                });
    }

    /// Updates the description and the global keys; on a standalone server, all keys.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void update(String project, String name, UnaryOperator<ConfigUpdate> edit) {
        var scope = scope(project);
        changes.check(known(scope, name), edit);
        networks.update(scope, name, edit);
        publish("network-updated", scope, name);
    }

    /// Changes the member-specific keys of a network on one member.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void updateOn(
            String project, String name, String member, UnaryOperator<ConfigUpdate> edit) {
        var scope = scope(project);
        var present = known(scope, name);
        present.on(member).ifPresent(part -> changes.checkOn(present, part, edit));
        networks.updateOn(scope, name, member, edit);
        publish("network-updated", scope, name);
    }

    private Definition known(Scope scope, String name) {
        return database.readLatest(reader -> networks.known(reader, scope, name));
    }

    /// Registers the handler for other members' requests to check a network configuration against
    /// this host.
    public void answer(MessageHandlers handlers) {
        changes.answer(handlers);
    }

    /// Renames a network of a standalone server.
    ///
    /// @throws ApiException 400 in a cluster, 404 if there is no such network, 409 if another
    ///   network has the new name
    public void rename(String project, String name, String newName) {
        if (self.isClustered()) {
            throw new ApiException(400, "Renaming clustered network not supported");
        }
        var scope = scope(project);
        requireUniqueInterfaceName(scope, newName);
        here(project, name).ifPresent(network -> setup.driver(network.type()).checkName(newName));
        networks.rename(scope, name, newName);
        events.publish(event("network-renamed", scope, newName).with("old_name", name));
    }

    public void delete(String project, String name) {
        var scope = scope(project);
        networks.delete(scope, name);
        publish("network-deleted", scope, name);
    }

    private void publish(String action, Scope scope, String network) {
        events.publish(event(action, scope, network));
    }

    private static LifecycleEvent event(String action, Scope scope, String network) {
        return LifecycleEvent.of(action, Urls.in(scope.projectName(), "networks", network))
                .in(scope.projectName());
    }

    private boolean exists(Reader reader, String project, String name) {
        return networks.find(reader, scope(reader, project), name).isPresent();
    }

    /// Returns whether the project's instances can connect to this managed network: it is created,
    /// and not being deleted.
    public boolean canBeUsed(Reader reader, String project, String name) {
        return networks.find(reader, scope(reader, project), name)
                .filter(network -> network.stage() == DefinitionStage.CREATED)
                .isPresent();
    }

    /// Returns the member-specific network keys that a joining member must supply.
    public List<MemberConfigKey> memberConfig(Reader reader) {
        return scopes(reader).stream()
                .flatMap(scope -> networks.memberConfig(reader, scope).stream())
                .toList();
    }

    /// Creates or deletes a network on this host at the request of another member.
    public void perform(HostTask task) {
        networks.perform(scope(task.project()), task);
    }

    /// Returns the batch that stores a joining member's configuration for each network.
    ///
    /// @param config its member-specific keys, by network
    public Batch join(Reader reader, long newcomer, Map<String, Map<String, String>> config) {
        var batch = Batch.builder();
        scopes(reader).forEach(scope -> batch.add(networks.join(reader, scope, newcomer, config)));
        return batch.build();
    }

    private Scope scope(String project) {
        return database.read(reader -> scope(reader, project));
    }

    private static Scope scope(Reader reader, String project) {
        var owner = Projects.owner(reader, project, Feature.NETWORKS);
        return Scope.project(owner.id(), owner.name());
    }

    private static List<Scope> scopes(Reader reader) {
        return Projects.all(reader).stream()
                .map(project -> Scope.project(project.id(), project.name()))
                .toList();
    }

    private Map<String, List<String>> namesByProject(Reader reader) {
        return scopes(reader).stream()
                .collect(
                        Collectors.toMap(
                                Scope::projectName,
                                scope ->
                                        networks.all(reader, scope).stream()
                                                .map(Definition::name)
                                                .toList()));
    }

    private static NewDefinition definition(NewNetwork wanted) {
        return new NewDefinition(
                wanted.name(),
                wanted.type().isEmpty() ? NetworkKind.BRIDGE : wanted.type(),
                wanted.description(),
                wanted.config());
    }

    /// Reports which resources of one kind, such as instances or profiles, use a network.
    @FunctionalInterface
    public interface NetworkUse {
        /// Returns the URLs of the objects that use the network.
        ///
        /// @param owner the project that the network belongs to
        List<String> urls(Reader reader, StoredProject owner, String network);
    }
}
