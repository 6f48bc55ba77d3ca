package dev.pileus.model.definitions;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredValues;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The requested settings of a storage pool or network.
///
/// @param project a network's project; empty for a pool
/// @param type driver of a pool, type of a network
/// @param config the configuration common to all members
/// @param members the member-specific configuration, by member name
/// @param corrects whether to update the settings of members where it is defined but not created
/// @param wiped disks that creating it erases, including those that members have configured already
/// @param unread members where it is defined with settings that could not be read, so that `wiped`
///   may lack their disks
public record DefinitionRequest(
        Kind kind,
        String project,
        String name,
        String type,
        String description,
        Map<String, String> config,
        Map<String, Map<String, String>> members,
        boolean corrects,
        List<String> wiped,
        List<String> unread) {
    public DefinitionRequest {
        config = Map.copyOf(config);
        members = Map.copyOf(members);
        wiped = List.copyOf(wiped);
        unread = List.copyOf(unread);
    }

    /// Creates a request without unread members.
    public DefinitionRequest(
            Kind kind,
            String project,
            String name,
            String type,
            String description,
            Map<String, String> config,
            Map<String, Map<String, String>> members,
            boolean corrects,
            List<String> wiped) {
        this(kind, project, name, type, description, config, members, corrects, wiped, List.of());
    }

    /// Returns a request to finish a pending or errored pool or network.
    public static DefinitionRequest begun(Kind kind, String project, String name, String type) {
        return new DefinitionRequest(
                kind, project, name, type, "", Map.of(), Map.of(), true, List.of());
    }

    /// The kinds of object that are first defined on each member and then created cluster-wide.
    public enum Kind {
        POOL("pool", "storage"),
        NETWORK("network", "network");

        /// The word for this kind in message keys: `pool` or `network`.
        public final String word;

        /// The subcommand of `incus` or `lxc` for this kind: `storage` or `network`.
        public final String command;

        Kind(String word, String command) {
            this.word = word;
            this.command = command;
        }
    }

    /// The cluster-wide creation state of a pool or network.
    ///
    /// @param status the server's status; empty if the pool or network does not exist
    /// @param members the members where it is defined
    public record Presence(String status, List<String> members) {
        static final String CREATED = "Created";
        static final String PENDING = "Pending";
        static final String ERRORED = "Errored";
        public static final Presence NONE = new Presence("", List.of());

        public boolean isUnfinished() {
            return status.equals(PENDING) || status.equals(ERRORED);
        }

        /// Returns whether the cluster-wide creation failed on some members (status `Errored`); the
        /// common settings can then not be changed.
        public boolean isErrored() {
            return status.equals(ERRORED);
        }

        public boolean isCreated() {
            return status.equals(CREATED);
        }
    }

    /// The state of a pool or network on one member.
    ///
    /// @param isCreated whether it is created on that member
    /// @param config the member-specific and the common configuration
    public record Share(boolean isCreated, Map<String, String> config) {}

    /// Reads the state of the pool or network on a member; blocks.
    public Share shareOf(ServerApi server, String member) {
        if (kind == Kind.POOL) {
            var pool = server.storagePools().getAt(member, name);
            return new Share(pool.status().equals(Presence.CREATED), pool.config());
        }
        var network = server.networks().getAt(project, member, name);
        return new Share(network.status().equals(Presence.CREATED), network.config());
    }

    /// Reads the keys, status and locations; blocks.
    ///
    /// @param member empty for the cluster-wide ones
    Map<String, String> values(ServerApi server, String member) {
        if (kind == Kind.POOL) {
            var pool = server.storagePools().getAt(member, name);
            return StoredValues.withSet(
                    StoredValues.with(pool.config(), "status", pool.status()),
                    "locations",
                    pool.locations());
        }
        var network = server.networks().getAt(project, member, name);
        return StoredValues.withSet(
                StoredValues.with(network.config(), "status", network.status()),
                "locations",
                network.locations());
    }

    /// Returns whether it is a pool whose driver formats a disk that is given as its source.
    public boolean mayFormatDisks() {
        return kind == Kind.POOL && MemberValue.takesDisks(type);
    }

    public Entity entity() {
        return kind == Kind.POOL ? new Entity.StoragePool(name) : new Entity.Network(project, name);
    }

    public Presence in(ClusterImage image) {
        return presence(entity(), image.definitions());
    }

    public static Presence presence(Entity entity, ClusterDefinitions definitions) {
        return switch (entity) {
            case Entity.StoragePool(var name) ->
                    definitions
                            .pool(name)
                            .map(pool -> new Presence(pool.status(), pool.locations()))
                            .orElse(Presence.NONE);
            case Entity.Network(var project, var name) ->
                    definitions
                            .network(project, name)
                            .map(network -> new Presence(network.status(), network.locations()))
                            .orElse(Presence.NONE);
            default -> Presence.NONE;
        };
    }

    /// Defines the pool or network on one member with its member-specific configuration; the first
    /// step of creating it.
    void define(ServerApi server, String member) {
        var own = members.getOrDefault(member, Map.of());
        if (kind == Kind.POOL) {
            server.storagePools().define(member, new NewStoragePool(name, type, "", own));
        } else {
            server.networks().define(project, member, new NewNetwork(name, type, "", own));
        }
    }

    /// Updates the member-specific configuration on a member where it is already defined.
    void correct(ServerApi server, String member) {
        var changes = new ConfigUpdate("", members.getOrDefault(member, Map.of()));
        if (kind == Kind.POOL) {
            server.storagePools().changeAt(member, name, changes);
        } else {
            server.networks().changeAt(project, member, name, changes);
        }
    }

    /// Creates the pool or network cluster-wide; the final step, after it has been defined on each
    /// member.
    void create(ServerApi server, Map<String, String> common) {
        if (kind == Kind.POOL) {
            server.storagePools().create(new NewStoragePool(name, type, description, common));
        } else {
            server.networks().create(project, new NewNetwork(name, type, description, common));
        }
    }

    private Stream<String> settings(String member) {
        var settings =
                new TreeMap<>(member.isEmpty() ? config : members.getOrDefault(member, Map.of()));
        return settings.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue());
    }

    /// Returns the command that changes the member-specific settings of an unfinished pool or
    /// network, such as `incus storage set fast source=/dev/sdb --target node1`.
    String correction(StockCommands commands, String member) {
        var more = Stream.concat(settings(member), Stream.of("--target", member));
        return commands.of(kind.command + " set", name, project, more.toArray(String[]::new));
    }

    /// Returns the command for a step, such as `incus storage create fast zfs source=/dev/sdb
    /// --target node1`.
    ///
    /// @param member empty for the last step
    public String command(StockCommands commands, String member) {
        var more =
                Stream.of(
                                Stream.of(kind == Kind.POOL ? type : "--type=" + type),
                                settings(member),
                                member.isEmpty()
                                        ? Stream.<String>empty()
                                        : Stream.of("--target", member))
                        .flatMap(part -> part)
                        .toArray(String[]::new);
        return commands.of(kind.command + " create", name, project, more);
    }
}
