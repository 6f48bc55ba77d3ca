package dev.pileus.domain.definitions;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.peers.Peers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// Defines, creates, updates and deletes either storage pools or networks. Refusals are
/// [dev.pileus.api.ApiException]s. Safe for use by many threads.
public final class DefinitionsService {
    private static final String VOLATILE = "volatile.";

    private final Database database;
    private final DefinitionKind kind;
    private final ThisMember self;
    private final DefinitionQueries queries;
    private final DefinitionStatements statements;
    private final HostWork hostWork;

    public DefinitionsService(
            Database database, DefinitionKind kind, ThisMember self, Peers peers) {
        this.database = database;
        this.kind = kind;
        this.self = self;
        this.queries = new DefinitionQueries(kind.tables());
        this.statements = new DefinitionStatements(kind.tables());
        this.hostWork = new HostWork(database, kind, self, peers);
    }

    /// Returns the storage pools or networks of a project or of the whole server, sorted by name.
    public List<Definition> all(Reader reader, Scope scope) {
        return queries.all(reader, scope);
    }

    public Optional<Definition> find(Reader reader, Scope scope, String name) {
        return queries.find(reader, scope, name);
    }

    /// Finds a storage pool or network by name without a service instance, for the checks of other
    /// features.
    public static Optional<Definition> find(
            Reader reader, DefinitionKind.DefinitionTables tables, Scope scope, String name) {
        return new DefinitionQueries(tables).find(reader, scope, name);
    }

    /// Returns the storage pool or network with this name.
    ///
    /// @throws dev.pileus.api.ApiException 404 if there is none
    public Definition known(Reader reader, Scope scope, String name) {
        return find(reader, scope, name).orElseThrow(() -> kind.words().notFound());
    }

    /// Returns a pool's or network's state and keys on the named member.
    ///
    /// @throws dev.pileus.api.ApiException 404 if the member is unknown, or the pool or network is
    ///   not defined on it
    public DefinitionPart part(Reader reader, Definition definition, String member) {
        var known = MembersReader.known(reader, member);
        return definition.on(known.id()).orElseThrow(() -> kind.words().notFound());
    }

    /// Records a pool or network as pending on one member, with its member-specific keys: the first
    /// phase of a creation.
    public void define(Scope scope, String member, NewDefinition wanted) {
        kind.check(wanted);
        wanted.config().keySet().stream()
                .filter(key -> !kind.isMemberSpecific(key))
                .sorted()
                .findFirst()
                .ifPresent(key -> {
                    throw kind.words().notMemberSpecific(key);
                });
        if (!wanted.description().isEmpty()) {
            throw kind.words().descriptionOfPart();
        }
        database.change(reader -> definition(reader, scope, member, wanted));
    }

    private Batch definition(Reader reader, Scope scope, String member, NewDefinition wanted) {
        var home = MembersReader.known(reader, member);
        var batch = Batch.builder();
        var present = find(reader, scope, wanted.name());
        if (present.isEmpty()) {
            batch.add(kind.requireRoom(reader, scope))
                    .add(statements.insert(scope, wanted.name(), wanted.type(), ""));
        } else {
            if (!present.get().type().equals(wanted.type())) {
                throw kind.words().typeDiffers(wanted.type(), present.get().type());
            }
            if (present.get().stage() == DefinitionStage.CREATED) {
                throw kind.words().notPending();
            }
            if (present.get().on(member).isPresent()) {
                throw kind.words().alreadyDefined(wanted.name(), member);
            }
        }
        return batch.add(
                        statements.insertPart(
                                scope,
                                wanted.name(),
                                home.id(),
                                DefinitionStage.PENDING,
                                wanted.config()))
                .build();
    }

    /// Creates the pool or network on every member where that has not yet succeeded: the second
    /// phase of a creation. A server without other members needs no first phase.
    public void create(Scope scope, NewDefinition wanted) {
        kind.check(wanted);
        new TwoPhaseCreation(database, kind, hostWork).run(scope, wanted);
    }

    /// Records a pool or network that already exists on this standalone server's host.
    public void register(Scope scope, NewDefinition found) {
        var keys = DefinitionKeys.of(kind, found.config());
        var name = found.name();
        database.change(reader -> {
            if (find(reader, scope, name).isPresent()) {
                throw kind.words().alreadyCreated(name);
            }
            return Batch.of(
                            statements.insert(
                                    scope,
                                    name,
                                    found.type(),
                                    found.description(),
                                    DefinitionStage.CREATED))
                    .and(
                            statements.insertPart(
                                    scope,
                                    name,
                                    self.id(),
                                    DefinitionStage.CREATED,
                                    keys.ofMember()))
                    .and(statements.insertConfig(scope, name, keys.ofAll()));
        });
    }

    /// Updates the description and the global keys; on a standalone server, all keys.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void update(Scope scope, String name, UnaryOperator<ConfigUpdate> edit) {
        database.change(reader -> {
            var definition = known(reader, scope, name);
            if (definition.stage() != DefinitionStage.CREATED) {
                throw kind.words().notCreated();
            }
            return self.isClustered()
                    ? globalChange(reader, definition, edit)
                    : wholeChange(reader, definition, edit);
        });
    }

    private Batch globalChange(
            Reader reader, Definition definition, UnaryOperator<ConfigUpdate> edit) {
        var wanted = edit.apply(new ConfigUpdate(definition.description(), definition.config()));
        var config =
                kind.completeChange(reader, definition.config(), Options.present(wanted.config()));
        config.keySet().stream()
                .filter(kind::isMemberSpecific)
                .findFirst()
                .ifPresent(key -> {
                    throw kind.words().memberSpecific(key);
                });
        kind.check(wanted(definition, wanted.description(), config), definition.config());
        return Batch.builder()
                .add(statements.change(definition, definition.stage(), wanted.description()))
                .add(statements.replaceConfig(definition, config))
                .build();
    }

    private Batch wholeChange(
            Reader reader, Definition definition, UnaryOperator<ConfigUpdate> edit) {
        var part = definition.on(self.id()).orElseThrow(() -> kind.words().notFound());
        var wanted =
                edit.apply(new ConfigUpdate(definition.description(), definition.config(part)));
        var config =
                kind.completeChange(reader, definition.config(), Options.present(wanted.config()));
        var keys = DefinitionKeys.of(kind, config);
        kind.checkChange(part, keys.ofMember());
        kind.check(wanted(definition, wanted.description(), keys.all()), definition.config(part));
        return Batch.builder()
                .add(statements.change(definition, definition.stage(), wanted.description()))
                .add(statements.replaceConfig(definition, keys.ofAll()))
                .add(statements.replaceConfig(definition, part, keys.ofMember()))
                .build();
    }

    /// Updates the member-specific keys of one member. Global keys are accepted only if unchanged.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void updateOn(
            Scope scope, String name, String member, UnaryOperator<ConfigUpdate> edit) {
        database.change(reader -> {
            var definition = known(reader, scope, name);
            var part = part(reader, definition, member);
            var wanted =
                    edit.apply(new ConfigUpdate(definition.description(), definition.config(part)));
            var keys = DefinitionKeys.of(kind, Options.present(wanted.config()));
            keys.ofAll().entrySet().stream()
                    .filter(key -> !definition.config().entrySet().contains(key))
                    .findFirst()
                    .ifPresent(key -> {
                        throw kind.words().notMemberSpecificInChange(key.getKey());
                    });
            kind.checkChange(part, keys.ofMember());
            kind.check(
                    wanted(definition, definition.description(), keys.all()),
                    definition.config(part));
            return Batch.builder()
                    .add(
                            statements.change(
                                    definition, definition.stage(), definition.description()))
                    .add(statements.replaceConfig(definition, part, keys.ofMember()))
                    .build();
        });
    }

    public void rename(Scope scope, String name, String newName) {
        database.change(reader -> {
            var definition = known(reader, scope, name);
            kind.check(
                    new NewDefinition(newName, definition.type(), "", definition.config()),
                    definition.config());
            if (find(reader, scope, newName).isPresent()) {
                throw kind.words().alreadyCreated(newName);
            }
            if (!kind.usedBy(reader, scope, definition).isEmpty()) {
                throw kind.words().inUse();
            }
            return statements.rename(definition, newName);
        });
    }

    /// Removes the pool or network from every member's host, then from the database. Members on
    /// which it is only pending are not contacted.
    public void delete(Scope scope, String name) {
        new TwoPhaseDeletion(database, kind, hostWork).run(scope, name);
    }

    /// Creates or deletes a pool or network on this host, at another member's request.
    public void perform(Scope scope, HostTask task) {
        hostWork.perform(scope, task);
    }

    /// Returns the member-specific keys that a joining member must supply, with empty values
    /// (contract 8.1).
    public List<MemberConfigKey> memberConfig(Reader reader, Scope scope) {
        return all(reader, scope).stream()
                .flatMap(definition -> form(definition).stream())
                .toList();
    }

    private List<MemberConfigKey> form(Definition definition) {
        var keys = new TreeSet<String>();
        definition.parts().forEach(part -> keys.addAll(part.config().keySet()));
        return keys.stream()
                .filter(key -> !key.startsWith(VOLATILE))
                .map(key ->
                        new MemberConfigKey(
                                kind.entity(),
                                definition.name(),
                                key,
                                "",
                                "\"%s\" property for %s \"%s\""
                                        .formatted(
                                                key,
                                                kind.entity().replace('-', ' '),
                                                definition.name())))
                .toList();
    }

    /// Returns a batch that records the pools or networks which a joining member created on its
    /// host before requesting the join. Its row in `nodes` must exist or be inserted earlier in the
    /// same batch. Pending pools and networks are skipped.
    ///
    /// @param config the joining member's keys, by pool or network name
    public Batch join(
            Reader reader, Scope scope, long newcomer, Map<String, Map<String, String>> config) {
        var batch = Batch.builder();
        for (var definition : all(reader, scope)) {
            if (definition.stage() != DefinitionStage.PENDING) {
                var keys =
                        DefinitionKeys.of(
                                kind,
                                Options.present(config.getOrDefault(definition.name(), Map.of())));
                batch.add(
                        statements.insertPart(
                                scope,
                                definition.name(),
                                newcomer,
                                stageOfNewcomer(definition),
                                keys.ofMember()));
            }
        }
        return batch.build();
    }

    /// Returns the state of a pool or network on a joining member. The member does not create one
    /// that is [DefinitionStage#ERRORED], so it stays pending there until the creation is repeated.
    private static DefinitionStage stageOfNewcomer(Definition definition) {
        return definition.stage() == DefinitionStage.CREATED
                ? DefinitionStage.CREATED
                : DefinitionStage.PENDING;
    }

    private static NewDefinition wanted(
            Definition definition, String description, Map<String, String> config) {
        return new NewDefinition(definition.name(), definition.type(), description, config);
    }

    /// A configuration split into global and member-specific keys.
    record DefinitionKeys(Map<String, String> ofAll, Map<String, String> ofMember) {
        static DefinitionKeys of(DefinitionKind kind, Map<String, String> config) {
            return new DefinitionKeys(
                    Options.without(config, kind::isMemberSpecific),
                    Options.only(config, kind::isMemberSpecific));
        }

        Map<String, String> all() {
            var all = new TreeMap<>(ofAll);
            all.putAll(ofMember);
            return all;
        }
    }
}
