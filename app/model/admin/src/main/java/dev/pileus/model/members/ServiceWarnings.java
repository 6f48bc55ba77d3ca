package dev.pileus.model.members;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What the services on a member's host say about its evacuation or removal.
///
/// @param remarks shown before the plan runs, and again once it has
/// @param outage the statement to confirm if the plan itself cuts networks off
/// @param effects the networks that are cut off
public record ServiceWarnings(List<Remark> remarks, Optional<Phrase> outage, List<Effect> effects) {

    public static final ServiceWarnings NONE =
            new ServiceWarnings(List.of(), Optional.empty(), List.of());

    static ServiceWarnings ofEvacuation(ClusterImage image, List<String> members) {
        var answers = HostServices.forReboot(image, members);
        answers.values().removeIf(ServiceAnswer::isYes);
        return of(
                cutOff(Effect.Kind.DOWN_UNTIL_RESTORE, image, members),
                answers,
                answer ->
                        new Remark(
                                answer.tone(),
                                Phrase.of("services.plan.keepOn", String.join(", ", members)),
                                answer.ground()));
    }

    /// A service's yes is about a reboot, so a removal also warns of those that have said yes.
    static ServiceWarnings ofRemoval(ClusterImage image, String member) {
        var answers = HostServices.without(image, List.of(member));
        answers.entrySet()
                .removeIf(entry ->
                        entry.getValue().isYes()
                                && (entry.getKey().equals(HostServices.OVN_GATEWAYS)
                                        || !entry.getKey().needsAsking(image, member)));
        return of(
                cutOff(Effect.Kind.DOWN, image, List.of(member)),
                answers,
                answer ->
                        new Remark(
                                answer.isNo() ? Tone.DANGER : Tone.CAUTION,
                                answer.ground(),
                                Phrase.of("services.plan.stays", member)));
    }

    private static List<Effect> cutOff(Effect.Kind kind, ClusterImage image, List<String> members) {
        return UplinkGateways.cutOff(image, members).stream()
                .map(Affected.Type.NETWORK::named)
                .map(network -> Effect.of(kind, network, "services.plan.cutOff"))
                .toList();
    }

    private static ServiceWarnings of(
            List<Effect> cutOff,
            Map<HostService, ServiceAnswer> answers,
            Function<ServiceAnswer, Remark> warning) {
        // The plans themselves speak of the Ceph that Pileus has set up.
        answers.remove(HostServices.MANAGED_CEPH);
        if (answers.isEmpty()) {
            return NONE;
        }
        var gateways = Optional.ofNullable(answers.remove(HostServices.OVN_GATEWAYS));
        var grounds =
                gateways.map(answer -> new Remark(answer.tone(), answer.ground())).stream()
                        .toList();
        return new ServiceWarnings(
                Stream.concat(grounds.stream(), answers.values().stream().map(warning)).toList(),
                gateways.filter(ServiceAnswer::isNo).map(_ -> Phrase.of("services.plan.outage")),
                cutOff.stream().map(effect -> effect.withGrounds(grounds)).toList());
    }

    /// Returns a plan's own statement to confirm, followed by that of the outage.
    Optional<Phrase> acknowledgement(Optional<Phrase> own) {
        return Stream.concat(own.stream(), outage.stream())
                .reduce((first, second) -> new Phrase.Joined(" ", List.of(first, second)));
    }

    /// Repeats the warnings after a success, since the host is often switched off next.
    Outcome addTo(Outcome outcome) {
        if (!outcome.isDone()) {
            return outcome;
        }
        var all = Stream.concat(outcome.remarks().stream(), remarks.stream()).toList();
        return new Outcome(true, all, outcome.states(), outcome.followUp());
    }
}
