package dev.pileus.model.change.briefing;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.Recheck;
import dev.pileus.model.change.briefing.Briefing.Line;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Builds the briefing of a plan's result.
public final class ResultBriefings {

    private ResultBriefings() {}

    /// Returns the briefing of a result, which begins with what is down.
    ///
    /// @param remedies returns what starts an instance that is down, if the caller can offer that
    public static Briefing of(
            Outcome outcome, Function<InstanceKey, Optional<Effect.Remedy>> remedies) {
        var remarks = new ArrayList<>(new LinkedHashSet<>(outcome.remarks()));
        var head = remarks.removeFirst();
        var down = outcome.findings().stream().filter(ResultFinding::down).toList();
        if (Recheck.suits(outcome)) {
            remarks.addFirst(outcome.report().orElseThrow().problems().getFirst().remark());
            var headline =
                    down.isEmpty()
                            ? head.headline()
                            : Phrase.of("readback.down", down.size(), head.headline());
            head = new Remark(head.tone(), headline, Phrase.of("readback.sent"));
        }
        var lines = new ArrayList<Line>();
        for (var finding : down) {
            if (remarks.remove(finding.remark())) {
                var outage = instance(finding).flatMap(key -> outage(key, remedies));
                lines.add(new Line(finding.remark(), List.of(), outage.stream().toList()));
            }
        }
        remarks.stream().map(Line::of).sorted(Line.WORST_FIRST).forEach(lines::add);
        return Briefing.under(head, lines, List.of());
    }

    private static Optional<Effect> outage(
            InstanceKey key, Function<InstanceKey, Optional<Effect.Remedy>> remedies) {
        var stopped = Effect.stopped(Affected.of(key));
        return remedies.apply(key).map(start -> stopped.withRemedy(start.title(), start.request()));
    }

    /// Returns the instances that do not run although they should.
    public static List<InstanceKey> down(Outcome outcome) {
        return outcome.findings().stream()
                .filter(ResultFinding::down)
                .flatMap(finding -> instance(finding).stream())
                .toList();
    }

    private static Optional<InstanceKey> instance(ResultFinding finding) {
        return finding.instance().map(id -> new InstanceKey(id.project(), id.name()));
    }

    /// Returns the state to show in each row. A row whose result has a problem gets no tick.
    public static Map<Object, State> states(Outcome outcome) {
        var states = new HashMap<>(outcome.states());
        for (var finding : outcome.findings().reversed()) {
            if (finding.isProblem()) {
                var word = finding.down() ? "down" : finding.kind().name();
                var state = new State(Phrase.of("readback.row." + word), finding.remark().tone());
                Stream.concat(finding.row().stream(), instance(finding).stream())
                        .filter(row ->
                                outcome.states().getOrDefault(row, State.DONE).tone() == Tone.OK)
                        .forEach(row -> states.put(row, state));
            }
        }
        return states;
    }
}
