package dev.pileus.domain.definitions;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionsService.DefinitionKeys;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import java.util.List;

/// Runs the second phase of creating a storage pool or network: the creation on every member's
/// host. The pool or network is [DefinitionStage#ERRORED] until all members have succeeded, so that
/// its state is accurate after a crash. A failure undoes nothing, and the phase can be repeated.
///
/// A single server may skip the first phase (`--target`). The pool or network then stays pending
/// during the creation, and its record is deleted on failure.
final class TwoPhaseCreation {
    private final Database database;
    private final DefinitionKind kind;
    private final HostWork hostWork;
    private final DefinitionQueries queries;
    private final DefinitionStatements statements;

    TwoPhaseCreation(Database database, DefinitionKind kind, HostWork hostWork) {
        this.database = database;
        this.kind = kind;
        this.hostWork = hostWork;
        this.queries = new DefinitionQueries(kind.tables());
        this.statements = new DefinitionStatements(kind.tables());
    }

    void run(Scope scope, NewDefinition wanted) {
        var atOnce = database.decide(reader -> begin(reader, scope, wanted));
        try {
            var definition = known(scope, wanted.name());
            var missing =
                    definition.parts().stream()
                            .filter(part -> part.stage() != DefinitionStage.CREATED)
                            .toList();
            hostWork.requireAlive(missing);
            var refusal = hostWork.createEverywhere(scope, definition, missing);
            if (refusal.isPresent()) {
                var cause = refusal.get().cause();
                throw atOnce ? cause : kind.words().failedOn(refusal.get().member(), cause);
            }
        } catch (RuntimeException e) {
            if (atOnce) {
                forget(scope, wanted.name());
            }
            throw e;
        }
        database.change(reader -> {
            var definition = known(reader, scope, wanted.name());
            return statements.change(definition, DefinitionStage.CREATED, definition.description());
        });
    }

    /// Returns the database change that begins the creation. Its result is true if the pool or
    /// network was not defined on the members beforehand.
    private Decision<Boolean> begin(Reader reader, Scope scope, NewDefinition wanted) {
        var members = MembersReader.accepted(reader);
        var present = queries.find(reader, scope, wanted.name());
        return present.isEmpty()
                ? new Decision<>(beginAtOnce(reader, scope, wanted, members), true)
                : new Decision<>(beginDefined(reader, present.get(), wanted, members), false);
    }

    private Batch beginAtOnce(
            Reader reader, Scope scope, NewDefinition wanted, List<Member> members) {
        if (members.size() != 1) {
            throw kind.words().notPendingAnywhere();
        }
        var keys = DefinitionKeys.of(kind, kind.complete(reader, wanted));
        return Batch.builder()
                .add(kind.requireRoom(reader, scope))
                .add(statements.insert(scope, wanted.name(), wanted.type(), wanted.description()))
                .add(
                        statements.insertPart(
                                scope,
                                wanted.name(),
                                members.getFirst().id(),
                                DefinitionStage.PENDING,
                                keys.ofMember()))
                .add(statements.insertConfig(scope, wanted.name(), keys.ofAll()))
                .build();
    }

    private Batch beginDefined(
            Reader reader, Definition definition, NewDefinition wanted, List<Member> members) {
        if (definition.stage() == DefinitionStage.CREATED) {
            throw kind.words().alreadyCreated(wanted.name());
        }
        if (!definition.type().equals(wanted.type())) {
            throw kind.words().typeDiffers(wanted.type(), definition.type());
        }
        wanted.config().keySet().stream()
                .filter(kind::isMemberSpecific)
                .sorted()
                .findFirst()
                .ifPresent(key -> {
                    throw kind.words().memberSpecific(key);
                });
        var undefined =
                members.stream()
                        .filter(member -> definition.on(member.id()).isEmpty())
                        .map(Member::name)
                        .toList();
        if (!undefined.isEmpty()) {
            throw kind.words().notDefinedOn(undefined);
        }
        if (definition.stage() == DefinitionStage.ERRORED) {
            var repeated = kind.completeChange(reader, definition.config(), wanted.config());
            if (!definition.config().entrySet().containsAll(repeated.entrySet())) {
                throw kind.words().partiallyCreated();
            }
            return statements.change(definition, DefinitionStage.ERRORED, definition.description());
        }
        return Batch.builder()
                .add(statements.change(definition, DefinitionStage.ERRORED, wanted.description()))
                .add(statements.replaceConfig(definition, kind.complete(reader, wanted)))
                .build();
    }

    private void forget(Scope scope, String name) {
        database.change(reader ->
                queries.find(reader, scope, name)
                        .filter(definition -> definition.stage() == DefinitionStage.PENDING)
                        .map(definition -> statements.delete(definition))
                        .orElseGet(Batch::empty));
    }

    private Definition known(Scope scope, String name) {
        return database.readLatest(reader -> known(reader, scope, name));
    }

    private Definition known(Reader reader, Scope scope, String name) {
        return queries.find(reader, scope, name).orElseThrow(() -> kind.words().notFound());
    }
}
