package dev.pileus.domain.definitions;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.members.RemoteMember;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.peers.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// The database record of a storage pool or a network.
///
/// @param type driver of a pool, type of a network
/// @param config the global keys, which are the same on all members
/// @param parts its state and member-specific keys on each member where it is defined, ordered by
///   member id
/// @param revision grows with every change
public record Definition(
        long id,
        String name,
        String type,
        String description,
        DefinitionStage stage,
        Map<String, String> config,
        List<DefinitionPart> parts,
        long revision) {
    public Definition {
        config = Map.copyOf(config);
        parts = List.copyOf(parts);
    }

    /// Returns the pool's or network's state and keys on the member with this id; empty if it is
    /// not defined there.
    public Optional<DefinitionPart> on(long member) {
        return parts.stream().filter(part -> part.location().id() == member).findFirst();
    }

    /// Returns the pool's or network's state and keys on the member with this name; empty if it is
    /// not defined there.
    public Optional<DefinitionPart> on(String member) {
        return parts.stream().filter(part -> part.location().name().equals(member)).findFirst();
    }

    public List<String> locations() {
        return parts.stream().map(part -> part.location().name()).toList();
    }

    /// Returns the global config keys merged with one member's member-specific keys.
    public Map<String, String> config(DefinitionPart part) {
        var all = new TreeMap<>(config);
        all.putAll(part.config());
        return all;
    }

    /// The namespace in which the name of a storage pool or network is unique: a project, or the
    /// whole server.
    ///
    /// @param project the project's id; empty for server-wide definitions
    /// @param projectName the project's name; empty for server-wide definitions
    public record Scope(OptionalLong project, String projectName) {
        public static final Scope SERVER = new Scope(OptionalLong.empty(), "");

        public static Scope project(long id, String name) {
            return new Scope(OptionalLong.of(id), name);
        }
    }

    /// The state and configuration of a storage pool or network on one member.
    ///
    /// @param config the member-specific keys
    public record DefinitionPart(
            Location location, DefinitionStage stage, Map<String, String> config) {
        public DefinitionPart {
            config = Map.copyOf(config);
        }
    }

    /// The creation state of a storage pool or network, in the whole cluster or on one member.
    public enum DefinitionStage {
        /// The pool or network is recorded in the database, but not created on the host.
        PENDING(0, "Pending"),
        CREATED(1, "Created"),
        /// The creation or deletion of the pool or network began and did not succeed on every
        /// member; both can be repeated.
        ERRORED(2, "Errored");

        private final int number;
        private final String status;

        DefinitionStage(int number, String status) {
            this.number = number;
            this.status = status;
        }

        /// Returns the value of `status` in the API.
        public String status() {
            return status;
        }

        /// Returns the code stored in the database.
        int number() {
            return number;
        }

        static DefinitionStage of(long number) {
            return Arrays.stream(values())
                    .filter(stage -> stage.number == number)
                    .findFirst()
                    .orElseThrow(
                            () -> new DatabaseException("no definition is in state " + number));
        }
    }

    /// A request to define or create a storage pool or a network.
    ///
    /// @param type driver of a pool, type of a network
    public record NewDefinition(
            String name, String type, String description, Map<String, String> config) {
        public NewDefinition {
            config = Map.copyOf(Options.present(config));
        }
    }

    /// A cluster member on which a storage pool or network is defined.
    ///
    /// @param id its row in `nodes`
    /// @param address `host:port` where other members reach it
    public record Location(long id, String name, String address) implements RemoteMember {}

    /// The message that asks a member to create or delete a storage pool or network on its host.
    ///
    /// @param entity `storage-pool` or `network`
    /// @param project of a network; empty for what belongs to no project
    @JsonTypeName("Definition.HostTask")
    public record HostTask(Action action, String entity, String project, String name)
            implements Message.Command {
        /// Whether to create or delete the pool or network on the member's host. Both actions are
        /// idempotent.
        public enum Action {
            CREATE,
            DELETE
        }
    }
}
