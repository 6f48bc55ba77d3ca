package dev.pileus.model.change;

import dev.pileus.model.change.Briefing.Line;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.request.InstanceRequest;
import dev.pileus.model.request.Requests;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides what users read first of a plan's result.
public final class ResultBriefings {

    private ResultBriefings() {}

    /// Returns the briefing of a result, which begins with what is down.
    ///
    /// @param image the current state, in which a remedy must still be needed
    public static Briefing of(RunResult result, ClusterImage image) {
        var remarks = new ArrayList<>(new LinkedHashSet<>(result.outcome().remarks()));
        var head = remarks.removeFirst();
        var down = result.findings().stream().filter(ResultFinding::down).toList();
        if (Recheck.suits(result)) {
            remarks.addFirst(result.report().orElseThrow().problems().getFirst().remark());
            var headline =
                    down.isEmpty()
                            ? head.headline()
                            : Phrase.of("readback.down", down.size(), head.headline());
            head = new Remark(head.tone(), headline, Phrase.of("readback.sent"));
        }
        var lines = new ArrayList<Line>();
        for (var finding : down) {
            if (remarks.remove(finding.remark())) {
                lines.add(new Line(finding.remark(), List.of(), outage(finding, image)));
            }
        }
        remarks.stream().map(Line::of).sorted(Line.WORST_FIRST).forEach(lines::add);
        return Briefing.under(head, lines, List.of());
    }

    private static List<Effect> outage(ResultFinding finding, ClusterImage image) {
        return instance(finding)
                .filter(key ->
                        image.instance(key).filter(PowerChange.Power.START::suits).isPresent())
                .map(ResultBriefings::stopped)
                .stream()
                .toList();
    }

    private static Effect stopped(InstanceKey key) {
        var start = Requests.of(InstanceRequest.ChangePower.start(List.of(key)));
        return Effect.stopped(Affected.of(key)).withRemedy(Phrase.of("readback.start"), start);
    }

    /// Returns the instances that do not run although they should.
    public static List<InstanceKey> down(RunResult result) {
        return result.findings().stream()
                .filter(ResultFinding::down)
                .flatMap(finding -> instance(finding).stream())
                .toList();
    }

    private static Optional<InstanceKey> instance(ResultFinding finding) {
        return finding.instance().map(id -> new InstanceKey(id.project(), id.name()));
    }

    /// Returns the state to show in each row. A row whose result has a problem gets no tick.
    public static Map<Object, State> states(RunResult result) {
        var states = new HashMap<>(result.outcome().states());
        for (var finding : result.findings().reversed()) {
            if (finding.isProblem()) {
                var word = finding.down() ? "down" : finding.kind().name();
                var state = new State(Phrase.of("readback.row." + word), finding.remark().tone());
                Stream.concat(finding.row().stream(), instance(finding).stream())
                        .filter(row ->
                                result.outcome().states().getOrDefault(row, State.DONE).tone()
                                        == Tone.OK)
                        .forEach(row -> states.put(row, state));
            }
        }
        return states;
    }
}
