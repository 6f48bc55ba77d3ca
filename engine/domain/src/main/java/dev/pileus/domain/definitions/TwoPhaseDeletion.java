package dev.pileus.domain.definitions;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.Scope;

/// Deletes a storage pool or network: from the hosts of its members first, from the database last.
/// While that goes on, and when it fails, it is [DefinitionStage#ERRORED]: it can be deleted again,
/// or created again.
final class TwoPhaseDeletion {
    private final Database database;
    private final DefinitionKind kind;
    private final HostWork hostWork;
    private final DefinitionQueries queries;
    private final DefinitionStatements statements;

    TwoPhaseDeletion(Database database, DefinitionKind kind, HostWork hostWork) {
        this.database = database;
        this.kind = kind;
        this.hostWork = hostWork;
        this.queries = new DefinitionQueries(kind.tables());
        this.statements = new DefinitionStatements(kind.tables());
    }

    void run(Scope scope, String name) {
        var definition = database.readLatest(reader -> unused(reader, scope, name));
        var made =
                definition.parts().stream()
                        .filter(part -> part.stage() != DefinitionStage.PENDING)
                        .toList();
        if (!made.isEmpty()) {
            // Fails before anything changes if a member is down.
            hostWork.requireAlive(made);
            database.change(reader -> {
                var present = unused(reader, scope, name);
                return statements.change(present, DefinitionStage.ERRORED, present.description());
            });
            try {
                hostWork.deleteEverywhere(scope, definition, made);
            } catch (ApiException e) {
                restoreCreatedState(scope, name);
                throw e;
            }
        }
        database.change(reader -> statements.delete(unused(reader, scope, name)));
    }

    /// Restores the state CREATED after a failed deletion if no member has deleted the pool or
    /// network.
    private void restoreCreatedState(Scope scope, String name) {
        database.change(reader -> {
            var present =
                    queries.find(reader, scope, name).orElseThrow(() -> kind.words().notFound());
            var whole =
                    present.parts().stream()
                            .allMatch(part -> part.stage() == DefinitionStage.CREATED);
            return whole
                    ? statements.change(present, DefinitionStage.CREATED, present.description())
                    : Batch.empty();
        });
    }

    private Definition unused(Reader reader, Scope scope, String name) {
        var definition =
                queries.find(reader, scope, name).orElseThrow(() -> kind.words().notFound());
        if (!kind.usedBy(reader, scope, definition).isEmpty()) {
            throw kind.words().inUse();
        }
        return definition;
    }
}
