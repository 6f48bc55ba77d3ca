package dev.pileus.model.change.readback;

import dev.pileus.model.change.readback.ResultFinding.Kind;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/// What the read-back of a plan has found.
///
/// @param findings the most serious first
/// @param postconditions those that were checked, with their baselines, to read them again
/// @param completed the plan's own remarks
public record ResultReport(
        List<ResultFinding> findings, List<Postcondition> postconditions, List<Remark> completed) {
    private static final int MOST_CONFIRMED = 3;

    public ResultReport {
        // Keeps one of the findings that say the same for several steps.
        var said = new HashSet<List<Object>>();
        findings =
                findings.stream()
                        .filter(finding -> said.add(List.of(finding.kind(), finding.remark())))
                        .sorted(Comparator.comparing(ResultFinding::kind))
                        .toList();
        postconditions = List.copyOf(postconditions);
        completed = List.copyOf(completed);
    }

    /// The outcome of a plan whose steps have all completed.
    public enum Verdict {
        /// No result differs harmfully, and all were read.
        AS_PLANNED,
        DIFFERS,
        NOT_CONFIRMED
    }

    public Verdict verdict() {
        if (!of(Kind.DIFFERS).isEmpty()) {
            return Verdict.DIFFERS;
        }
        return of(Kind.NOT_CONFIRMED).isEmpty() ? Verdict.AS_PLANNED : Verdict.NOT_CONFIRMED;
    }

    public boolean isAsPlanned() {
        return verdict() == Verdict.AS_PLANNED;
    }

    public List<ResultFinding> of(Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).toList();
    }

    /// Returns the findings that keep the plan from being done, the differences first.
    public List<ResultFinding> problems() {
        return findings.stream().filter(ResultFinding::isProblem).toList();
    }

    /// Returns the verdict in words.
    public Phrase headline() {
        return switch (verdict()) {
            case AS_PLANNED -> Phrase.of("readback.asPlanned");
            case DIFFERS -> Phrase.of("readback.differs", of(Kind.DIFFERS).size());
            case NOT_CONFIRMED -> Phrase.of("readback.notConfirmed");
        };
    }

    /// Returns the remarks of a plan that has completed its steps. A problem comes first, and
    /// replaces the plan's own message of success.
    public List<Remark> remarks() {
        var notes = of(Kind.NOTED).stream().map(ResultFinding::text).toList();
        var remarks = new ArrayList<Remark>();
        if (isAsPlanned()) {
            remarks.addAll(completed);
            if (!notes.isEmpty()) {
                remarks.set(0, withNotes(remarks.getFirst(), notes));
            }
            if (!postconditions.isEmpty()) {
                remarks.add(new Remark(Tone.OK, headline(), confirmed()));
            }
            return remarks;
        }
        var first = problems().getFirst().remark();
        remarks.add(new Remark(first.tone(), headline(), first.sentences()));
        findings.stream()
                .skip(1)
                .filter(finding -> finding.kind() != Kind.HOLDS)
                .forEach(finding -> remarks.add(finding.remark()));
        remarks.addAll(warnings());
        if (!of(Kind.HOLDS).isEmpty()) {
            remarks.add(new Remark(Tone.OK, Phrase.of("readback.rest"), confirmed()));
        }
        return remarks;
    }

    /// Returns the plan's own remarks other than its messages of success.
    public List<Remark> warnings() {
        return completed.stream().filter(remark -> remark.tone() != Tone.OK).toList();
    }

    private static Remark withNotes(Remark result, List<Phrase> notes) {
        var parts = new ArrayList<>(notes);
        if (!result.detail().equals(Phrase.verbatim(""))) {
            parts.add(result.detail());
        }
        return new Remark(
                result.tone() == Tone.DANGER ? Tone.DANGER : Tone.CAUTION,
                result.headline(),
                new Phrase.Joined(" ", parts));
    }

    private Phrase confirmed() {
        return brief(of(Kind.HOLDS).stream().map(ResultFinding::text).toList());
    }

    /// Joins the first few distinct sentences, and counts the others.
    private static Phrase brief(List<Phrase> sentences) {
        return new Phrase.Told(messages -> {
            var all = sentences.stream().map(messages::text).distinct().toList();
            var first = String.join(" ", all.stream().limit(MOST_CONFIRMED).toList());
            int omitted = all.size() - MOST_CONFIRMED;
            return omitted > 0 ? messages.text("readback.more", first, omitted) : first;
        });
    }
}
