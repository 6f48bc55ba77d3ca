package dev.pileus.model.members;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.expected.ExpectedMaintenance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast.ReturnForecast;
import dev.pileus.model.forecast.placement.LeavingMembers;
import dev.pileus.model.instances.move.ForcedRetry;
import dev.pileus.model.instances.mover.MoveBatch;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The evacuation or restore of several members: a [MaintenancePlan] for each, under one table, one
/// verdict and one claim. It ends at the first member that fails, since the plans of the later ones
/// count on its result.
///
/// @param request plans what a run has left to do
/// @param parts at least one, in the order in which they run
/// @param skipped the members of the request that need no change
/// @param quorum the verdict on all members being away together; empty for a restore
/// @param database the effects of that verdict
record JointPlan(
        MemberRequest request,
        List<Part> parts,
        List<String> skipped,
        List<Remark> quorum,
        List<Effect> database,
        ServiceWarnings services)
        implements PlannedChange {
    private static final int MEMBERS_NAMED = 6;

    /// The plan of one member.
    ///
    /// @param awaited the replicas that earlier parts move or start, and that must be ready before
    ///   this one stops another replica of their services
    record Part(MaintenancePlan plan, List<InstanceKey> awaited) {
        String member() {
            return plan.forecast().member();
        }
    }

    static Phrase names(List<String> members) {
        return Phrase.firstOf(members, MEMBERS_NAMED, ", ");
    }

    List<String> members() {
        return parts.stream().map(Part::member).toList();
    }

    Stream<MaintenancePlan> plans() {
        return parts.stream().map(Part::plan);
    }

    boolean evacuates() {
        return request instanceof MemberRequest.EvacuateSeveral;
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        return new JointTexts(this, messages).sheet();
    }

    @Override
    public List<Remark> verdicts() {
        if (!obstacles().isEmpty()) {
            return List.of();
        }
        var verdicts = new ArrayList<>(quorum);
        var ceph = parts.stream().filter(part -> part.plan().ceph()).map(Part::member).toList();
        if (!ceph.isEmpty()) {
            verdicts.add(Remark.caution("plan.result.ceph", names(ceph)));
        }
        return verdicts;
    }

    @Override
    public List<Remark> cautions() {
        return Stream.concat(
                        services.remarks().stream(),
                        plans().flatMap(plan -> plan.cautions().stream()))
                .distinct()
                .toList();
    }

    @Override
    public List<Remark> obstacles() {
        return plans().flatMap(plan -> plan.obstacles().stream()).distinct().toList();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return services.acknowledgement(
                plans().flatMap(plan -> plan.acknowledgement().stream())
                        .reduce((first, second) -> new Phrase.Joined(" ", List.of(first, second))));
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var seen = image.withObservation(new LeavingMembers(members()));
        var effects = new ArrayList<>(services.effects());
        plans().flatMap(plan -> plan.effects(seen).stream())
                .filter(effect -> !effect.subject().equals(Affected.DATABASE))
                .forEach(effects::add);
        effects.addAll(database);
        return effects;
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public boolean leadsWithTable() {
        return true;
    }

    @Override
    public Optional<WorkClaim> claim() {
        var claims = plans().map(plan -> plan.forecast().claim()).toList();
        var peers = claims.stream().flatMap(claim -> claim.peers().stream()).toList();
        var rules = claims.stream().flatMap(claim -> claim.services().stream()).toList();
        var keys = plans().flatMap(plan -> claimed(plan.forecast())).toList();
        return Optional.of(
                WorkClaim.of(claims.getFirst().kind(), members().toArray(String[]::new))
                        .withPeers(peers)
                        .withInstances(keys, rules));
    }

    private static Stream<InstanceKey> claimed(MaintenanceForecast forecast) {
        return switch (forecast) {
            case EvacuationForecast evacuation ->
                    evacuation.instances().stream().map(InstanceForecast::key);
            case RestoreForecast restore -> restore.returning().stream().map(ReturnForecast::key);
        };
    }

    @Override
    public Optional<Phrase> activity() {
        var key = evacuates() ? "activity.evacuating" : "activity.restoring";
        return Optional.of(Phrase.of(key, names(members())));
    }

    @Override
    public boolean needsWatching() {
        return plans().anyMatch(MaintenancePlan::needsWatching);
    }

    @Override
    public Map<Object, State> states(ClusterImage now) {
        var states = new HashMap<Object, State>();
        plans().forEach(plan -> states.putAll(plan.states(now)));
        return states;
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var states = new HashMap<Object, State>();
        var remarks = new ArrayList<>(List.of(completed(members(), Tone.OK)));
        Optional<FollowUp> followUp = Optional.empty();
        for (var part : parts) {
            var outcome =
                    hindrance(part, context)
                            .map(Outcome::failed)
                            .orElseGet(() -> part.plan().run(context, progress));
            states.putAll(outcome.states());
            followUp = outcome.followUp().isPresent() ? outcome.followUp() : followUp;
            if (!outcome.isDone()) {
                // The member's own retry would send instances to the later members.
                var forced = ForcedRetry.offer(context.forcedStops(), this::remainder);
                return new Outcome(
                        false,
                        endedAt(part, outcome.remarks()),
                        states,
                        forced.isPresent() ? forced : followUp);
            }
            remarks.addAll(outcome.remarks());
        }
        // The last part has just been read back, but the earlier members may have changed since.
        var earlier = plans().limit(parts.size() - 1L).map(MaintenancePlan::forecast);
        context.readBack().expect(earlier.map(ExpectedMaintenance::new).toList());
        return services.addTo(new Outcome(true, remarks, states, followUp));
    }

    /// Returns why a part must not begin. Blocks until the earlier parts are read back, and their
    /// replicas are ready.
    private Optional<List<Remark>> hindrance(Part part, StepContext context) {
        var headline =
                Phrase.of(
                        evacuates()
                                ? "plan.result.evacuate.notBegun"
                                : "plan.result.restore.notBegun",
                        part.member());
        try {
            var earlier = context.readBack().confirm();
            if (context.isStopped()) {
                throw new FailedException(Phrase.of("plan.stopped"));
            }
            if (!earlier.isAsPlanned()) {
                var remarks = new ArrayList<Remark>();
                remarks.add(new Remark(Tone.DANGER, headline, Phrase.of("plan.joint.differs")));
                earlier.problems().forEach(problem -> remarks.add(problem.remark()));
                return Optional.of(remarks);
            }
            part.awaited().forEach(replica -> MoveBatch.awaitReady(context, replica));
            return Optional.empty();
        } catch (ClientException | FailedException failure) {
            return Optional.of(List.of(new Remark(Tone.DANGER, headline, ErrorTexts.of(failure))));
        }
    }

    /// Returns the remarks of a failed part, followed by the members that are done and left.
    private List<Remark> endedAt(Part failed, List<Remark> failure) {
        var members = members();
        int index = members.indexOf(failed.member());
        var remarks = new ArrayList<>(failure);
        if (index > 0) {
            remarks.add(completed(members.subList(0, index), Tone.NEUTRAL));
        }
        var left = names(members.subList(index, members.size()));
        remarks.add(Remark.caution("plan.joint.left", left));
        return remarks;
    }

    private Remark completed(List<String> members, Tone tone) {
        var key = evacuates() ? "plan.joint.evacuated" : "plan.joint.restored";
        return new Remark(tone, Phrase.of(key, names(members), members.size()));
    }

    private PlannedChange remainder(ClusterImage image) {
        return request.draft(PlanFacts.of(image, parts.getFirst().plan().commands().remote()));
    }
}
