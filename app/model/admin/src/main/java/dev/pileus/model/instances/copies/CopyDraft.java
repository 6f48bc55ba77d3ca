package dev.pileus.model.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Collects the steps and remarks of a [CopyPlan], and holds the checks that all of them share.
final class CopyDraft {
    final ClusterImage cluster;
    final StockCommands commands;
    private final InstanceKey instance;
    private final String key;
    private final List<Object> arguments;
    private final List<Step> steps = new ArrayList<>();
    private final List<Remark> cautions = new ArrayList<>();
    private final List<Remark> obstacles = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private Optional<Phrase> acknowledgement = Optional.empty();

    /// Creates an empty draft.
    ///
    /// @param key the prefix of the plan's messages
    /// @param arguments of these messages
    CopyDraft(
            ClusterImage cluster,
            String remote,
            InstanceKey instance,
            String key,
            Object... arguments) {
        this.cluster = cluster;
        this.commands = new StockCommands(cluster.server().product(), remote);
        this.instance = instance;
        this.key = key;
        this.arguments = List.of(arguments);
    }

    /// Returns the plan that `planner` fills in, if the instance exists.
    CopyPlan complete(Consumer<Instance> planner) {
        var found = cluster.instance(instance);
        refuseIf(found.isEmpty(), "plan.missing", instance.title());
        found.ifPresent(one -> {
            requireAnswer(one.location());
            planner.accept(one);
        });
        return new CopyPlan(
                key,
                arguments,
                steps,
                cautions,
                obstacles.stream().distinct().toList(),
                acknowledgement,
                List.copyOf(effects));
    }

    void refuseIf(boolean applies, String text, Object... values) {
        if (applies) {
            obstacles.add(Remark.danger(text, values));
        }
    }

    /// Adds an obstacle that lists names, unless there is none.
    void refuseAny(List<String> names, String text) {
        refuseIf(!names.isEmpty(), text, String.join(", ", names));
    }

    void warnIf(boolean applies, String text, Object... values) {
        if (applies) {
            add(Remark.caution(text, values));
        }
    }

    void warnOfAny(List<String> names, String text) {
        warnIf(!names.isEmpty(), text, String.join(", ", names));
    }

    void add(Remark caution) {
        cautions.add(caution);
    }

    void loses(List<Effect> losses, Remark what, Phrase consent) {
        losses.forEach(
                loss -> effects.add(loss.withGrounds(List.of(what)).destroying(instance, cluster)));
        cautions.addFirst(what);
        acknowledgement = Optional.of(consent);
    }

    /// Requires a member on which the server can create an instance.
    void requireInService(String member) {
        requireAnswer(member);
        refuseIf(cluster.isInMaintenance(member), "copies.maintenance", member);
    }

    private void requireAnswer(String member) {
        refuseIf(
                cluster.member(member).filter(MemberImage::isSilent).isPresent(),
                "copies.silent",
                member);
    }

    /// Adds an operation that reads a snapshot, and so leaves the instance as it is.
    void onSnapshot(Instance found, String subject, DiskOperation operation, String command) {
        var task = OfflineTask.of(found, OfflineTask.Power.IRRELEVANT, operation);
        steps.add(
                new Step(
                        subject,
                        Phrase.of(key + "run"),
                        Phrase.of("copies.effect.none"),
                        command,
                        task));
    }

    /// Adds an operation that needs the instance stopped, and the start of one that runs now.
    ///
    /// @param afterwards the instance's key after the operation
    void whileStopped(
            Instance found, DiskOperation operation, String command, InstanceKey afterwards) {
        boolean runs = found.isRunning();
        refuseIf(
                !runs && found.statusCode() != StatusCode.STOPPED,
                "copies.state",
                instance.title());
        refuseIf(runs && found.ephemeral(), "copies.ephemeral", instance.title());
        if (runs) {
            var stops = Remark.caution("copies.stops", instance.title());
            affects(Effect.restarts(Affected.of(instance)).withGrounds(List.of(stops)));
        }
        var power = runs ? OfflineTask.Power.WILL_STOP : OfflineTask.Power.IS_STOPPED;
        var action = Phrase.of(key + "run");
        steps.add(
                new Step(
                        instance.title(),
                        action,
                        Phrase.of(runs ? "copies.effect.stops" : "copies.effect.stopped"),
                        runs
                                ? commands.of("stop", instance.name(), instance.project())
                                        + "\n"
                                        + command
                                : command,
                        OfflineTask.of(found, power, operation)));
        if (runs) {
            StartForecast.refusedStarts(cluster, List.of(found))
                    .forEach(risk -> obstacles.add(risk.remark()));
            start(afterwards);
        }
    }

    void start(InstanceKey started) {
        steps.add(
                new Step(
                        started.title(),
                        Phrase.of("instances.start.run"),
                        Phrase.verbatim(""),
                        commands.of("start", started.name(), started.project()),
                        new OfflineTask.Start(started)));
    }

    /// Adds an effect, and its grounds as cautions.
    void affects(Effect effect) {
        effects.add(effect);
        cautions.addAll(effect.grounds());
    }
}
