package dev.pileus.model.change.briefing;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.ShownRemarks;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the briefing above the steps of a plan.
public final class PlanBriefings {

    private PlanBriefings() {}

    /// Returns the briefing of a plan that has not run.
    ///
    /// @param sheet the plan's own sheet
    /// @param backups the age of the backups of what the plan destroys
    public static Briefing of(
            PlannedChange plan,
            PlanSheet sheet,
            List<Remark> backups,
            ClusterImage image,
            Messages messages) {
        var obstacles = plan.obstacles();
        if (plan.waits()) {
            var reads = new Phrase.Joined(" ", obstacles.stream().map(Remark::headline).toList());
            var head = new Remark(Tone.ACCENT, reads, Phrase.of("effect.waits"));
            return Briefing.under(head, List.of(), List.of());
        }
        var effects = plan.effects(image);
        var remarks =
                Stream.of(sheet.verdicts(), sheet.remarks(), backups)
                        .flatMap(List::stream)
                        .filter(remark -> !obstacles.contains(remark))
                        .toList();
        if (!obstacles.isEmpty()) {
            return ofRefused(obstacles, effects, remarks, messages);
        }
        var briefing = Briefing.of(effects, remarks, messages);
        var lines = new ArrayList<>(briefing.lines());
        // A verdict and the age of a backup stay in sight, even if they are no warnings.
        var notes = new ArrayList<Remark>();
        for (var note : briefing.notes()) {
            if (backups.contains(note) || sheet.verdicts().contains(note)) {
                lines.add(Briefing.Line.of(note));
            } else {
                notes.add(note);
            }
        }
        var head =
                plan.isDestructive() && effects.isEmpty()
                        ? Remark.danger("effect.undeclared")
                        : briefing.head();
        return Briefing.under(head, lines, notes);
    }

    /// Returns the obstacles of a plan, and the lines that offer a remedy. Its other effects are
    /// left out, since they change with whatever removes an obstacle.
    public static Briefing ofRefused(
            List<Remark> obstacles, List<Effect> effects, List<Remark> remarks, Messages messages) {
        var lines =
                Stream.concat(
                        ShownRemarks.of(obstacles, messages).stream().map(Briefing.Line::of),
                        EffectTexts.lines(effects).stream()
                                .filter(line -> line.remedy().isPresent()));
        return Briefing.under(
                Remark.danger("effect.blocked"),
                lines.toList(),
                ShownRemarks.of(remarks, messages));
    }

    /// Returns the briefing of a plan that has begun. It has only notes, since effects follow from
    /// the state that the plan is changing.
    public static Briefing ofBegun(PlanSheet sheet, Messages messages) {
        var remarks = Stream.concat(sheet.verdicts().stream(), sheet.remarks().stream()).toList();
        return Briefing.under(
                new Remark(Tone.NEUTRAL, Phrase.verbatim("")),
                List.of(),
                ShownRemarks.of(remarks, messages));
    }
}
