package dev.pileus.model.forecast.status;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The words of "What if it fails?", with the answer of each service on the failing hosts.
///
/// @param lines one for each effect; the first is the headline
public record WhatIf(Tone tone, List<Phrase> lines) {
    private static final int NAMED = 20;

    public static WhatIf of(ClusterImage image, Collection<String> failing, FailureImpact impact) {
        var rest = impact.withoutServices();
        var lines = new ArrayList<>(FailureTexts.lines(rest));
        var objections = HostServices.objections(image, failing).values();
        var outages =
                objections.stream().filter(ServiceAnswer::isNo).map(ServiceAnswer::ground).toList();
        lines.addAll(
                1,
                objections.stream().filter(one -> !one.isNo()).map(ServiceAnswer::ground).toList());
        lines.addAll(FailureTexts.tone(rest) == Tone.DANGER ? 1 : 0, outages);
        LostVolumes.describe(image, Set.copyOf(failing)).ifPresent(lines::add);
        var tone = outages.isEmpty() ? FailureTexts.tone(impact) : Tone.DANGER;
        var stopped = stoppedServices(image, Set.copyOf(failing));
        if (stopped.isEmpty()) {
            return new WhatIf(tone, lines);
        }
        // Joins another outage in the headline, which is all that some views show.
        var text = Phrase.of("apart.fails", Phrase.firstOf(stopped, NAMED, ", "), stopped.size());
        lines.addFirst(
                tone == Tone.DANGER
                        ? new Phrase.Joined(" ", List.of(lines.removeFirst(), text))
                        : text);
        return new WhatIf(Tone.DANGER, lines);
    }

    /// Returns the rules that lose a replica, and have none that is known to run elsewhere.
    private static List<String> stoppedServices(ClusterImage image, Set<String> failing) {
        Predicate<Instance> stops =
                one -> failing.contains(one.location()) && one.statusCode() != StatusCode.STOPPED;
        Predicate<Instance> serves =
                one ->
                        one.isRunning()
                                && !failing.contains(one.location())
                                && image.member(one.location())
                                        .filter(member -> !member.reachability().hasFailed())
                                        .isPresent();
        return ApartRules.of(image).replicas().entrySet().stream()
                .filter(rule -> rule.getValue().stream().anyMatch(stops))
                .filter(rule -> rule.getValue().stream().noneMatch(serves))
                .map(rule -> rule.getKey().title())
                .distinct()
                .sorted()
                .toList();
    }

    public Phrase sentences() {
        return new Phrase.Joined(" ", lines);
    }
}
