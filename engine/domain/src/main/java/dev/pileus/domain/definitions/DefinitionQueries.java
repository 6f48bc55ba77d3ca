package dev.pileus.domain.definitions;

import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.Location;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionKind.DefinitionTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads either storage pools or networks from the database, with their config and per-member
/// state.
final class DefinitionQueries {
    private static final long EVERYWHERE = 0;

    private final DefinitionTables tables;

    DefinitionQueries(DefinitionTables tables) {
        this.tables = tables;
    }

    /// Returns the storage pools or networks of a project or of the whole server, sorted by name.
    List<Definition> all(Reader reader, Scope scope) {
        return load(reader, DefinitionTables.condition(scope), DefinitionTables.arguments(scope));
    }

    Optional<Definition> find(Reader reader, Scope scope, String name) {
        return load(
                        reader,
                        DefinitionTables.condition(scope) + " AND name = ?",
                        DefinitionTables.arguments(scope, name))
                .stream()
                .findFirst();
    }

    private List<Definition> load(Reader reader, String where, @Nullable Object... arguments) {
        var chosen =
                " WHERE "
                        + tables.reference()
                        + " IN (SELECT id FROM "
                        + tables.table()
                        + " WHERE "
                        + where
                        + ")";
        // Reads the main rows first, so that their revision detects any change during the later
        // selects.
        var definitions =
                reader.select(
                        "SELECT * FROM " + tables.table() + " WHERE " + where + " ORDER BY name",
                        arguments);
        var configs = configs(reader, chosen, arguments);
        var parts = new HashMap<Long, List<DefinitionPart>>();
        reader.select(
                        "SELECT p."
                                + tables.reference()
                                + " AS owner, p.state AS stage, n.id, n.name, n.address FROM "
                                + tables.nodes()
                                + " p JOIN nodes n ON n.id = p.node_id"
                                + chosen
                                + " ORDER BY n.id",
                        arguments)
                .forEach(row -> {
                    var location =
                            new Location(row.number("id"), row.text("name"), row.text("address"));
                    var owner = row.number("owner");
                    parts.computeIfAbsent(owner, id -> new ArrayList<>())
                            .add(
                                    new DefinitionPart(
                                            location,
                                            DefinitionStage.of(row.number("stage")),
                                            configs.getOrDefault(
                                                    new Owner(owner, location.id()), Map.of())));
                });
        return definitions.list(row -> definition(row, configs, parts));
    }

    private Definition definition(
            Row row,
            Map<Owner, Map<String, String>> configs,
            Map<Long, List<DefinitionPart>> parts) {
        var id = row.number("id");
        return new Definition(
                id,
                row.text("name"),
                row.text(tables.type()),
                row.text("description"),
                DefinitionStage.of(row.number("state")),
                configs.getOrDefault(new Owner(id, EVERYWHERE), Map.of()),
                parts.getOrDefault(id, List.of()),
                row.number("revision"));
    }

    private Map<Owner, Map<String, String>> configs(
            Reader reader, String chosen, @Nullable Object... arguments) {
        var configs = new HashMap<Owner, Map<String, String>>();
        reader.select(
                        "SELECT "
                                + tables.reference()
                                + " AS owner, node_id, key, value FROM "
                                + tables.configs()
                                + chosen,
                        arguments)
                .forEach(row ->
                        configs.computeIfAbsent(
                                        new Owner(
                                                row.number("owner"),
                                                row.optionalNumber("node_id").orElse(EVERYWHERE)),
                                        owner -> new TreeMap<>())
                                .put(row.text("key"), row.text("value")));
        return configs;
    }

    /// Identifies a set of keys by definition and member id; [#EVERYWHERE] marks the global keys.
    private record Owner(long definition, long member) {}
}
