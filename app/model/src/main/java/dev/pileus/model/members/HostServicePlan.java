package dev.pileus.model.members;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Affecting;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanWrapper;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The evacuation or removal of a member, with what the services on its host say about it.
///
/// @param warnings shown before the plan runs, and again once it has
/// @param outage the statement to confirm if the plan itself cuts networks off
public record HostServicePlan(
        PlannedChange draft, List<Remark> warnings, Optional<Phrase> outage, List<Effect> cutOff)
        implements PlannedChange, PlanWrapper, Affecting {
    public static PlannedChange evacuation(PlannedChange draft, ClusterImage image, String member) {
        var answers = HostServices.forReboot(image, List.of(member));
        answers.values().removeIf(ServiceAnswer::isYes);
        return of(
                draft,
                cutOff(Effect.Kind.DOWN_UNTIL_RESTORE, image, member),
                answers,
                one ->
                        new Remark(
                                one.tone(),
                                Phrase.of("services.plan.keepOn", member),
                                one.ground()));
    }

    /// A service's yes is about a reboot, so a removal also warns of those that have said yes.
    public static PlannedChange removal(PlannedChange draft, ClusterImage image, String member) {
        var answers = HostServices.without(image, List.of(member));
        answers.entrySet()
                .removeIf(one ->
                        one.getValue().isYes()
                                && (one.getKey().equals(HostServices.OVN_GATEWAYS)
                                        || !one.getKey().needsAsking(image, member)));
        return of(
                draft,
                cutOff(Effect.Kind.DOWN, image, member),
                answers,
                one ->
                        new Remark(
                                one.isNo() ? Tone.DANGER : Tone.CAUTION,
                                one.ground(),
                                Phrase.of("services.plan.stays", member)));
    }

    private static List<Effect> cutOff(Effect.Kind kind, ClusterImage image, String member) {
        return UplinkGateways.cutOff(image, List.of(member)).stream()
                .map(Affected.Type.NETWORK::named)
                .map(network -> Effect.of(kind, network, "services.plan.cutOff"))
                .toList();
    }

    private static PlannedChange of(
            PlannedChange draft,
            List<Effect> cutOff,
            Map<HostService, ServiceAnswer> answers,
            Function<ServiceAnswer, Remark> warning) {
        // The drafts speak of the Ceph that Pileus has set up.
        answers.remove(HostServices.MANAGED_CEPH);
        if (answers.isEmpty() || !draft.obstacles().isEmpty()) {
            return draft;
        }
        var gateways = Optional.ofNullable(answers.remove(HostServices.OVN_GATEWAYS));
        var grounds =
                gateways.map(answer -> new Remark(answer.tone(), answer.ground())).stream()
                        .toList();
        var warnings = Stream.concat(grounds.stream(), answers.values().stream().map(warning));
        return new HostServicePlan(
                draft,
                warnings.toList(),
                gateways.filter(ServiceAnswer::isNo).map(_ -> Phrase.of("services.plan.outage")),
                cutOff.stream().map(effect -> effect.withGrounds(grounds)).toList());
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return Stream.concat(cutOff.stream(), draft.effects(image).stream()).toList();
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        var sheet = draft.sheet(messages);
        return new PlanSheet(
                sheet.title(),
                sheet.subtitle(),
                sheet.verdicts(),
                sheet.heads(),
                sheet.rows(),
                sheet.nothing(),
                sheet.after(),
                both(warnings, sheet.remarks()),
                sheet.commands(),
                new PlanSheet.Approval(
                        sheet.approval().title(),
                        true,
                        sheet.approval().destructive() || outage.isPresent(),
                        acknowledgement().map(messages::text).orElse("")));
    }

    @Override
    public List<Remark> verdicts() {
        return draft.verdicts();
    }

    @Override
    public List<Remark> cautions() {
        return both(warnings, draft.cautions());
    }

    @Override
    public List<DataIdentity> destroys(ClusterImage image) {
        return draft.destroys(image);
    }

    @Override
    public boolean isDestructive() {
        return draft.isDestructive();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Stream.concat(draft.acknowledgement().stream(), outage.stream())
                .reduce((one, other) -> new Phrase.Joined(" ", List.of(one, other)));
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public Optional<Phrase> activity() {
        return draft.activity();
    }

    @Override
    public Map<Object, PlanSheet.State> states(ClusterImage now) {
        return draft.states(now);
    }

    @Override
    public Outcome run(StepContext context, PlannedChange.Progress progress) {
        var outcome = draft.run(context, progress);
        return outcome.isDone()
                ? new Outcome(
                        true,
                        both(outcome.remarks(), warnings),
                        outcome.states(),
                        outcome.followUp())
                : outcome;
    }

    private static List<Remark> both(List<Remark> first, List<Remark> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
