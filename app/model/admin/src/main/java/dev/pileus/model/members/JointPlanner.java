package dev.pileus.model.members;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.QuorumReader;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceProjection;
import dev.pileus.model.forecast.maintenance.Obstacle;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.placement.LeavingMembers;
import dev.pileus.model.forecast.placement.PlacementForecast;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.members.JointPlan.Part;
import dev.pileus.model.members.MemberRequest.Evacuate;
import dev.pileus.model.members.MemberRequest.EvacuateSeveral;
import dev.pileus.model.members.MemberRequest.RestoreSeveral;
import dev.pileus.model.members.maintenance.MaintenanceEffects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiFunction;

/// Computes a [JointPlan]. Each member gets its usual plan, from the cluster as the earlier members
/// will have left it. Use it for one order of the members only.
final class JointPlanner {
    private final List<Part> parts = new ArrayList<>();
    private final List<Part> skipped = new ArrayList<>();
    private final List<Remark> refusals = new ArrayList<>();

    /// The instances that the parts so far move or start.
    private final List<InstanceKey> started = new ArrayList<>();

    /// The members whose evacuation lets the server send an instance to a later one.
    private final List<String> leaking = new ArrayList<>();

    private ClusterImage image;

    /// Plans the members in this order.
    ///
    /// @param single computes a [MaintenancePlan], or its refusal
    private JointPlanner(
            ClusterImage before,
            List<String> order,
            BiFunction<String, ClusterImage, PlannedChange> single) {
        image = MoveMark.withoutTemporary(before);
        for (var member : order) {
            var plan = single.apply(member, image);
            if (plan instanceof RefusedPlan(var draft, var reason, _)) {
                refusals.add(reason);
                plan = draft;
            }
            add(((MaintenancePlan) plan).withoutServices(), order);
        }
    }

    /// Returns the members of a request, each once.
    ///
    /// @throws IllegalArgumentException if there is none
    static List<String> distinct(List<String> members) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException("The request names no member");
        }
        return members.stream().distinct().toList();
    }

    static PlannedChange evacuation(EvacuateSeveral request, PlanFacts facts) {
        var members = request.members();
        var before = ReplicaReadiness.inform(facts);
        var leaving = new LeavingMembers(members);
        BiFunction<String, ClusterImage, PlannedChange> single =
                (member, image) ->
                        new Evacuate(member, request.mode(), request.staying())
                                .draft(facts.at(image.withObservation(leaving)), request::leaving);
        var planner = new JointPlanner(before, members, single);
        if (!planner.leaking.isEmpty()) {
            // The server chooses no member that is evacuated by then.
            var order = new ArrayList<>(members);
            order.removeAll(planner.leaking);
            order.addAll(planner.leaking);
            planner = new JointPlanner(before, order, single);
        }
        var quorum = QuorumReader.together(before, planner.image, members);
        var leader = before.leader().map(MemberImage::name).orElse("");
        var verdict = QuorumTexts.together(JointPlan.names(members), leader, quorum);
        return planner.plan(
                request,
                List.of(verdict),
                MaintenanceEffects.onDatabase(members, quorum, verdict).stream().toList(),
                ServiceWarnings.ofEvacuation(before, members));
    }

    static PlannedChange restore(RestoreSeveral request, PlanFacts facts) {
        return new JointPlanner(
                        ReplicaReadiness.inform(facts),
                        request.members(),
                        (member, image) ->
                                MaintenancePlan.restore(
                                                image, member, request.mode(), "", facts.commands())
                                        .orRefused(image))
                .plan(request, List.of(), List.of(), ServiceWarnings.NONE);
    }

    private void add(MaintenancePlan plan, List<String> members) {
        var forecast = plan.forecast();
        if (forecast.obstacles().stream().anyMatch(JointPlanner::isDone)) {
            skipped.add(new Part(plan, List.of()));
            return;
        }
        var services = forecast.claim().services();
        var awaited = started.stream().filter(key -> isReplica(key, services)).distinct().toList();
        parts.add(new Part(plan, awaited));
        if (forecast instanceof EvacuationForecast evacuation) {
            refuseLeak(evacuation, members);
        }
        InstanceGoal.of(forecast).stream()
                .filter(goal -> goal.power() == InstanceGoal.Power.UP)
                .forEach(goal -> started.add(goal.key()));
        if (forecast.canRun()) {
            image = MaintenanceProjection.after(image, forecast);
        }
    }

    private static boolean isDone(Obstacle obstacle) {
        return obstacle instanceof Obstacle.AlreadyEvacuated
                || obstacle instanceof Obstacle.NotEvacuated;
    }

    private boolean isReplica(InstanceKey instance, List<String> services) {
        return !Collections.disjoint(ApartRules.services(image, List.of(instance)), services);
    }

    /// Refuses an evacuation that leaves an instance to the server while another of the members is
    /// online and could take it. No request keeps the server from choosing that member.
    private void refuseLeak(EvacuationForecast forecast, List<String> members) {
        var placement =
                new PlacementForecast(image, forecast.member(), ServerRules.of(image.server()));
        var instances = new ArrayList<InstanceKey>();
        var targets = new TreeSet<String>();
        for (var planned : forecast.instances()) {
            if (forecast.move(planned.key()).isEmpty()
                    && (planned.action().moves() || planned.leaves())
                    && planned.meanwhile() != UserImpact.DELETED) {
                var eligible = placement.eligibility(image.instance(planned.key()).orElseThrow());
                var later = eligible.names().stream().filter(members::contains).toList();
                if (!later.isEmpty()) {
                    instances.add(planned.key());
                    targets.addAll(later);
                }
            }
        }
        if (!instances.isEmpty()) {
            leaking.add(forecast.member());
            refusals.add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of(
                                    "plan.joint.byServer",
                                    InstanceTexts.names(instances),
                                    JointPlan.names(List.copyOf(targets))),
                            Phrase.of("plan.joint.byServer.detail")));
        }
    }

    /// Returns the plan. If no member needs a change, that is its obstacle.
    private PlannedChange plan(
            MemberRequest request,
            List<Remark> quorum,
            List<Effect> database,
            ServiceWarnings services) {
        var plan =
                new JointPlan(
                        request,
                        List.copyOf(parts.isEmpty() ? skipped : parts),
                        parts.isEmpty() ? List.of() : skipped.stream().map(Part::member).toList(),
                        quorum,
                        database,
                        services);
        return refusals.isEmpty() ? plan : RefusedPlan.of(plan, refusals.getFirst());
    }
}
