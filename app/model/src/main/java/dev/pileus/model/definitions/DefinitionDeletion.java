package dev.pileus.model.definitions;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.resource.internal.ResourceKind;
import dev.pileus.model.resource.internal.ResourceKinds;
import dev.pileus.model.store.ClusterDefinitions;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Deletes storage pools, networks, images, profiles or projects. Servers refuse to delete those in
/// use.
///
/// @param users for each entity, the number of objects that use it
public record DefinitionDeletion(Map<Entity, Integer> users, StockCommands commands)
        implements StepPlan {

    public DefinitionDeletion {
        users = Map.copyOf(users);
    }

    /// Returns a plan that omits entities already deleted, unless all are, so that a retry repeats
    /// only the failures.
    public static DefinitionDeletion of(
            List<Entity> entities, ClusterDefinitions now, StockCommands commands) {
        var users = new LinkedHashMap<Entity, Integer>();
        var left = entities.stream().filter(entity -> exists(entity, now)).toList();
        (left.isEmpty() ? entities : left)
                .forEach(entity ->
                        users.put(
                                entity,
                                ResourceKinds.of(entity)
                                        .map(kind -> users(kind, entity, now))
                                        .orElse(0)));
        return new DefinitionDeletion(users, commands);
    }

    /// Returns true for an unknown kind, which stays in the plan as its obstacle.
    private static boolean exists(Entity entity, ClusterDefinitions now) {
        return ResourceKinds.of(entity)
                .map(kind -> kind.find(entity, now).isPresent())
                .orElse(true);
    }

    private static <T> int users(
            ResourceKind<?, T, ?> kind, Entity entity, ClusterDefinitions now) {
        return kind.find(entity, now).map(kind::usedBy).map(List::size).orElse(0);
    }

    /// Returns whether the entity is the default project or a default profile, which cannot be
    /// deleted.
    public static boolean isKept(Entity entity) {
        return ResourceKinds.of(entity).filter(kind -> kind.isPermanent(entity)).isPresent();
    }

    private List<Entity> entities() {
        return users.keySet().stream()
                .sorted((one, other) -> one.name().compareTo(other.name()))
                .toList();
    }

    @Override
    public String key() {
        return "definitions.delete.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(entities().getFirst().name(), users.size());
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public String effectHead() {
        return "definitions.project";
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        var unknown =
                entities().stream()
                        .filter(entity -> ResourceKinds.of(entity).isEmpty())
                        .map(entity ->
                                new Remark(
                                        Tone.DANGER,
                                        Phrase.of("definitions.delete.unknown", entity.name())))
                        .toList();
        if (!unknown.isEmpty()) {
            return unknown;
        }
        return entities().stream()
                .filter(entity -> users.getOrDefault(entity, 0) > 0)
                .map(entity ->
                        new Remark(
                                Tone.DANGER,
                                Phrase.of(
                                        "definitions.delete.used",
                                        entity.name(),
                                        users.getOrDefault(entity, 0))))
                .toList();
    }

    @Override
    public List<Step> steps() {
        return entities().stream()
                .flatMap(
                        entity -> ResourceKinds.of(entity).map(kind -> step(kind, entity)).stream())
                .toList();
    }

    private <S extends Subject> Step step(ResourceKind<S, ?, ?> kind, Entity entity) {
        var descriptor = kind.descriptor();
        return new Step(
                entity.name(),
                Phrase.of("definitions.delete.kind." + descriptor.id()),
                Phrase.verbatim(entity.project()),
                commands.of(descriptor.command() + " delete", entity.name(), entity.project()),
                new Delete<>(kind, descriptor.subject().cast(entity)));
    }

    private record Delete<S extends Subject>(ResourceKind<S, ?, ?> kind, S subject)
            implements Task {
        @Override
        public void run(ServerApi server) {
            kind.delete(server, subject);
        }
    }
}
