package dev.pileus.model.members.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.ReplicaStops;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.forecast.placement.LeavingMembers;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.apart.ApartBreaks;
import dev.pileus.model.instances.move.RiskEffects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The effects of an evacuation or a restore, for its plan and for the verdict about its member.
public final class MaintenanceEffects {
    /// The most instances, and the most members for each, that are tried for a remedy.
    private static final int MAX_TRIED = 3;

    private final MaintenanceForecast forecast;
    private final ClusterImage image;
    private final List<Effect> effects = new ArrayList<>();
    private final Set<InstanceKey> stopped = new LinkedHashSet<>();

    private MaintenanceEffects(MaintenanceForecast forecast, ClusterImage image) {
        this.forecast = forecast;
        this.image = image;
    }

    /// Returns all effects of a forecast; does not block.
    public static List<Effect> of(MaintenanceForecast forecast, ClusterImage image) {
        var reader = new MaintenanceEffects(forecast, image);
        switch (forecast) {
            case EvacuationForecast evacuation -> {
                reader.addEvacuation(evacuation, Kind.DOWN_UNTIL_RESTORE);
                var quorum = evacuation.quorum();
                var member = evacuation.member();
                onDatabase(List.of(member), quorum, QuorumTexts.of(member, quorum))
                        .ifPresent(reader.effects::add);
            }
            case RestoreForecast restore -> reader.addRestore(restore);
        }
        return List.copyOf(reader.effects);
    }

    /// Returns the effects of a removal's evacuation, which no restore follows.
    public static List<Effect> beforeRemoval(EvacuationForecast forecast, ClusterImage image) {
        var reader = new MaintenanceEffects(forecast, image);
        reader.addEvacuation(forecast, Kind.DOWN);
        return List.copyOf(reader.effects);
    }

    private void addEvacuation(EvacuationForecast evacuation, Kind outage) {
        var stops = grounds(Caution.Stops.class);
        for (var instance : evacuation.instances()) {
            RsyncLosses.of(image, evacuation, instance).ifPresent(effects::add);
            if (instance.meanwhile() == UserImpact.STOPPED_UNTIL_RESTORE) {
                var effect = Effect.of(outage, Affected.of(instance.key()), "effect.stopped");
                effects.add(effect.because(whyStopped(instance)).withGrounds(stops));
                stopped.add(instance.key());
            } else {
                addImpact(instance.key(), instance.meanwhile(), instance.running());
            }
        }
        addRisks(outage);
        var failing = forecast.failures().stream().flatMap(risk -> risk.instances().stream());
        Stream.concat(failing, stopped.stream())
                .distinct()
                .limit(MAX_TRIED)
                .forEach(this::offerMove);
    }

    private void addRestore(RestoreForecast restore) {
        for (var instance : restore.returning()) {
            RsyncLosses.of(image, restore, instance.key()).ifPresent(effects::add);
            addImpact(instance.key(), instance.meanwhile(), instance.running());
        }
        for (var caution : restore.cautions()) {
            if (caution instanceof Caution.ComeBackStopped(var keys)) {
                var grounds = grounds(Caution.ComeBackStopped.class);
                keys.forEach(key -> effects.add(stopped(key, "backStopped").withGrounds(grounds)));
            }
        }
        addRisks(Kind.DOWN);
    }

    private void addImpact(InstanceKey key, UserImpact impact, boolean running) {
        switch (impact) {
            case RESTARTS -> effects.add(Effect.restarts(Affected.of(key)));
            case DELETED -> {
                stopped.add(key);
                effects.add(
                        Effect.deleted(Affected.of(key))
                                .destroying(key, image)
                                .because(Phrase.of("plan.effect.why.ephemeral"))
                                .withGrounds(grounds(Caution.Deleted.class)));
            }
            case STOPPED_BY_FAILURE -> {
                stopped.add(key);
                effects.add(stopped(key, "fails"));
            }
            case NOT_PREDICTABLE -> {
                if (running) {
                    effects.add(
                            forecast.move(key).isPresent()
                                    ? Effect.restarts(Affected.of(key))
                                    : stopped(key, "mayFail").certainIf(false));
                }
            }
            case LEFT_RUNNING -> {
                if (isTakenBack(key)) {
                    effects.add(Effect.restarts(Affected.of(key)));
                }
            }
            case STAYS_UP, WAS_STOPPED, STARTS_THERE, STOPPED_UNTIL_RESTORE -> {}
        }
    }

    /// Returns whether an instance is moved, does not start, and returns.
    private boolean isTakenBack(InstanceKey key) {
        return forecast.move(key).isPresent()
                && forecast.failures().stream()
                        .anyMatch(risk ->
                                risk.cause().stage() == StartRisk.Stage.START
                                        && risk.instances().contains(key));
    }

    /// Adds the effects of the risks, which replace those that say the same with a general reason.
    private void addRisks(Kind outage) {
        var converter = new RiskEffects(outage, stopped, key -> forecast.move(key).isPresent());
        var failures =
                forecast.failures().stream().flatMap(risk -> converter.of(risk).stream()).toList();
        var explained = failures.stream().map(MaintenanceEffects::gist).collect(Collectors.toSet());
        effects.removeIf(effect -> explained.contains(gist(effect)));
        effects.addAll(failures);
        forecast.outages().forEach(risk -> effects.addAll(converter.of(risk)));
    }

    private static List<Object> gist(Effect effect) {
        return List.of(effect.kind(), effect.subject(), effect.certain());
    }

    /// Returns the effect on the database while these members are away. Leaves a quorum that is
    /// safe, lost or unknown to the plan's verdict.
    public static Optional<Effect> onDatabase(
            List<String> members, QuorumForecast quorum, Remark verdict) {
        if (verdict.tone() != Tone.CAUTION || !quorum.afterwards().holds()) {
            return Optional.empty();
        }
        var reason =
                switch (quorum.ifDown().state()) {
                    case LOST -> "quorumLost";
                    case UNKNOWN -> "quorumUnknown";
                    case SAFE, NONE_TO_SPARE, STANDALONE -> "vote";
                };
        var names = String.join(", ", members);
        return Optional.of(
                Effect.of(Kind.LESS_MARGIN, Affected.DATABASE, "plan.effect.database")
                        .because(Phrase.of("plan.effect.why." + reason, names, members.size()))
                        .withGrounds(List.of(verdict)));
    }

    /// Offers to move an instance beforehand, if it can leave and is known to start elsewhere.
    private void offerMove(InstanceKey key) {
        var subject = Affected.of(key);
        var target =
                image.instance(key)
                        .filter(instance -> instance.isRunning() && !instance.ephemeral())
                        .flatMap(this::safeTarget);
        if (target.isPresent()) {
            var title = Phrase.of("plan.effect.moveFirst", key.title());
            var move = new InstanceRequest.Move(List.of(key), target.get());
            var outages = Set.of(Kind.DOWN, Kind.DOWN_UNTIL_RESTORE);
            effects.replaceAll(effect ->
                    effect.subject().equals(subject) && outages.contains(effect.kind())
                            ? effect.withRemedy(title, move)
                            : effect);
        }
    }

    private Optional<String> safeTarget(Instance instance) {
        if (!new InstancePrediction(image).devicesLeftBehind(instance).isEmpty()) {
            return Optional.empty();
        }
        return new EligibleMembers(image)
                .of(instance).stream()
                        .filter(member -> !member.equals(instance.location()))
                        .filter(member -> ReplicaStops.isInService(image, member))
                        .filter(member -> !LeavingMembers.in(image).includes(member))
                        .sorted()
                        .limit(MAX_TRIED)
                        .filter(member -> servesOn(instance, member))
                        .filter(member ->
                                ApartBreaks.ofMoves(image, Map.of(InstanceKey.of(instance), member))
                                        .isEmpty())
                        .findFirst();
    }

    private boolean servesOn(Instance instance, String member) {
        var starts = StartForecast.ofMoves(image);
        starts.add(instance, List.of(member), ArrivalMode.STARTED);
        return starts.risks().stream().allMatch(risk -> risk.hazard() == Hazard.NEIGHBOURS);
    }

    private static Phrase whyStopped(InstanceForecast instance) {
        if (instance.destination() instanceof Destination.NoMemberFits) {
            return Phrase.of("plan.effect.why.noTarget");
        }
        return switch (instance.why()) {
            case Reason.DeviceCannotMove(var device, _, var tie) ->
                    Phrase.of("plan.effect.tie." + tie, device);
            case Reason.DiskMayMove(var device, _) -> Phrase.of("plan.effect.why.disk", device);
            case Reason.OwnSetting(var value) -> Phrase.of("plan.effect.why.setting", value);
            case Reason.RequestedMode _ -> Phrase.of("plan.effect.why.mode");
            case Reason.OnlyMember _, Reason.Automatic _, Reason.StatefulMigration _ ->
                    Phrase.of("plan.effect.why.noTarget");
        };
    }

    private static Effect stopped(InstanceKey key, String reason) {
        return Effect.stopped(Affected.of(key)).because(Phrase.of("plan.effect.why." + reason));
    }

    private List<Remark> grounds(Class<? extends Caution> type) {

        return forecast.cautions().stream()
                .filter(type::isInstance)
                .flatMap(caution -> CautionTexts.remark(forecast.member(), caution).stream())
                .toList();
    }
}
