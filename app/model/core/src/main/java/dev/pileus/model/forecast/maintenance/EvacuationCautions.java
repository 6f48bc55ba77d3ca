package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.VoterGuard;
import dev.pileus.model.forecast.maintenance.Caution.Refusal;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.LeavingMembers;
import dev.pileus.model.forecast.placement.ScriptletResult;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import dev.pileus.model.forecast.placement.Uncertainty;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the warnings for an evacuation plan, the most serious first.
final class EvacuationCautions {
    private final List<Caution> cautions = new ArrayList<>();
    private final EvacuationForecaster inputs;
    private final List<InstanceForecast> forecasts;

    private EvacuationCautions(EvacuationForecaster inputs, List<InstanceForecast> forecasts) {
        this.inputs = inputs;
        this.forecasts = forecasts;
    }

    static List<Caution> of(
            EvacuationForecaster inputs, List<InstanceForecast> forecasts, QuorumForecast quorum) {
        var reader = new EvacuationCautions(inputs, forecasts);
        reader.failures();
        reader.scriptletFailures();
        reader.scriptletDoubts();
        reader.targets();
        reader.downtime();
        reader.members();
        reader.origins();
        reader.database(quorum);
        return reader.cautions;
    }

    private void failures() {
        var instances = inputs.instances();
        var deleted = meanwhile(UserImpact.DELETED);
        if (!deleted.isEmpty()) {
            cautions.add(new Caution.Deleted(deleted));
        }
        for (var refusal : Refusal.values()) {
            var refused =
                    which(one ->
                            Optional.ofNullable(instances.get(one.key()))
                                    .flatMap(it ->
                                            RefusedActions.of(inputs.image(), it, one.action()))
                                    .filter(refusal::equals)
                                    .isPresent());
            if (!refused.isEmpty()) {
                cautions.add(new Caution.Refused(refused, refusal));
            }
        }
        var stuck = which(one -> one.destination() instanceof Destination.NoMemberFits);
        if (!stuck.isEmpty()) {
            cautions.add(
                    new Caution.NoTarget(
                            stuck,
                            inputs.rules().noTarget(),
                            meanwhile(UserImpact.STOPPED_BY_FAILURE)));
        }
    }

    /// Adds a caution for the instances for which the placement scriptlet certainly fails or, if
    /// there are none, may fail.
    private void scriptletFailures() {
        for (boolean certain : List.of(true, false)) {
            var failing = new LinkedHashMap<InstanceKey, ScriptletVerdict>();
            forecasts.forEach(one ->
                    one.scriptlet()
                            .filter(verdict -> verdict.result() instanceof ScriptletResult.Fails)
                            .filter(verdict -> verdict.doubt().isEmpty() == certain)
                            .ifPresent(verdict -> failing.put(one.key(), verdict)));
            if (!failing.isEmpty()) {
                var first = failing.firstEntry().getValue();
                cautions.add(
                        new Caution.ScriptletFailure(
                                List.copyOf(failing.keySet()),
                                first.result(),
                                first.doubt(),
                                inputs.rules().migratesAfterFailure(),
                                meanwhile(UserImpact.STOPPED_BY_FAILURE)));
                return;
            }
        }
    }

    /// Adds a caution for each reason why the placement scriptlet's targets are uncertain. Skips
    /// instances whose possible targets are all known, since plans without a scriptlet do not warn
    /// of those either.
    private void scriptletDoubts() {
        for (var why : Uncertainty.values()) {
            var unsure =
                    which(one ->
                            !(one.destination() instanceof Destination.OneOf)
                                    && one.scriptlet()
                                            .filter(it ->
                                                    !(it.result() instanceof ScriptletResult.Fails))
                                            .flatMap(ScriptletVerdict::doubt)
                                            .equals(Optional.of(why)));
            if (!unsure.isEmpty()) {
                cautions.add(new Caution.ScriptletDoubt(unsure, why));
            }
        }
    }

    private void targets() {
        for (var cause : Destination.Cause.values()) {
            var destination = new Destination.NotPredictable(cause);
            var unknown =
                    which(one ->
                            one.destination().equals(destination) && one.scriptlet().isEmpty());
            if (!unknown.isEmpty()) {
                cautions.add(new Caution.NotPredictable(unknown, cause));
            }
        }
    }

    private void downtime() {
        var stops = meanwhile(UserImpact.STOPPED_UNTIL_RESTORE);
        if (!stops.isEmpty()) {
            cautions.add(new Caution.Stops(stops));
        }
        var starts = meanwhile(UserImpact.STARTS_THERE);
        if (!starts.isEmpty()) {
            cautions.add(new Caution.Starts(starts));
        }
    }

    private void members() {
        if (image().members().size() == 1) {
            cautions.add(new Caution.SingleMember());
        } else if (others().noneMatch(other -> other.condition() == MemberStatus.ONLINE)) {
            cautions.add(new Caution.LastOnlineMember());
        }
        var maintenance =
                others().filter(other -> other.condition().inMaintenance())
                        .map(MemberImage::name)
                        .toList();
        if (!maintenance.isEmpty()) {
            cautions.add(new Caution.OthersInMaintenance(maintenance));
        }
    }

    private void origins() {
        inputs.instances().values().stream()
                .filter(one ->
                        !Origins.of(one).isEmpty() && !Origins.of(one).equals(inputs.member()))
                .collect(
                        Collectors.groupingBy(
                                Origins::of,
                                TreeMap::new,
                                Collectors.mapping(InstanceKey::of, Collectors.toList())))
                .forEach((origin, instances) ->
                        cautions.add(new Caution.OriginElsewhere(instances, origin)));
    }

    private void database(QuorumForecast quorum) {
        if (quorum.now().holds() && !new VoterGuard(image(), inputs.member()).canSpare()) {
            cautions.add(new Caution.WoundedQuorum(quorum));
        }
        var doubts =
                Stream.of(
                                Doubt.aboutQuorum(image()).stream(),
                                others().filter(other -> other.condition() == MemberStatus.ONLINE)
                                        .flatMap(other -> Doubt.about(other).stream()),
                                Doubt.aboutInstances(image(), image().instancesOn(inputs.member()))
                                        .stream(),
                                Stream.of(Part.PROJECTS, Part.NETWORKS, Part.POOLS)
                                        .flatMap(part -> Doubt.about(image(), part).stream()))
                        .flatMap(each -> each)
                        .filter(doubt ->
                                !(doubt instanceof Doubt.Unread
                                        || doubt instanceof Doubt.Restricted))
                        .distinct()
                        .toList();
        if (!doubts.isEmpty()) {
            cautions.add(new Caution.Uncertain(doubts));
        }
        if (!image().unread().isEmpty()) {
            cautions.add(new Caution.StaleImage());
        }
    }

    private ClusterImage image() {
        return inputs.image();
    }

    /// Returns the members that the plan does not evacuate.
    private Stream<MemberImage> others() {
        var leaving = LeavingMembers.in(image());
        return image().members().stream()
                .filter(other ->
                        !other.name().equals(inputs.member()) && !leaving.includes(other.name()));
    }

    private List<InstanceKey> meanwhile(UserImpact meanwhile) {
        return which(one -> one.meanwhile() == meanwhile);
    }

    private List<InstanceKey> which(Predicate<InstanceForecast> test) {
        return forecasts.stream().filter(test).map(InstanceForecast::key).toList();
    }

    /// Detects actions that servers refuse for a running instance, which aborts the evacuation.
    static final class RefusedActions {
        private RefusedActions() {}

        static Optional<Refusal> of(
                ClusterImage image, Instance instance, EvacuationAction action) {
            if (!instance.isUp()) {
                return Optional.empty();
            }
            boolean stateful =
                    Flags.isOn(instance.setting(ActionRule.STATEFUL_MIGRATION))
                            && !image.capabilities()
                                    .instances()
                                    .needsRestartToMigrateLive(instance);
            return switch (action) {
                case STATEFUL_STOP ->
                        stateful ? Optional.empty() : Optional.of(Refusal.NOT_STATEFUL);
                case LIVE_MIGRATE -> live(instance, stateful);
                case MIGRATE, REFRESH_MIGRATE, STOP, FORCE_STOP -> Optional.empty();
            };
        }

        /// Returns whether the server is certain to refuse the action. For the live migration of a
        /// container it is not certain, since the API does not show whether the host has CRIU; but
        /// LXD 6.9 has none for containers.
        static boolean isCertain(ClusterImage image, Instance instance, EvacuationAction action) {
            return of(image, instance, action)
                    .filter(one ->
                            one == Refusal.NOT_STATEFUL
                                    || image.capabilities().instances().refusesLiveContainers())
                    .isPresent();
        }

        private static Optional<Refusal> live(Instance instance, boolean stateful) {
            if (!instance.isVirtualMachine()) {
                return Optional.of(Refusal.LIVE_CONTAINER);
            }
            return stateful ? Optional.empty() : Optional.of(Refusal.NOT_STATEFUL);
        }
    }
}
