package dev.pileus.domain.instances;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceState;
import dev.pileus.database.Database;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists the instances of all members with their states. Instances of an unreachable member have
/// the status `Error` (contract 15.1). Thread-safe.
public final class InstanceLists {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceLists.class);

    private final Database database;
    private final ThisMember here;
    private final Containers containers;
    private final Peers peers;

    public InstanceLists(Database database, ThisMember here, Containers containers, Peers peers) {
        this.database = database;
        this.here = here;
        this.containers = containers;
        this.peers = peers;
    }

    /// Returns the instances, sorted by project and name.
    ///
    /// @param project empty for all projects
    public Stream<Instance> list(String project, RecursionDepth depth) {
        var instances =
                database.read(reader ->
                        project.isEmpty() ? Instances.all(reader) : Instances.in(reader, project));
        var snapshots =
                depth == RecursionDepth.EVERYTHING
                        ? database.read(reader -> SnapshotsRepository.byInstance(reader, project))
                        : Map.<Long, List<InstanceSnapshot>>of();
        var states = states(instances, depth == RecursionDepth.EVERYTHING);
        return instances.stream()
                .map(instance ->
                        shown(
                                instance,
                                depth,
                                states.getOrDefault(instance.location(), Optional.empty()),
                                snapshots.get(instance.id())));
    }

    /// Returns the instances' URLs, sorted by project and name, without querying their states.
    ///
    /// @param project empty for all projects
    public List<String> urls(String project) {
        return database.read(reader -> InstancesRepository.urls(reader, project));
    }

    /// Returns the API representation of an instance on this member.
    public Instance show(StoredInstance instance, RecursionDepth depth) {
        var states = Optional.of(own(List.of(instance), depth == RecursionDepth.EVERYTHING));
        var snapshots =
                depth == RecursionDepth.EVERYTHING
                        ? database.read(reader -> SnapshotsRepository.all(reader, instance))
                        : List.<StoredInstanceSnapshot>of();
        return shown(
                instance,
                depth,
                states,
                snapshots.isEmpty()
                        ? null
                        : snapshots.stream().map(StoredInstanceSnapshot::shown).toList());
    }

    /// Returns the API representation of an instance from the database alone, with status `Error`,
    /// for when its member is unreachable.
    public Instance showStored(StoredInstance instance) {
        return instance.shown(PowerState.UNKNOWN, null, null);
    }

    /// Returns the state and resource usage of an instance on this member.
    public InstanceState state(StoredInstance instance) {
        return containers.state(instance.handle());
    }

    /// Returns the states of this member's running and frozen instances, by
    /// [StoredInstance#handle].
    private Map<String, InstanceState> here(boolean detailed) {
        return own(database.read(reader -> Instances.on(reader, here.id())), detailed);
    }

    private static Instance shown(
            StoredInstance instance,
            RecursionDepth depth,
            Optional<Map<String, InstanceState>> states,
            @Nullable List<InstanceSnapshot> snapshots) {
        if (states.isEmpty()) {
            return instance.shown(PowerState.UNKNOWN, null, snapshots);
        }
        var state = states.get().getOrDefault(instance.handle(), stopped());
        var power = power(state);
        return instance.shown(power, depth == RecursionDepth.EVERYTHING ? state : null, snapshots);
    }

    private static PowerState power(InstanceState state) {
        return Stream.of(PowerState.values())
                .filter(power -> power.code() == state.statusCode())
                .findFirst()
                .orElse(PowerState.UNKNOWN);
    }

    private static InstanceState stopped() {
        return InstanceState.idle(PowerState.STOPPED.status(), PowerState.STOPPED.code());
    }

    /// Collects the instances' states in parallel, by member name; empty for an unreachable member.
    private Map<String, Optional<Map<String, InstanceState>>> states(
            List<StoredInstance> instances, boolean detailed) {
        var byMember = instances.stream().collect(Collectors.groupingBy(StoredInstance::location));
        var online =
                peers.online().stream()
                        .collect(Collectors.toMap(Member::name, Function.identity()));
        return Parallel.map(
                        byMember.entrySet(),
                        member ->
                                Map.entry(
                                        member.getKey(),
                                        member.getKey().equals(here.name())
                                                ? Optional.of(own(member.getValue(), detailed))
                                                : Optional.ofNullable(online.get(member.getKey()))
                                                        .flatMap(one -> ask(one, detailed))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Optional<Map<String, InstanceState>> ask(Member member, boolean detailed) {
        try {
            return Optional.of(peers.ask(member, new Ask(detailed)).states());
        } catch (ApiException e) {
            LOG.debug("{} does not tell of its instances: {}", member.name(), e.text());
            return Optional.empty();
        }
    }

    /// Registers the handler for state requests from other members.
    public void answer(MessageHandlers handlers) {
        handlers.on(Ask.class, (ask, stream) -> new Told(here(ask.detailed())));
    }

    /// Asks a member for the states of its instances.
    ///
    /// @param detailed whether to include resource usage
    @JsonTypeName("InstanceLists.Ask")
    record Ask(boolean detailed) implements Message<Told> {
        @Override
        public Class<Told> answer() {
            return Told.class;
        }

        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    /// The states of a member's running and frozen instances, by [StoredInstance#handle].
    record Told(Map<String, InstanceState> states) {
        Told {
            states = Map.copyOf(states);
        }
    }

    private Map<String, InstanceState> own(List<StoredInstance> instances, boolean detailed) {
        var up = containers.powers();
        return Parallel.map(
                        instances.stream()
                                .map(StoredInstance::handle)
                                .filter(up::containsKey)
                                .toList(),
                        handle -> Map.entry(handle, state(handle, up, detailed)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private InstanceState state(String handle, Map<String, PowerState> up, boolean detailed) {
        var power = up.getOrDefault(handle, PowerState.STOPPED);
        return detailed
                ? containers.state(handle)
                : InstanceState.idle(power.status(), power.code());
    }

    /// The level of detail of an instance listing.
    public enum RecursionDepth {
        /// Lists each instance's stored data and status.
        OBJECTS,
        /// Lists each instance's stored data, status, resource usage and snapshots.
        EVERYTHING
    }
}
