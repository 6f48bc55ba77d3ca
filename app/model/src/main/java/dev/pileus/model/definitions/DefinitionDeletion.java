package dev.pileus.model.definitions;

import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.store.ClusterDefinitions;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Deletes storage pools, networks, images, profiles or projects. Servers refuse to delete those in
/// use.
///
/// @param users for each entity, the number of objects that use it
public record DefinitionDeletion(Map<Entity, Integer> users, StockCommands commands)
        implements StepPlan {
    private static final Set<Class<?>> KINDS =
            Set.of(
                    Entity.StoragePool.class,
                    Entity.Network.class,
                    Entity.Image.class,
                    Entity.Profile.class,
                    Entity.Project.class);

    public DefinitionDeletion {
        users = Map.copyOf(users);
    }

    /// Returns a plan that omits entities already deleted, unless all are, so that a retry repeats
    /// only the failures.
    public static DefinitionDeletion of(
            List<Entity> entities, ClusterDefinitions now, StockCommands commands) {
        var users = new LinkedHashMap<Entity, Integer>();
        var left = entities.stream().filter(entity -> exists(entity, now)).toList();
        (left.isEmpty() ? entities : left).forEach(entity -> users.put(entity, users(entity, now)));
        return new DefinitionDeletion(users, commands);
    }

    private static boolean exists(Entity entity, ClusterDefinitions now) {
        return switch (entity) {
            case Entity.StoragePool(var name) -> now.pool(name).isPresent();
            case Entity.Network(var project, var name) -> now.network(project, name).isPresent();
            case Entity.Image(var project, var id) -> now.image(project, id).isPresent();
            case Entity.Profile(var project, var name) -> now.profile(project, name).isPresent();
            case Entity.Project(var name) -> now.project(name).isPresent();
            default -> true; // stays in the plan, as its obstacle
        };
    }

    private static int users(Entity entity, ClusterDefinitions now) {
        return switch (entity) {
            case Entity.StoragePool(var name) ->
                    // Does not count cached images as users of the pool, since they are deleted
                    // with it.
                    now.pool(name)
                            .map(pool ->
                                    (int)
                                            pool.usedBy().stream()
                                                    .filter(url -> !url.startsWith("/1.0/images/"))
                                                    .count())
                            .orElse(0);
            case Entity.Network(var project, var name) ->
                    now.network(project, name).map(network -> network.usedBy().size()).orElse(0);
            case Entity.Profile(var project, var name) ->
                    now.profile(project, name).map(profile -> profile.usedBy().size()).orElse(0);
            // Does not count the project's own default profile as a user of the project.
            case Entity.Project(var name) ->
                    now.project(name)
                            .map(project ->
                                    (int)
                                            project.usedBy().stream()
                                                    .filter(url -> !isDefaultProfile(url))
                                                    .count())
                            .orElse(0);
            default -> 0;
        };
    }

    private static boolean isDefaultProfile(String url) {
        return url.split("\\?", 2)[0].equals("/1.0/profiles/default");
    }

    /// Returns whether the entity is the default project or a default profile, which cannot be
    /// deleted.
    public static boolean isKept(Entity entity) {
        return (entity instanceof Entity.Profile || entity instanceof Entity.Project)
                && entity.name().equals(Project.DEFAULT);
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
                        .filter(entity -> !KINDS.contains(entity.getClass()))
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
                .filter(entity -> KINDS.contains(entity.getClass()))
                .map(entity ->
                        new Step(
                                entity.name(),
                                Phrase.of(
                                        "definitions.delete.kind."
                                                + entity.getClass()
                                                        .getSimpleName()
                                                        .toLowerCase(Locale.ROOT)),
                                Phrase.verbatim(entity.project()),
                                command(entity),
                                new Delete(entity)))
                .toList();
    }

    private String command(Entity entity) {
        return switch (entity) {
            case Entity.StoragePool(var name) -> commands.of("storage delete", name, "");
            case Entity.Network(var project, var name) ->
                    commands.of("network delete", name, project);
            case Entity.Image image -> commands.of("image delete", image.name(), image.project());
            case Entity.Profile(var project, var name) ->
                    commands.of("profile delete", name, project);
            case Entity.Project(var name) -> commands.of("project delete", name, "");
            default -> throw new IllegalArgumentException("Cannot delete " + entity);
        };
    }

    private record Delete(Entity entity) implements Task {
        @Override
        public void run(ServerApi server) {
            switch (entity) {
                case Entity.StoragePool(var name) -> server.storagePools().delete(name);
                case Entity.Network(var project, var name) ->
                        server.networks().delete(project, name);
                case Entity.Image(var project, var fingerprint) ->
                        server.images().delete(project, fingerprint);
                case Entity.Profile(var project, var name) ->
                        server.profiles().delete(project, name);
                case Entity.Project(var name) -> server.projects().delete(name);
                default -> throw new IllegalArgumentException("Cannot delete " + entity);
            }
        }
    }
}
