package dev.pileus.model.instances.schedules;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Sets the snapshot keys of an instance or a custom volume, and keeps its other settings.
///
/// @param subject an instance or a volume
/// @param changes the new values by key; an empty one removes its key
/// @param outcome the settings after the change
public record SchedulePlan(
        Entity subject,
        Map<String, String> changes,
        SnapshotSettings outcome,
        StockCommands commands)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    public SchedulePlan {
        changes = Map.copyOf(changes);
    }

    private String title() {
        return new InstanceKey(subject.project(), subject.name()).title();
    }

    @Override
    public String key() {
        return "schedule.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(title());
    }

    @Override
    public Phrase subtitle() {
        return outcome.explain(SnapshotSettings.SCHEDULE).headline();
    }

    @Override
    public String effectHead() {
        return "definitions.column.settings";
    }

    @Override
    public List<Remark> obstacles() {
        var foreign =
                changes.keySet().stream()
                        .filter(key -> !outcome.keys().contains(key))
                        .sorted()
                        .map(key -> Remark.danger("schedule.foreign", key));
        return Stream.concat(foreign, outcome.faults().stream()).toList();
    }

    @Override
    public List<Remark> cautions() {
        return Stream.of(outcome.explain(SnapshotSettings.EXPIRY))
                .filter(remark -> remark.tone() == Tone.CAUTION)
                .toList();
    }

    @Override
    public List<Step> steps() {
        if (changes.isEmpty()) {
            return List.of();
        }
        var settings =
                new TreeMap<>(changes)
                        .entrySet().stream()
                                .map(one -> one.getKey() + "=" + one.getValue())
                                .toArray(String[]::new);
        var command =
                subject instanceof Entity.Volume volume
                        ? commands.command("storage volume set")
                                .arguments(commands.named(volume.pool()), volume.name())
                                .arguments(settings)
                                .flag("--target", volume.location())
                        : commands.command("config set")
                                .arguments(commands.named(subject.name()))
                                .arguments(settings);
        return List.of(
                new Step(
                        title(),
                        text("run"),
                        Phrase.verbatim(String.join(" ", settings)),
                        command.project(subject.project()).line(),
                        new Write(subject, changes)));
    }

    private record Write(Entity subject, Map<String, String> changes) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            if (subject instanceof Entity.Volume(var pool, var project, var name, var member)) {
                // Reads the volume's description to send it back, since a PATCH without it erases
                // it.
                var description =
                        server.volumes().list(project, pool).stream()
                                .filter(volume ->
                                        volume.name().equals(name)
                                                && volume.location().equals(member))
                                .findFirst()
                                .orElseThrow(
                                        () -> new FailedException(Phrase.of("plan.missing", name)))
                                .description();
                server.volumes()
                        .change(
                                project,
                                pool,
                                member,
                                name,
                                new ConfigUpdate(description, changes));
                return;
            }
            var present = server.instances().get(subject.project(), subject.name());
            var config = new HashMap<>(present.value().config());
            config.putAll(changes);
            config.values().removeIf(String::isEmpty);
            var update = present.value().writable().withConfig(config);
            context.finish(
                    server.instances()
                            .update(subject.project(), subject.name(), update, present.etag()),
                    TIMEOUT);
        }

        @Override
        public List<Postcondition> postconditions() {
            var stored =
                    subject instanceof Entity.Volume volume
                            ? StoredObjects.volume(volume)
                            : StoredObjects.instance(
                                    new InstanceKey(subject.project(), subject.name()));
            return List.of(stored.has(changes));
        }
    }
}
