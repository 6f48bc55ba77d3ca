package dev.pileus.model.change;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The keys by which an instance names a member or a group. Servers restore them unchecked from
/// snapshots and archives. The next evacuation then finds no target for the instance, or the
/// restore does not bring it back.
public final class PlacementKeys {
    private static final Duration UPDATE_TIMEOUT = Duration.ofMinutes(5);
    private static final List<String> VOLATILE =
            List.of(Instance.CLUSTER_GROUP, Instance.EVACUATE_ORIGIN, Origins.OWN_KEY);

    private PlacementKeys() {}

    /// Returns what becomes of the groups that an archived or copied instance names.
    ///
    /// @param groups the cluster groups that the plan creates
    public static List<Effect> effects(
            Instance source, InstanceKey key, List<ClusterGroup> groups, ClusterImage target) {
        var effects = new ArrayList<Effect>();
        var group = source.volatileKey(Instance.CLUSTER_GROUP);
        if (!group.isEmpty() && lacks(groups, group) && lacks(target.groups(), group)) {
            effects.add(
                    Effect.of(Effect.Kind.NOTE, Affected.of(key), "restore.reference.ungrouped")
                            .because(Phrase.of("restore.reference.noGroup", group)));
        }
        var placement =
                new PlacementGroups.Name(key.project(), source.setting(PlacementGroups.KEY));
        if (!placement.group().isEmpty()
                && target.capabilities().placement().hasPlacementGroups()
                && PlacementGroups.rule(target, placement).isEmpty()) {
            effects.add(
                    Effect.of(
                                    Effect.Kind.LESS_MARGIN,
                                    Affected.of(key),
                                    "restore.reference.unplaced")
                            .certainIf(false)
                            .because(Phrase.of("restore.reference.placement", placement.group())));
        }
        return effects;
    }

    /// Removes an imported instance's origin, and a cluster group that does not exist; blocks.
    public static void afterImport(StepContext context, InstanceKey key) {
        mend(
                context,
                key,
                config ->
                        config.keySet()
                                .removeAll(
                                        List.of(
                                                Instance.EVACUATE_ORIGIN,
                                                Origins.OWN_KEY,
                                                MoveMark.KEY)));
    }

    /// Gives an instance the keys back that it had before the restore of a snapshot, which does not
    /// move it; blocks.
    public static void afterSnapshot(StepContext context, Instance before) {
        mend(
                context,
                InstanceKey.of(before),
                config ->
                        Stream.concat(VOLATILE.stream(), Stream.of(MoveMark.KEY))
                                .forEach(name ->
                                        config.compute(name, (_, _) -> before.config().get(name))));
    }

    /// Removes the origin of the instances that have left a removed member, since no later restore
    /// would bring them back from an evacuation; blocks.
    public static void afterRemoval(StepContext context, String member) {
        var instances = context.server().instances();
        try {
            for (var away : Origins.away(instances.list(), member)) {
                var read = instances.get(away.project(), away.name());
                var config = new HashMap<>(read.value().config());
                config.keySet().removeAll(List.of(Instance.EVACUATE_ORIGIN, Origins.OWN_KEY));
                update(context, read, config);
            }
        } catch (ClientException | FailedException _) {
            context.readBack().note(Phrase.of("members.remove.origins", member));
        }
    }

    private static void update(
            StepContext context, Versioned<Instance> read, Map<String, String> config) {
        var key = InstanceKey.of(read.value());
        var update = read.value().writable().withConfig(config);
        context.uncancellable()
                .finish(
                        context.server()
                                .instances()
                                .update(key.project(), key.name(), update, read.etag()),
                        UPDATE_TIMEOUT);
    }

    /// Reports a failure as a finding, since a retry of the step would restore again.
    private static void mend(
            StepContext context, InstanceKey key, Consumer<Map<String, String>> change) {
        var server = context.server();
        try {
            var read = server.instances().get(key.project(), key.name());
            var restored = read.value();
            var config = new HashMap<>(restored.config());
            change.accept(config);
            var group = config.get(Instance.CLUSTER_GROUP);
            if (group != null
                    && (restored.location().equals("none")
                            || lacks(server.groups().list(), group))) {
                config.remove(Instance.CLUSTER_GROUP);
            }
            if (!config.equals(restored.config())) {
                update(context, read, config);
            }
            report(context, restored, config);
        } catch (ClientException | FailedException failure) {
            context.readBack()
                    .found(
                            ResultFinding.notConfirmed(
                                    Phrase.of("restore.reference.unmended", key.title()),
                                    ErrorTexts.of(failure)));
        }
    }

    /// Names the dropped values, and a missing placement group, which is the user's to mend.
    private static void report(StepContext context, Instance restored, Map<String, String> config) {
        var title = InstanceKey.of(restored).title();
        for (var name : VOLATILE) {
            var value = restored.volatileKey(name);
            if (!value.isEmpty() && !value.equals(config.get(name))) {
                context.readBack().note(Phrase.of("restore.reference.dropped", title, name, value));
            }
        }
        var group = restored.setting(PlacementGroups.KEY);
        if (!group.isEmpty()
                && !context.server()
                        .projects()
                        .placementGroups(restored.project())
                        .containsKey(group)) {
            var harm = Phrase.of("effect.sentence", Phrase.of("restore.reference.unplaced", title));
            var advice = Phrase.of("restore.reference.placement", group);
            context.readBack().note(new Phrase.Joined(" ", List.of(harm, advice)));
        }
    }

    private static boolean lacks(List<ClusterGroup> groups, String name) {
        return groups.stream().map(ClusterGroup::name).noneMatch(name::equals);
    }
}
