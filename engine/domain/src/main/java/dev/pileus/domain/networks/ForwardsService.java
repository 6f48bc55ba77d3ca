package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.NetworkForward;
import dev.pileus.api.NetworkForward.ForwardUpdate;
import dev.pileus.base.IpLiterals;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionsService;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Manages network forwards. Each belongs to one member, and only that member changes it: a change
/// is applied to the host before the response is sent, and rolled back if that fails. Methods take
/// the request's project. Refusals are [ApiException]s. Safe for use by many threads.
public final class ForwardsService {
    private final Database database;
    private final ThisMember self;
    private final NetworkHost host;
    private final NetworkSetup setup;
    private final EventHub events;

    public ForwardsService(Database database, ThisMember self, NetworkHost host, EventHub events) {
        this.database = database;
        this.self = self;
        this.host = host;
        this.setup = host.setup();
        this.events = events;
    }

    /// Returns the forwards of all members.
    public List<NetworkForward> list(String project, String network) {
        return database.read(
                reader -> ForwardsRepository.of(reader, network(reader, project, network).name()));
    }

    /// Returns the forward for a listen address.
    ///
    /// @param member the member that has the forward; may be empty if only one member has a forward
    ///   for the address
    public NetworkForward get(String project, String network, String address, String member) {
        var found = matching(list(project, network), address, member);
        if (found.size() > 1) {
            throw new ApiException(
                    409,
                    "Network forward found on more than one cluster member. Please target a specific member");
        }
        return found.stream().findFirst().orElseThrow(ForwardsService::notFound);
    }

    /// Returns the name of the member that must handle a change of a forward: the local member if
    /// it has a forward for the listen address, otherwise the only member that does.
    public String location(String project, String network, String address) {
        return matching(list(project, network), address, self.name()).isEmpty()
                ? get(project, network, address, "").location()
                : self.name();
    }

    private static List<NetworkForward> matching(
            List<NetworkForward> all, String address, String member) {
        return all.stream()
                .filter(forward -> forward.listenAddress().equals(IpLiterals.normalized(address)))
                .filter(forward -> member.isEmpty() || forward.location().equals(member))
                .toList();
    }

    /// Creates a forward on this member.
    ///
    /// @return its URL
    public synchronized String create(String project, String name, NetworkForward requested) {
        var wanted = ForwardRules.normalized(requested);
        var address = wanted.listenAddress();
        database.change(reader -> {
            var network = created(reader, project, name);
            if (own(reader, network, address).isPresent()) {
                throw new ApiException(409, "A forward for that listen address already exists");
            }
            check(reader, network, wanted);
            ForwardChecks.requireFree(reader, network, self.id(), wanted);
            return ForwardsRepository.insert(network, self.id(), wanted);
        });
        apply(
                project,
                name,
                true,
                network -> ForwardsRepository.delete(network, self.id(), address));
        return publish("network-forward-created", project, name, address);
    }

    /// Changes a forward of this member.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public synchronized void update(
            String project, String name, String address, UnaryOperator<ForwardUpdate> edit) {
        NetworkForward before =
                database.decide(reader -> {
                    var network = created(reader, project, name);
                    var present =
                            own(reader, network, address).orElseThrow(ForwardsService::notFound);
                    var wanted =
                            ForwardRules.normalized(present.with(edit.apply(present.writable())));
                    check(reader, network, wanted);
                    return new Decision<>(
                            ForwardsRepository.update(network, self.id(), wanted), present);
                });
        apply(
                project,
                name,
                true,
                network -> ForwardsRepository.update(network, self.id(), before));
        publish("network-forward-updated", project, name, before.listenAddress());
    }

    /// Deletes a forward of this member.
    public synchronized void delete(String project, String name, String address) {
        NetworkForward before =
                database.decide(reader -> {
                    var network = network(reader, project, name);
                    var present =
                            own(reader, network, address).orElseThrow(ForwardsService::notFound);
                    return new Decision<>(
                            ForwardsRepository.delete(network, self.id(), present.listenAddress()),
                            present);
                });
        apply(
                project,
                name,
                false,
                network -> ForwardsRepository.insert(network, self.id(), before));
        publish("network-forward-deleted", project, name, before.listenAddress());
    }

    private static void check(Reader reader, Definition network, NetworkForward wanted) {
        ForwardChecks.requireMembersReachable(reader, ForwardRules.of(wanted, network.config()));
    }

    /// Applies the stored forwards to the host.
    ///
    /// @param needsNetwork whether it is a failure if this member has not set the network up
    /// @param undo returns the batch that takes the change back
    private void apply(
            String project, String name, boolean needsNetwork, Function<Definition, Batch> undo) {
        try {
            if (!host.applyForwards(project, name) && needsNetwork && setup.isImmediate()) {
                throw new ApiException(
                        400,
                        "Network \"%s\" cannot forward on this member: its bridge is down, or was not created by this server"
                                .formatted(name));
            }
        } catch (ApiException e) {
            database.change(reader -> undo.apply(network(reader, project, name)));
            throw e;
        }
    }

    private Optional<NetworkForward> own(Reader reader, Definition network, String address) {
        return matching(ForwardsRepository.of(reader, network.name()), address, self.name())
                .stream()
                .findFirst();
    }

    private Definition created(Reader reader, String project, String name) {
        var network = network(reader, project, name);
        if (network.stage() != DefinitionStage.CREATED) {
            throw new ApiException(400, "Specified network is not fully created");
        }
        return network;
    }

    /// Returns a network that the project may use and that can have forwards.
    private Definition network(Reader reader, String project, String name) {
        var owner = Projects.owner(reader, project, Feature.NETWORKS);
        var network =
                DefinitionsService.find(
                                reader,
                                NetworkKind.TABLES,
                                Scope.project(owner.id(), owner.name()),
                                name)
                        .filter(_ -> Projects.known(reader, project).allowsNetwork(name))
                        .orElseThrow(() -> new ApiException(404, "Network not found"));
        if (!setup.driver(network.type()).hasForwards()) {
            throw new ApiException(
                    400,
                    "Network driver \"%s\" does not support forwards".formatted(network.type()));
        }
        return network;
    }

    private String publish(String action, String project, String network, String address) {
        String owner =
                database.read(reader -> Projects.owner(reader, project, Feature.NETWORKS).name());
        var url = url(owner, network, address);
        events.publish(LifecycleEvent.of(action, url).in(owner));
        return url;
    }

    /// Returns the URL of a forward. The colons of an IPv6 address stay as they are.
    public static String url(String project, String network, String address) {
        return Urls.in(project, "networks", network, "forwards", address).replace("%3A", ":");
    }

    private static ApiException notFound() {
        return new ApiException(404, "Network forward not found");
    }
}
