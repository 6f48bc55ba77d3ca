package dev.pileus.model.change.briefing;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;

/// Reads the briefing of a plan in tests.
public final class Briefings {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private Briefings() {}

    public static Briefing of(PlannedChange plan, ClusterImage image) {
        return PlanBriefings.of(plan, plan.sheet(ENGLISH), List.of(), image, ENGLISH);
    }

    /// Returns the line of each effect as `KIND statement reason`.
    public static List<String> effects(PlannedChange plan, ClusterImage image) {
        return EffectTexts.lines(plan.effects(image)).stream()
                .map(line ->
                        line.kind().orElseThrow() + " " + line.remark().sentences().in(ENGLISH))
                .toList();
    }
}
