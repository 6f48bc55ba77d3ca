package dev.pileus.model.members.maintenance;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.change.briefing.Briefing.Line;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.RebootWords;
import dev.pileus.model.forecast.status.VerdictRow;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what users read first of the answer to "Safe to reboot?".
public final class VerdictBriefings {

    private VerdictBriefings() {}

    /// Returns the services that object, the effects of the evacuation, and the services that
    /// agree.
    public static Briefing of(MemberVerdict verdict, ClusterImage image, Messages messages) {

        // The database answers for itself.
        var effects =
                verdict.evacuation().stream()
                        .flatMap(forecast -> MaintenanceEffects.of(forecast, image).stream())
                        .filter(effect -> !effect.subject().equals(Affected.DATABASE))
                        .toList();
        var risks = verdict.risks().stream().map(StartRisk::remark).toList();
        var rows =
                VerdictRow.of(verdict).stream()
                        .filter(row -> row.answer() != Answer.AFTER_EVACUATION || effects.isEmpty())
                        .map(row -> line(row, messages.moments().now()))
                        .collect(Collectors.partitioningBy(Line::isWarning));
        var lines =
                Stream.of(
                                rows.get(true),
                                introduction(verdict, effects),
                                Briefing.of(effects, risks, messages).lines(),
                                rows.get(false))
                        .flatMap(List::stream)
                        .toList();
        return Briefing.under(head(verdict, effects), lines, List.of());
    }

    /// Keeps the effects from being read as those of a reboot, if the headline names no evacuation.
    private static List<Line> introduction(MemberVerdict verdict, List<Effect> effects) {
        return effects.isEmpty() || VerdictRow.isYes(verdict)
                ? List.of()
                : List.of(Line.of(Remark.neutral("services.price.otherwise")));
    }

    /// Names the price of the evacuation in place of a yes. What will happen comes before what may.
    private static Remark head(MemberVerdict verdict, List<Effect> effects) {
        var answer = VerdictRow.headline(verdict);
        var worst =
                effects.stream()
                        .filter(effect -> effect.kind().isLasting())
                        .min(
                                Comparator.comparing((Effect effect) -> !effect.certain())
                                        .thenComparing(Effect::kind))
                        .orElse(null);
        if (worst == null || verdict.answer() != Answer.AFTER_EVACUATION) {
            return answer;
        }
        var price = worst.kind().concernsData() ? worst.kind() : Effect.Kind.DOWN;
        return new Remark(
                worst.tone(),
                Phrase.of("services.price." + price + (worst.certain() ? "" : ".may")),
                verdict.rivals().isEmpty()
                        ? Phrase.of("services.price.first")
                        : answer.sentences());
    }

    /// Says the ground itself; the line's colour is the answer.
    private static Line line(VerdictRow row, Instant now) {
        var source =
                row.at().isEmpty()
                        ? Phrase.verbatim("")
                        : new Phrase.Joined(" ", List.of(row.title(), row.age(now)));
        return Line.of(new Remark(RebootWords.tone(row.answer()), row.ground(), source));
    }
}
