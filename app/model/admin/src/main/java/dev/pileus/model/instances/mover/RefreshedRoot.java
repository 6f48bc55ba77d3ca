package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.forecast.move.MoveMark;
import java.util.HashMap;
import java.util.Map;

/// Copies an instance under a temporary name while it runs, and refreshes that copy after the stop.
///
/// @param fromSnapshots whether each refresh needs a new snapshot. Without one, older servers send
///   the whole disk again
record RefreshedRoot(MoveMark mark, boolean fromSnapshots) implements Carrier {
    @Override
    public void copyAhead(StepContext context, int round) {
        snapshot(context, String.valueOf(round));
        send(context);
    }

    @Override
    public void prepareStop(StepContext context) {
        snapshot(context, "last");
    }

    @Override
    public void copyRest(StepContext context) {
        send(context);
        new Replacement(new InstanceWork(context), mark).verifySnapshots();
    }

    @Override
    public void switchOver(StepContext context) {
        new Replacement(new InstanceWork(context.uncancellable()), mark).swap();
    }

    private void snapshot(StepContext context, String name) {
        if (fromSnapshots) {
            new InstanceWork(context).snapshot(mark.instance(), mark.prefix() + name);
        }
    }

    private void send(StepContext context) {
        var original = new InstanceWork(context).read(mark.instance());
        var accepted =
                context.server().instances().create(original.project(), copy(original), mark.to());
        context.finishWithProgress(accepted, MoveMark.LIMIT);
    }

    /// The copy gets the original's identity and volumes only with its name.
    private NewInstance copy(Instance original) {
        var volumes = new HashMap<>(original.expandedDevices());
        volumes.values()
                .removeIf(device -> !device.containsKey("pool") || !device.containsKey("source"));
        var overrides =
                new InstanceOverrides(Replacement.PARKING, Map.of())
                        .withConfig(Replacement.BARE_COPY)
                        .turningOff(volumes.keySet());
        var config = overrides.applyToConfig(original.config());
        config.keySet()
                .removeIf(key -> key.startsWith("volatile.") && !key.equals("volatile.base_image"));
        return new NewInstance(
                mark.copy().name(),
                original.type(),
                original.architecture(),
                InstanceSource.refresh(original.name(), original.project()),
                config,
                overrides.applyToDevices(original.devices()),
                original.profiles(),
                original.ephemeral(),
                false,
                original.description(),
                false);
    }
}
