package dev.pileus.model.change.briefing;

import dev.pileus.model.change.Effect;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.ShownRemarks;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A plan, a verdict or a result as users read it: a headline, and one line for each effect, the
/// worst first. The window draws it, and the command line prints it.
///
/// @param headline empty if nothing needs attention
/// @param detail one sentence below the headline; may be empty
/// @param notes what is folded away with the steps
public record Briefing(
        Tone tone, Phrase headline, Phrase detail, List<Line> lines, List<Remark> notes) {

    public Briefing {
        lines = List.copyOf(lines);
        notes = List.copyOf(notes);
    }

    /// The effects of one kind and cause, or a remark that no effect stands for.
    ///
    /// @param remark what is always shown
    /// @param grounds what is shown on request
    public record Line(Remark remark, List<Remark> grounds, List<Effect> effects) {

        /// Orders by colour alone, and leaves the order within a colour as it is.
        public static final Comparator<Line> WORST_FIRST =
                Comparator.comparing(line -> line.remark.tone(), Effect.WORST_TONE_FIRST);

        public static Line of(Remark remark) {
            return new Line(remark, List.of(), List.of());
        }

        public boolean isWarning() {
            return remark.tone() == Tone.DANGER || remark.tone() == Tone.CAUTION;
        }

        public Optional<Effect.Kind> kind() {
            return effects.stream().findFirst().map(Effect::kind);
        }

        /// Returns the first remedy of the line's effects.
        public Optional<Effect.Remedy> remedy() {
            return effects.stream().flatMap(effect -> effect.remedy().stream()).findFirst();
        }
    }

    /// Arranges effects and remarks. A remark that is the ground of an effect is folded behind it;
    /// any other danger or caution keeps a line of its own.
    public static Briefing of(List<Effect> effects, List<Remark> remarks, Messages messages) {
        var folded = new HashSet<Remark>();
        effects.forEach(effect -> folded.addAll(effect.details()));
        var others = remarks.stream().filter(remark -> !folded.contains(remark)).toList();
        var lines = new ArrayList<>(EffectTexts.lines(effects));
        var notes = new ArrayList<Remark>();
        var warnings = new ArrayList<Remark>();
        for (var remark : ShownRemarks.of(others, messages)) {
            switch (remark.tone()) {
                case NEUTRAL -> notes.add(remark);
                case ACCENT, OK -> lines.add(withFoldedDetail(remark));
                case CAUTION, DANGER -> {
                    lines.add(Line.of(remark));
                    warnings.add(remark);
                }
            }
        }
        lines.sort(Line.WORST_FIRST);
        var tone = worstOf(lines).orElse(Tone.NEUTRAL);
        var headline = EffectTexts.headline(effects, warnings);
        return new Briefing(tone, headline, Phrase.verbatim(""), lines, notes);
    }

    private static Line withFoldedDetail(Remark remark) {
        var grounds =
                remark.detail().equals(Phrase.verbatim(""))
                        ? List.<Remark>of()
                        : List.of(new Remark(Tone.NEUTRAL, remark.detail()));
        return new Line(new Remark(remark.tone(), remark.headline()), grounds, List.of());
    }

    /// Returns lines in their given order under a headline of the caller's. Its colour is never
    /// better than that of a warning below it.
    public static Briefing under(Remark head, List<Line> lines, List<Remark> notes) {
        var warnings = lines.stream().filter(Line::isWarning);
        var tone = worstOf(Stream.concat(Stream.of(Line.of(head)), warnings).toList());
        return new Briefing(tone.orElseThrow(), head.headline(), head.detail(), lines, notes);
    }

    private static Optional<Tone> worstOf(List<Line> lines) {
        return lines.stream().map(line -> line.remark().tone()).min(Effect.WORST_TONE_FIRST);
    }

    /// Returns whether the steps are folded. Without an effect, they are all that a plan can tell.
    public boolean foldsSteps() {
        return worst().filter(kind -> kind != Effect.Kind.NOTE).isPresent();
    }

    /// Returns the lines to show below the headline. A first danger that is all of the headline is
    /// not repeated, unless a caution follows, which would then read as its reason. Nor is the
    /// reason that the effect above has just given.
    public List<Line> linesBelow() {
        var below = new ArrayList<Line>();
        var reason = Phrase.verbatim("");
        for (var line : withoutHeadline()) {
            var remark = line.remark();
            boolean repeats = line.kind().isPresent() && remark.detail().equals(reason);
            var brief = new Remark(remark.tone(), remark.headline());
            below.add(repeats ? new Line(brief, line.grounds(), line.effects()) : line);
            reason = remark.detail();
        }
        return below;
    }

    private List<Line> withoutHeadline() {
        if (lines.isEmpty() || (lines.size() > 1 && lines.get(1).remark().tone() == Tone.CAUTION)) {
            return lines;
        }
        var first = lines.getFirst().remark().headline();
        boolean repeats =
                lines.getFirst().equals(Line.of(new Remark(Tone.DANGER, first)))
                        && headline.equals(new Phrase.Joined(" ", List.of(first)));
        return repeats ? lines.subList(1, lines.size()) : lines;
    }

    public Remark head() {
        return new Remark(tone, headline, detail);
    }

    /// Returns the kind of the worst effect; empty if there is no effect.
    public Optional<Effect.Kind> worst() {
        return lines.stream().flatMap(line -> line.kind().stream()).min(Comparator.naturalOrder());
    }
}
