package dev.pileus.model.instances.iso;

import dev.pileus.api.Instance;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Removes the device that holds an ISO from a virtual machine. The ISO itself is kept.
///
/// @param source the volume or the host's file in the device
public record IsoEjectPlan(
        InstanceKey instance,
        String device,
        String source,
        List<Remark> cautions,
        List<Remark> obstacles,
        StockCommands commands)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    public IsoEjectPlan {
        cautions = List.copyOf(cautions);
        obstacles = List.copyOf(obstacles);
    }

    public static IsoEjectPlan of(
            InstanceKey instance, String device, ClusterImage image, StockCommands commands) {
        var found = image.instance(instance);
        var source = found.flatMap(one -> source(one.expandedDevices(), device));
        var obstacles = new ArrayList<Remark>();
        var silent =
                found.flatMap(one -> image.member(one.location())).filter(MemberImage::isSilent);
        if (silent.isPresent()) {
            obstacles.add(Remark.danger("machines.silent", silent.get().name()));
        } else if (source.isEmpty()) {
            obstacles.add(Remark.danger("machines.eject.none", instance.title()));
        } else if (found.flatMap(one -> source(one.devices(), device)).isEmpty()) {
            obstacles.add(Remark.danger("machines.eject.inherited", device));
        }
        var cautions =
                found.filter(Instance::isUp)
                        .map(_ -> Remark.caution("machines.eject.running", instance.title()));
        return new IsoEjectPlan(
                instance,
                device,
                source.orElse(device),
                cautions.stream().toList(),
                obstacles,
                commands);
    }

    private static Optional<String> source(Map<String, Map<String, String>> devices, String name) {
        return Optional.ofNullable(devices.get(name)).map(disk -> disk.get("source"));
    }

    @Override
    public String key() {
        return "machines.eject.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(instance.title(), source, device);
    }

    @Override
    public List<Step> steps() {
        var command =
                commands.command("config device remove")
                        .arguments(commands.named(instance.name()), device)
                        .project(instance.project());
        return List.of(
                new Step(
                        instance.title(),
                        text("run"),
                        Phrase.verbatim(""),
                        command.line(),
                        new Eject(instance, device, source)));
    }

    /// Checks the device again, so that a stale plan never detaches a data disk.
    private record Eject(InstanceKey instance, String device, String source)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            var present = server.instances().get(instance.project(), instance.name());
            var devices = new LinkedHashMap<>(present.value().devices());
            var removed = devices.remove(device);
            if (removed == null
                    || !source.equals(removed.get("source"))
                    || !IsoVolumes.inserted(server, present.value()).contains(device)) {
                throw new FailedException(Phrase.of("machines.eject.changed", device, source));
            }
            var update = present.value().writable().withDevices(devices);
            context.finish(
                    server.instances()
                            .update(instance.project(), instance.name(), update, present.etag()),
                    TIMEOUT);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.attachment(
                                    instance,
                                    source,
                                    one ->
                                            one.getKey().equals(device)
                                                    && source.equals(one.getValue().get("source")))
                            .isGone());
        }
    }
}
