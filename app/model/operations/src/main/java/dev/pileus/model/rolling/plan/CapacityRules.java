package dev.pileus.model.rolling.plan;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.JointEvacuation;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.MemoryEstimate;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.health.capacity.Headroom;
import dev.pileus.model.instances.move.RiskEffects;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The preconditions for evacuating and restoring a member: its instances can move, they fit on the
/// other members, and the plan has no warning that has not been accepted.
public final class CapacityRules {
    private final Gates gates;
    private final ClusterImage image;

    CapacityRules(Gates gates) {
        this.gates = gates;
        image = gates.survey().image();
    }

    /// A warning about an evacuation or a restore that the administrator can accept.
    ///
    /// @param keys the keys that record its acceptance: one for each instance or member that it
    ///   names
    /// @param passing whether it may go away by itself
    public record Warning(Remark remark, Set<String> keys, boolean passing) {}

    public static EvacuationForecast evacuationForecast(
            ClusterImage image, String member, RollingRequest request) {
        return EvacuationForecast.of(image, member, request.mode());
    }

    public static RestoreForecast restoreForecast(ClusterImage image, String member) {
        return RestoreForecast.of(image, member, RestoreMode.EVERYTHING);
    }

    void evacuation(List<String> leaving, List<String> turn) {
        var problems = new ArrayList<Phrase>();
        boolean atRisk = false;
        for (var member : leaving) {
            var forecast = evacuationForecast(image, member, gates.request());
            problems.addAll(problems(forecast, image));
            warnings(forecast, turn).forEach(this::warn);
            atRisk |= !forecast.failures().isEmpty();
        }
        problems.forEach(problem -> gates.add(Gate.open(Gate.Kind.CAPACITY, problem)));
        var joint = jointWarnings(image, gates.request(), leaving);
        joint.forEach(this::warn);
        if (problems.isEmpty()) {
            var key =
                    joint.isEmpty() && !atRisk && migrates(gates.request())
                            ? "rollingrun.gate.fits"
                            : "rollingrun.gate.evacuable";
            gates.add(Gate.passed(Gate.Kind.CAPACITY, Phrase.of(key, Names.of(leaving))));
        }
    }

    void restore(String member) {
        var forecast = restoreForecast(image, member);
        problems(forecast, image)
                .forEach(problem -> gates.add(Gate.open(Gate.Kind.CAPACITY, problem)));
        warnings(forecast, List.of()).forEach(this::warn);
    }

    private void warn(Warning warning) {
        if (warning.keys().stream().allMatch(gates.baseline()::accepts)) {
            return;
        }
        var text = warning.remark().sentences();
        if (warning.passing()) {
            gates.add(Gate.unknown(Gate.Kind.CAPACITY, text), warning.keys());
        } else {
            gates.ask(Phrase.of("rollingrun.gate.unseen", text), warning.keys());
        }
    }

    /// Returns why the plan cannot run, or would leave instances behind.
    static List<Phrase> problems(MaintenanceForecast forecast, ClusterImage image) {
        var problems = new ArrayList<Phrase>();
        for (var obstacle : forecast.obstacles()) {
            problems.add(CautionTexts.obstacle(obstacle));
        }
        forecast.failuresWithReturn(image).stream()
                .filter(StartRisk::isCertain)
                .forEach(risk -> problems.add(risk.remark().sentences()));
        if (forecast instanceof EvacuationForecast evacuation) {
            var stuck =
                    evacuation.instances().stream()
                            .filter(one ->
                                    one.meanwhile() == UserImpact.LEFT_RUNNING
                                            || one.meanwhile() == UserImpact.STOPPED_BY_FAILURE
                                            || one.destination()
                                                    instanceof Destination.ScriptletFails)
                            .map(one -> one.key().title())
                            .toList();
            if (!stuck.isEmpty()) {
                problems.add(
                        Phrase.of("rollingrun.gate.stuck", evacuation.member(), Names.of(stuck)));
            }
        }
        return problems;
    }

    /// Returns the plan's cautions as warnings, except those caused by evacuating several members
    /// together and those that other preconditions cover.
    public static List<Warning> warnings(MaintenanceForecast forecast, List<String> turn) {
        var warnings = new ArrayList<Warning>();
        boolean restores = forecast instanceof RestoreForecast;
        forecast.risks().stream()
                .filter(risk -> !risk.isCertain())
                // By then the run has checked the instances that ran before.
                .filter(risk -> !(restores && risk.hazard() == Hazard.REPLICAS_LEFT_STOPPED))
                .forEach(risk -> warnings.add(warning(risk)));
        for (var caution : forecast.cautions()) {
            boolean own =
                    caution instanceof Caution.OthersInMaintenance
                            || (caution instanceof Caution.Uncertain && restores)
                            || (caution instanceof Caution.OriginElsewhere(_, var origin)
                                    && turn.contains(origin));
            if (!own) {
                boolean passing =
                        caution instanceof Caution.Uncertain
                                || caution instanceof Caution.StaleImage;
                CautionTexts.remark(forecast.member(), caution)
                        .filter(remark -> remark.tone() != Tone.NEUTRAL)
                        .ifPresent(remark ->
                                warnings.add(
                                        new Warning(remark, CautionKeys.of(caution), passing)));
            }
        }
        forecast.sharing().forEach(risk -> warnings.add(warning(risk)));
        return warnings;
    }

    /// Returns a warning that is accepted by cause and instance, since targets change during a run.
    private static Warning warning(StartRisk risk) {
        if (risk.hazard() == Hazard.REPLICAS_OUTAGE) {
            // Starting the run does not accept it: ReplicaGate asks when the step is due.
            return new Warning(risk.remark(), Set.of(), false);
        }
        var cause = risk.cause();
        // The files of runs hold these keys.
        var key = cause.hazard().textKey() + " " + String.join("\t", cause.arguments());
        return new Warning(
                RiskEffects.remark(risk),
                risk.instances().stream()
                        .map(instance -> key + " " + instance.title())
                        .collect(Collectors.toSet()),
                cause.likelihood() == StartRisk.Likelihood.UNREAD);
    }

    /// Returns the warnings about a turn as a whole: that the other members lack the memory in any
    /// placement, and the risks of members that leave together.
    static List<Warning> jointWarnings(
            ClusterImage image, RollingRequest request, List<String> leaving) {
        if (!migrates(request) || image.members().size() == 1) {
            return List.of();
        }
        var warnings = new ArrayList<Warning>();
        var room = Headroom.of(image, leaving);
        if (!room.fits()) {
            warnings.add(memoryWarning(leaving, room));
        }
        if (leaving.size() > 1) {
            JointEvacuation.risks(image, request.mode(), leaving)
                    .forEach(risk -> warnings.add(warning(risk)));
        }
        return warnings;
    }

    private static Warning memoryWarning(List<String> leaving, Headroom room) {
        // Waiting does not settle a lack that a cache may explain, so it is accepted like any lack.
        boolean cached =
                room.detail() instanceof Phrase.Keyed(var key, _)
                        && key.equals(MemoryEstimate.SHORT_OR_CACHED);
        var kind =
                switch (room) {
                    case Headroom.Fits _ -> "Fits";
                    case Headroom.Lacks _ -> "Lacks";
                    case Headroom.NoTarget _ -> "NoTarget";
                    case Headroom.Unknown _ -> cached ? "Lacks" : "Unknown";
                };
        return new Warning(
                new Remark(
                        Tone.CAUTION,
                        Phrase.of("rollingrun.caution.memory", Names.of(leaving)),
                        room.detail()),
                leaving.stream()
                        .map(name -> "memory " + kind + " " + name)
                        .collect(Collectors.toSet()),
                room instanceof Headroom.Unknown && !cached);
    }

    static boolean migrates(RollingRequest request) {
        return request.job().evacuates()
                && switch (request.mode()) {
                    case AUTOMATIC, MIGRATE, LIVE_MIGRATE, REFRESH_MIGRATE -> true;
                    case STOP, STATEFUL_STOP, FORCE_STOP -> false;
                };
    }
}
