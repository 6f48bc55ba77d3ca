package dev.pileus.domain.definitions;

import dev.pileus.database.DatabaseException;
import dev.pileus.domain.members.RemoteMember;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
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
/// @param parts one for each member on which it is defined, ordered by member id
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

    /// Returns the part on the member with this id; empty if it is not defined there.
    public Optional<DefinitionPart> on(long member) {
        return parts.stream().filter(part -> part.location().id() == member).findFirst();
    }

    /// Returns the part on the member with this name; empty if it is not defined there.
    public Optional<DefinitionPart> on(String member) {
        return parts.stream().filter(part -> part.location().name().equals(member)).findFirst();
    }

    public List<String> locations() {
        return parts.stream().map(part -> part.location().name()).toList();
    }

    /// Returns the global keys merged with the member-specific keys of a part.
    public Map<String, String> config(DefinitionPart part) {
        var all = new TreeMap<>(config);
        all.putAll(part.config());
        return all;
    }

    /// The namespace in which the name of a definition is unique: a project, or the whole server.
    ///
    /// @param project the project's id; empty for server-wide definitions
    /// @param projectName the project's name; empty for server-wide definitions
    public record Scope(OptionalLong project, String projectName) {
        public static final Scope SERVER = new Scope(OptionalLong.empty(), "");

        public static Scope project(long id, String name) {
            return new Scope(OptionalLong.of(id), name);
        }
    }

    /// The state and configuration of a definition on one member.
    ///
    /// @param config the member-specific keys
    public record DefinitionPart(
            Location location, DefinitionStage stage, Map<String, String> config) {
        public DefinitionPart {
            config = Map.copyOf(config);
        }
    }

    /// The creation state of a definition, or of its part on one member.
    public enum DefinitionStage {
        /// Recorded in the database, but not created on the host.
        PENDING(0, "Pending"),
        CREATED(1, "Created"),
        /// Its creation or deletion began and did not succeed everywhere; both can be repeated.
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

    /// The member that a part belongs to.
    ///
    /// @param id its row in `nodes`
    /// @param address `host:port` where other members reach it
    public record Location(long id, String name, String address) implements RemoteMember {}

    /// Asks a member to create or delete its part of a definition on its host.
    ///
    /// @param entity `storage-pool` or `network`
    /// @param project of a network; empty for what belongs to no project
    public record HostTask(Action action, String entity, String project, String name)
            implements Message<Done> {
        @Override
        public Class<Done> answer() {
            return Done.class;
        }

        /// The work to do. Both actions are idempotent.
        public enum Action {
            CREATE,
            DELETE
        }
    }
}
