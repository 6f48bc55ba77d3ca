package dev.pileus.domain.definitions;

import dev.pileus.database.Batch;
import dev.pileus.database.Statement;
import dev.pileus.domain.Revision;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionKind.DefinitionTables;
import dev.pileus.domain.tables.RowSelector;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds the SQL statements that write either storage pools or networks.
final class DefinitionStatements {
    private final DefinitionTables tables;

    DefinitionStatements(DefinitionTables tables) {
        this.tables = tables;
    }

    Statement insert(Scope scope, String name, String kind, String description) {
        return insert(scope, name, kind, description, DefinitionStage.PENDING);
    }

    Statement insert(
            Scope scope, String name, String kind, String description, DefinitionStage stage) {
        var columns = "(name, " + tables.type() + ", description, state";
        var state = stage.number();
        if (scope.project().isEmpty()) {
            return Statement.of(
                    "INSERT INTO " + tables.table() + columns + ") VALUES (?, ?, ?, ?)",
                    name,
                    kind,
                    description,
                    state);
        }
        return Statement.of(
                "INSERT INTO " + tables.table() + columns + ", project_id) VALUES (?, ?, ?, ?, ?)",
                name,
                kind,
                description,
                state,
                scope.project().getAsLong());
    }

    /// Inserts a pool's or network's state and member-specific keys for one member.
    Batch insertPart(
            Scope scope,
            String name,
            long member,
            DefinitionStage stage,
            Map<String, String> config) {
        var row = row(scope, name);
        var columns = tables.reference() + ", node_id, state";
        return row.insertChild(tables.nodes(), columns, member, stage.number())
                .and(insertKeys(row, member, config));
    }

    /// Inserts the global keys of a pool or network that is inserted in the same batch.
    Batch insertConfig(Scope scope, String name, Map<String, String> config) {
        return insertKeys(row(scope, name), null, config);
    }

    /// Updates state and description; conflicts if the definition has changed since it was read.
    Batch change(Definition definition, DefinitionStage stage, String description) {
        return revision(definition)
                .update("state = ?, description = ?", stage.number(), description);
    }

    Batch rename(Definition definition, String name) {
        return revision(definition).update("name = ?", name);
    }

    Batch delete(Definition definition) {
        return revision(definition).delete();
    }

    /// Replaces the global keys.
    Batch replaceConfig(Definition definition, Map<String, String> config) {
        return replace(definition, null, config);
    }

    /// Replaces the keys of one member.
    Batch replaceConfig(Definition definition, DefinitionPart part, Map<String, String> config) {
        return replace(definition, part.location().id(), config);
    }

    /// Sets a pool's or network's state on one member; conflicts if that state has changed since it
    /// was read.
    Statement stage(Definition definition, DefinitionPart part, DefinitionStage next) {
        return Statement.of(
                        "UPDATE "
                                + tables.nodes()
                                + " SET state = ? WHERE "
                                + tables.reference()
                                + " = ? AND node_id = ? AND state = ?",
                        next.number(),
                        definition.id(),
                        part.location().id(),
                        part.stage().number())
                .expecting(1);
    }

    private Batch replace(
            Definition definition, @Nullable Long member, Map<String, String> config) {

        var removal =
                "DELETE FROM %s WHERE %s = ? AND node_id IS ?"
                        .formatted(tables.configs(), tables.reference());
        return Batch.run(removal, definition.id(), member)
                .and(insertKeys(RowSelector.id(definition.id()), member, config));
    }

    /// Inserts the keys of one member, or the global keys if `member` is null.
    private Batch insertKeys(RowSelector row, @Nullable Long member, Map<String, String> config) {
        var batch = Batch.builder();
        var columns = tables.reference() + ", node_id, key, value";
        new TreeMap<>(config)
                .forEach((key, value) ->
                        batch.add(row.insertChild(tables.configs(), columns, member, key, value)));
        return batch.build();
    }

    private RowSelector row(Scope scope, String name) {
        return RowSelector.of(
                "SELECT id FROM %s WHERE %s AND name = ?"
                        .formatted(tables.table(), DefinitionTables.condition(scope)),
                DefinitionTables.arguments(scope, name));
    }

    private Revision revision(Definition definition) {
        return new Revision(tables.table(), definition.id(), definition.revision());
    }
}
