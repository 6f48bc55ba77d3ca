package dev.pileus.model.definitions;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.EntityKind;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.edits.ResourceDeletion;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        for (var entity : entities) {
            if (ResourceKinds.of(entity).orElse(null) instanceof EntityKind<?, ?, ?> kind) {
                countUsers(kind, entity, now).ifPresent(count -> users.put(entity, count));
            } else {
                users.put(entity, 0); // an unknown kind stays in the plan as its obstacle
            }
        }
        if (users.isEmpty()) {
            entities.forEach(entity -> users.put(entity, 0));
        }
        return new DefinitionDeletion(users, commands);
    }

    private static <T> Optional<Integer> countUsers(
            EntityKind<?, T, ?> kind, Entity entity, ClusterDefinitions now) {
        return kind.in(now).stream()
                .filter(one -> kind.subject(one).equals(entity))
                .findFirst()
                .map(one -> kind.usedBy(one).size());
    }

    /// Returns whether the entity is the default project or a default profile, which cannot be
    /// deleted.
    public static boolean isKept(Entity entity) {
        return ResourceKinds.isPermanent(entity);
    }

    private ResourceDeletion plan() {
        return new ResourceDeletion(Map.copyOf(users), commands, KindReview.NONE, List.of());
    }

    @Override
    public String key() {
        return plan().key();
    }

    @Override
    public List<Object> arguments() {
        return plan().arguments();
    }

    @Override
    public Phrase subtitle() {
        return plan().subtitle();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return plan().effects(image);
    }

    @Override
    public boolean isDestructive() {
        return plan().isDestructive();
    }

    @Override
    public String effectHead() {
        return plan().effectHead();
    }

    @Override
    public boolean goesOnAfterFailure() {
        return plan().goesOnAfterFailure();
    }

    @Override
    public List<Remark> obstacles() {
        return plan().obstacles();
    }

    @Override
    public List<Step> steps() {
        return plan().steps();
    }
}
