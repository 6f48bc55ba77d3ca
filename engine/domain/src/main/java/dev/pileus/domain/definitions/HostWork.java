package dev.pileus.domain.definitions;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.definitions.Definition.Location;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.peers.Peers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates and deletes storage pools or networks on the members' hosts, and records the outcome.
final class HostWork {
    private final Database database;
    private final DefinitionKind kind;
    private final ThisMember self;
    private final Peers peers;
    private final DefinitionQueries queries;
    private final DefinitionStatements statements;

    HostWork(Database database, DefinitionKind kind, ThisMember self, Peers peers) {
        this.database = database;
        this.kind = kind;
        this.self = self;
        this.peers = peers;
        this.queries = new DefinitionQueries(kind.tables());
        this.statements = new DefinitionStatements(kind.tables());
    }

    /// Fails with 500 unless all the given members of a pool or network respond.
    void requireAlive(List<DefinitionPart> parts) {
        var others =
                parts.stream()
                        .map(DefinitionPart::location)
                        .filter(member -> !isSelf(member))
                        .toList();
        var down = Parallel.map(others, peers::answers).indexOf(false);
        if (down >= 0) {
            throw new ApiException(500, "peer node " + others.get(down).address() + " is down");
        }
    }

    /// A member's failure to create a pool or network on its host.
    record Refusal(String member, ApiException cause) {}

    /// Creates a pool or network on this member, then on the other members in parallel. After a
    /// failure it may exist on some of them.
    ///
    /// @return the first failure
    Optional<Refusal> createEverywhere(
            Scope scope, Definition definition, List<DefinitionPart> parts) {
        var task = task(HostTask.Action.CREATE, scope, definition);
        var others = parts.stream().filter(part -> !isSelf(part.location())).toList();
        return parts.stream()
                .filter(part -> isSelf(part.location()))
                .findFirst()
                .flatMap(part -> refusal(part, () -> perform(scope, task)))
                .or(() ->
                        Parallel.map(
                                        others,
                                        part ->
                                                refusal(
                                                        part,
                                                        () -> peers.ask(part.location(), task)))
                                .stream()
                                .flatMap(Optional::stream)
                                .findFirst());
    }

    private static Optional<Refusal> refusal(DefinitionPart part, Runnable creation) {
        try {
            creation.run();
            return Optional.empty();
        } catch (ApiException e) {
            return Optional.of(new Refusal(part.location().name(), e));
        }
    }

    private HostTask task(HostTask.Action action, Scope scope, Definition definition) {
        return new HostTask(action, kind.entity(), scope.projectName(), definition.name());
    }

    /// Deletes a pool or network from one member's host at a time, stopping at the first failure.
    void deleteEverywhere(Scope scope, Definition definition, List<DefinitionPart> parts) {
        var task = task(HostTask.Action.DELETE, scope, definition);
        for (var part : parts) {
            if (isSelf(part.location())) {
                perform(scope, task);
            } else {
                peers.ask(part.location(), task);
            }
        }
    }

    void perform(Scope scope, HostTask task) {
        var definition =
                database.readLatest(reader -> queries.find(reader, scope, task.name()))
                        .orElseThrow(() -> kind.words().notFound());
        var part = definition.on(self.id()).orElseThrow(() -> kind.words().notFound());
        switch (task.action()) {
            case CREATE -> {
                if (part.stage() != DefinitionStage.CREATED) {
                    var config = kind.create(definition, definition.config(part));
                    updatePart(scope, task.name(), batch(DefinitionStage.CREATED, config));
                }
            }
            case DELETE -> {
                if (part.stage() != DefinitionStage.PENDING) {
                    kind.delete(definition, definition.config(part));
                    updatePart(scope, task.name(), batch(DefinitionStage.PENDING, part.config()));
                }
            }
        }
    }

    private Note batch(DefinitionStage stage, Map<String, String> config) {
        return (definition, part) ->
                Batch.builder()
                        .add(statements.stage(definition, part, stage))
                        .add(statements.replaceConfig(definition, part, config))
                        .build();
    }

    private void updatePart(Scope scope, String name, Note note) {
        database.change(reader -> {
            var definition =
                    queries.find(reader, scope, name).orElseThrow(() -> kind.words().notFound());
            var part = definition.on(self.id()).orElseThrow(() -> kind.words().notFound());
            return note.write(definition, part);
        });
    }

    private boolean isSelf(Location member) {
        return member.id() == self.id();
    }

    /// Builds the batch that updates a pool's or network's record for this member from its latest
    /// state.
    private interface Note {
        Batch write(Definition definition, DefinitionPart part);
    }
}
