package dev.pileus.model.internal.briefing;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.internal.backup.job.BackupAge;
import dev.pileus.model.internal.effect.Briefing;
import dev.pileus.model.internal.text.ShownRemarks;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.stream.Stream;

/// Decides what users read first of a plan.
public final class PlanBriefings {

    private PlanBriefings() {}

    /// Returns the briefing of a plan that has not run. Its obstacles come before its effects.
    ///
    /// @param sheet the plan's own sheet
    public static Briefing of(
            PlannedChange plan, PlanSheet sheet, ClusterImage image, Messages messages) {
        var effects = PlanEffects.of(plan, image);
        var obstacles = plan.obstacles();
        var backups = BackupAge.of(plan, image, messages.moments().now());
        var remarks =
                Stream.of(sheet.verdicts(), sheet.remarks(), backups)
                        .flatMap(List::stream)
                        .filter(remark -> !obstacles.contains(remark))
                        .toList();
        var briefing = Briefing.of(effects, remarks, messages);
        if (!obstacles.isEmpty()) {
            var lines = ShownRemarks.of(obstacles, messages).stream().map(Briefing.Line::of);
            return briefing.under(Tone.DANGER, Phrase.of("effect.blocked"), lines.toList());
        }
        return plan.isDestructive() && effects.isEmpty()
                ? briefing.under(Tone.DANGER, Phrase.of("effect.undeclared"), List.of())
                : briefing;
    }
}
