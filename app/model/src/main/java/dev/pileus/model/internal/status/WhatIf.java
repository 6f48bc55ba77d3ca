package dev.pileus.model.internal.status;

import dev.pileus.model.plan.FailureImpact;
import dev.pileus.model.plan.internal.ServiceDoubts;
import dev.pileus.model.services.internal.HostServices;
import dev.pileus.model.services.internal.ServiceAnswer;
import dev.pileus.model.status.FailureTexts;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// The words of "What if it fails?", with the answer of each service on the failing hosts.
///
/// @param lines one for each effect; the first is the headline
public record WhatIf(Tone tone, List<Phrase> lines) {
    public static WhatIf of(ClusterImage image, Collection<String> failing, FailureImpact impact) {
        var rest =
                new FailureImpact(
                        impact.votes(),
                        impact.before(),
                        impact.after(),
                        impact.instances(),
                        impact.stopped(),
                        impact.shared(),
                        impact.images(),
                        impact.imagesKnown(),
                        impact.healing(),
                        impact.doubts().stream()
                                .filter(doubt -> ServiceDoubts.service(doubt).isEmpty())
                                .toList());
        var lines = new ArrayList<>(FailureTexts.lines(rest));
        var objections = HostServices.objections(image, failing).values();
        var outages =
                objections.stream().filter(ServiceAnswer::isNo).map(ServiceAnswer::ground).toList();
        lines.addAll(
                1,
                objections.stream().filter(one -> !one.isNo()).map(ServiceAnswer::ground).toList());
        lines.addAll(FailureTexts.tone(rest) == Tone.DANGER ? 1 : 0, outages);
        LostVolumes.describe(image, Set.copyOf(failing)).ifPresent(lines::add);
        return new WhatIf(outages.isEmpty() ? FailureTexts.tone(impact) : Tone.DANGER, lines);
    }

    public Phrase sentences() {
        return new Phrase.Joined(" ", lines);
    }
}
