package dev.pileus.domain.definitions;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.definitions.Definition.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The behaviour in which storage pools and networks differ. Failed checks throw
/// [dev.pileus.api.ApiException].
public interface DefinitionKind {
    /// Returns the entity type as `member_config` names it: `storage-pool` or `network`.
    String entity();

    DefinitionTables tables();

    DefinitionMessages words();

    /// Returns whether the key has a separate value on each member.
    boolean isMemberSpecific(String key);

    /// Validates the name, keys and values. Both global and member-specific keys are accepted.
    void check(NewDefinition wanted);

    /// Validates an edited or renamed pool or network, whose stored keys may be exempt.
    default void check(NewDefinition wanted, Map<String, String> stored) {
        check(wanted);
    }

    /// Rejects a change of member-specific keys that the pool's or network's state on that member
    /// no longer allows.
    void checkChange(DefinitionPart part, Map<String, String> wanted);

    /// Rejects a new pool or network that would exceed a limit of its scope, such as its project.
    ///
    /// @return a batch to write together with the insertion
    default Batch requireRoom(Reader reader, Scope scope) {
        return Batch.empty();
    }

    /// Returns the requested keys plus the defaults that the server chooses, such as addresses.
    Map<String, String> complete(Reader reader, NewDefinition wanted);

    /// Returns the config to store for an update of a pool or network, completed with the values
    /// that the server chooses, such as the subnet for `ipv4.address=auto`.
    default Map<String, String> completeChange(
            Reader reader, Map<String, String> present, Map<String, String> wanted) {
        return wanted;
    }

    /// Returns the API URLs of the objects that use the pool or network, for its `used_by` list.
    List<String> usedBy(Reader reader, Scope scope, Definition definition);

    /// Creates the pool or network on this host. Idempotent.
    ///
    /// @param config the global keys merged with this member's
    /// @return the member-specific keys to store
    Map<String, String> create(Definition definition, Map<String, String> config);

    /// Removes the pool or network from this host. Idempotent.
    void delete(Definition definition, Map<String, String> config);

    /// The names of the database tables and columns of either storage pools or networks.
    ///
    /// @param table such as `storage_pools`; the suffixes `_nodes` (the state on each member) and
    ///   `_config` give its child tables
    /// @param reference the foreign key column of the child tables
    /// @param type the column that holds the driver or type
    public record DefinitionTables(String table, String reference, String type) {
        String nodes() {
            return table + "_nodes";
        }

        String configs() {
            return table + "_config";
        }

        static String condition(Scope scope) {
            return scope.project().isEmpty() ? "TRUE" : "project_id = ?";
        }

        /// Returns the arguments of an SQL statement that contains [#condition]: the project id if
        /// the scope is a project, then `after`.
        static Object[] arguments(Scope scope, Object... after) {
            var all = new ArrayList<Object>();
            scope.project().ifPresent(all::add);
            all.addAll(List.of(after));
            return all.toArray();
        }
    }

    /// Groups the member-specific values that a joining member supplies (`member_config`).
    final class MemberValues {
        private MemberValues() {}

        /// Returns the `member_config` keys and values of either storage pools or networks, by pool
        /// or network name.
        ///
        /// @param entity `storage-pool` or `network`
        public static Map<String, Map<String, String>> of(
                String entity, List<MemberConfigKey> values) {
            var all = new TreeMap<String, Map<String, String>>();
            values.stream()
                    .filter(value -> value.entity().equals(entity))
                    .forEach(value ->
                            all.computeIfAbsent(value.name(), name -> new TreeMap<>())
                                    .put(value.key(), value.value()));
            return all;
        }
    }
}
