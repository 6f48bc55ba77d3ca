package dev.pileus.model.rolling.plan;

import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The preconditions of a rolling maintenance step, evaluated from one reading of the cluster. The
/// administrator may override some unmet ones, but never those that protect the database quorum,
/// Ceph's availability or instances that the step would break.
public final class Gates {
    private final RunSurvey survey;
    private final RollingRequest request;
    private final RunBaseline baseline;
    private final List<Gate> gates = new ArrayList<>();
    private final Set<String> acceptable = new HashSet<>();
    private final boolean readable;
    private boolean firm;
    private boolean needsAnswer;

    public Gates(RunSurvey survey, RollingRequest request, RunBaseline baseline) {
        this.survey = survey;
        this.request = request;
        this.baseline = baseline;
        var doubts = survey.doubts();
        readable = doubts.isEmpty();
        if (!readable) {
            var why =
                    survey.image().link() instanceof Link.Interrupted interrupted
                            ? LinkTexts.message(interrupted.trouble())
                            : DoubtTexts.of(doubts);
            add(Gate.unknown(Gate.Kind.CLUSTER, Phrase.of("rollingrun.gate.unreadable", why)));
        }
    }

    public RunSurvey survey() {
        return survey;
    }

    RollingRequest request() {
        return request;
    }

    public RunBaseline baseline() {
        return baseline;
    }

    public boolean isReadable() {
        return readable;
    }

    public List<Gate> list() {
        return List.copyOf(gates);
    }

    public boolean allPassed() {
        return Gate.allPassed(gates);
    }

    /// Returns whether an unmet precondition needs the administrator's answer, so that waiting
    /// would not help.
    public boolean needsAnswer() {
        return needsAnswer;
    }

    /// Adds a precondition that the administrator cannot override.
    public void add(Gate gate) {
        gates.add(gate);
        firm |= !gate.isPassed();
    }

    /// Adds an unmet precondition that the administrator may override.
    ///
    /// @param keys the identifiers of the problems, which an override records as accepted in the
    ///   [RunBaseline]; if empty, no override is offered
    public void add(Gate gate, Collection<String> keys) {
        gates.add(gate);
        acceptable.addAll(keys);
        firm |= keys.isEmpty();
    }

    /// Adds an unmet precondition that pauses the run at once, without the usual wait.
    public void ask(Phrase why, Set<String> keys) {
        add(Gate.open(Gate.Kind.CLUSTER, why), keys);
        needsAnswer = true;
    }

    /// Returns the [Hold] that pauses the run, with the unmet preconditions and the administrator's
    /// choices.
    public Hold hold(List<String> members, Step step, boolean maySkip) {
        var remarks =
                gates.stream()
                        .filter(gate -> !gate.isPassed())
                        .map(gate -> new Remark(Tone.CAUTION, gate.text()))
                        .toList();
        var choices = new ArrayList<>(List.of(Choice.RESUME));
        if (!firm) {
            choices.add(needsAnswer ? 0 : 1, Choice.APPROVE);
        }
        if (maySkip && !members.isEmpty()) {
            choices.add(Choice.SKIP);
        }
        return new Hold(
                needsAnswer && !firm ? Hold.Kind.CAUTION : Hold.Kind.GATE,
                members,
                step,
                remarks,
                Map.of(),
                choices,
                firm ? Set.of() : acceptable);
    }
}
