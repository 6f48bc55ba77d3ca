package dev.pileus.model.instances;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.ExpectedStatus;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.files.StartLog;
import dev.pileus.model.instances.move.RiskEffects;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts, stops, restarts, freezes or unfreezes instances.
///
/// @param force whether to stop the instances immediately, without a clean shutdown
/// @param deleted the names of the ephemeral instances that a stop will delete
public record PowerChange(
        Power power,
        List<InstanceKey> instances,
        boolean force,
        List<String> deleted,
        StockCommands commands)
        implements StepPlan {
    private static final int AT_ONCE = 8;
    private static final int NAMED = 5;

    public PowerChange {
        instances = List.copyOf(instances);
        deleted = List.copyOf(deleted);
    }

    /// Returns the plan that starts instances.
    public static PowerChange start(List<InstanceKey> instances, StockCommands commands) {
        return new PowerChange(Power.START, instances, false, List.of(), commands);
    }

    public static PowerChange of(
            Power power,
            List<InstanceKey> instances,
            boolean force,
            ClusterImage image,
            StockCommands commands) {
        var deleted =
                instances.stream()
                        .filter(_ -> power == Power.STOP)
                        .filter(key -> image.instance(key).filter(Instance::ephemeral).isPresent())
                        .map(InstanceKey::title)
                        .toList();
        return new PowerChange(power, instances, force, deleted, commands);
    }

    /// The kind of state change.
    public enum Power {
        START,
        STOP,
        RESTART,
        FREEZE,
        UNFREEZE;

        /// Returns the action name used in the API and in message keys.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Returns whether the change applies to an instance in its current state.
        public boolean suits(Instance instance) {
            return switch (this) {
                case START -> instance.statusCode() == StatusCode.STOPPED;
                case STOP -> instance.isUp();
                case RESTART, FREEZE -> instance.isRunning();
                case UNFREEZE -> instance.statusCode() == StatusCode.FROZEN;
            };
        }

        /// Returns whether the change interrupts the instance's workload.
        public boolean interrupts() {
            return this == STOP || this == RESTART || this == FREEZE;
        }

        private String command(StockCommands commands) {
            return switch (this) {
                case FREEZE -> "pause";
                case UNFREEZE -> commands.isLxc() ? "start" : "resume";
                default -> word();
            };
        }
    }

    @Override
    public String key() {
        return "instances." + power.word() + ".";
    }

    @Override
    public List<Object> arguments() {
        return List.of(instances.getFirst().title(), instances.size());
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var failures = failedRestarts(image);
        var failing = failures.stream().map(Effect::subject).collect(Collectors.toSet());
        var ephemeral = Set.copyOf(deleted);
        var effects = new ArrayList<Effect>();
        for (var instance : instances) {
            if (ephemeral.contains(instance.title())) {
                effects.add(loss(instance, image));
            } else if (!failing.contains(Affected.of(instance))) {
                outage(Affected.of(instance)).ifPresent(effects::add);
            }
        }
        effects.addAll(failures);
        return effects;
    }

    private static Effect loss(InstanceKey instance, ClusterImage image) {
        return Effect.deleted(Affected.of(instance))
                .destroying(instance, image)
                .because(Phrase.of("instances.effect.ephemeral"));
    }

    private Optional<Effect> outage(Affected subject) {
        Optional<Effect> outage =
                switch (power) {
                    case STOP -> Optional.of(Effect.stopped(subject));
                    case FREEZE ->
                            Optional.of(
                                    Effect.of(
                                            Effect.Kind.DOWN, subject, "instances.effect.frozen"));
                    case RESTART -> Optional.of(Effect.restarts(subject));
                    case START, UNFREEZE -> Optional.empty();
                };
        return force
                ? outage.map(effect -> effect.because(Phrase.of("instances.effect.forced")))
                : outage;
    }

    /// Returns the outages of instances that their members will refuse to start again.
    private List<Effect> failedRestarts(ClusterImage image) {
        var present = instances.stream().flatMap(key -> image.instance(key).stream()).toList();
        if ((power != Power.RESTART && power != Power.STOP) || present.isEmpty()) {
            return List.of();
        }
        var converter = new RiskEffects(Effect.Kind.DOWN, Set.of());
        return StartForecast.failedStarts(image, present).stream()
                .flatMap(risk ->
                        power == Power.STOP ? finalStops(risk) : converter.of(risk).stream())
                .toList();
    }

    private Stream<Effect> finalStops(StartRisk risk) {
        return risk.instances().stream()
                .filter(instance -> !deleted.contains(instance.title()))
                .map(instance ->
                        Effect.of(
                                        Effect.Kind.DOWN,
                                        Affected.of(instance),
                                        "instances.effect.noStart")
                                .because(risk.remark().detail()));
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return deleted.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Phrase.of(
                                "instances.stop.ephemeral", Phrase.firstOf(deleted, NAMED, ", ")));
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    /// Runs steps concurrently, since members work in parallel and a step mostly waits.
    @Override
    public int atOnce() {
        return AT_ONCE;
    }

    @Override
    public List<Step> steps() {
        return instances.stream()
                .map(instance ->
                        new Step(
                                instance.title(),
                                text("run"),
                                force ? Phrase.of("instances.forced") : Phrase.verbatim(""),
                                commands.of(
                                        power.command(commands),
                                        instance.name(),
                                        instance.project(),
                                        force ? new String[] {"--force"} : new String[0]),
                                new Change(instance, power, force)))
                .toList();
    }

    private record Change(InstanceKey instance, Power power, boolean force)
            implements Task, Expecting {
        private static final Duration TIMEOUT = Duration.ofMinutes(5);

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    switch (power) {
                        case START, RESTART ->
                                ExpectedInstance.running(instance, power == Power.RESTART);
                        case STOP -> new ExpectedStatus(instance, StatusCode.STOPPED);
                        case FREEZE -> new ExpectedStatus(instance, StatusCode.FROZEN);
                        case UNFREEZE -> new ExpectedStatus(instance, StatusCode.RUNNING);
                    });
        }

        @Override
        public void run(StepContext context) {
            try {
                switch (power) {
                    case STOP -> stop(context);
                    case RESTART -> restart(context);
                    case START, FREEZE, UNFREEZE -> change(context, power, 0);
                }
            } catch (FailedException failure) {
                throw StartLog.explain(failure, context.server(), instance);
            }
        }

        private void stop(StepContext context) {
            if (force) {
                InstanceStop.force(context, instance);
            } else {
                InstanceStop.shutDown(
                        context, ShutdownLimit.forPowerChange(read(context.server())));
            }
        }

        /// Starts an instance that is down: an earlier restart may have stopped it without starting
        /// it again.
        private void restart(StepContext context) {
            var now = read(context.server());
            var action = now.isUp() ? Power.RESTART : Power.START;
            change(context, action, ShutdownLimit.forPowerChange(now).seconds());
        }

        private void change(StepContext context, Power action, int secondsToStop) {
            var change = new InstanceStateChange(action.word(), secondsToStop, force, false);
            var accepted =
                    context.server()
                            .instances()
                            .change(instance.project(), instance.name(), change);
            context.finish(accepted, TIMEOUT.plusSeconds(secondsToStop));
        }

        private Instance read(ServerApi server) {
            return server.instances().get(instance.project(), instance.name()).value();
        }
    }
}
