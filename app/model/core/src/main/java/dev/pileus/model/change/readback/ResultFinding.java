package dev.pileus.model.change.readback;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// The result of checking one [Postcondition]. Its texts must hold no secret.
///
/// @param text what was found; for a difference, with the expected and the actual value
/// @param detail the remedy for a difference, or why the result is not confirmed; may be empty
/// @param open whether the postcondition is read again, until its timeout makes this finding final
/// @param instance the instance that it concerns; never one of another cluster than the plan's
/// @param row the key of the table row that it concerns: a step, or an instance of an evacuation or
///   restore
/// @param down whether an instance is known not to run although it should
public record ResultFinding(
        Kind kind,
        Phrase text,
        Phrase detail,
        boolean open,
        Optional<InstanceId> instance,
        Optional<Object> row,
        boolean down) {
    private static final Phrase NONE = Phrase.verbatim("");

    public ResultFinding(Kind kind, Phrase text, Phrase detail, boolean open) {
        this(kind, text, detail, open, Optional.empty(), Optional.empty(), false);
    }

    public record InstanceId(String project, String name) {}

    /// The kinds of findings, the most serious first.
    public enum Kind {
        /// The result differs in a way that needs action.
        DIFFERS(Tone.DANGER),
        NOT_CONFIRMED(Tone.CAUTION),
        /// The result differs harmlessly.
        NOTED(Tone.CAUTION),
        HOLDS(Tone.OK);

        private final Tone tone;

        Kind(Tone tone) {
            this.tone = tone;
        }
    }

    /// Returns the finding that a result holds, in the words of [Postcondition#expected].
    public static ResultFinding holds() {
        return holds(NONE);
    }

    public static ResultFinding holds(Phrase text) {
        return new ResultFinding(Kind.HOLDS, text, NONE, false);
    }

    public static ResultFinding noted(Phrase text) {
        return new ResultFinding(Kind.NOTED, text, NONE, false);
    }

    public static ResultFinding differs(Phrase text, Phrase remedy) {
        return new ResultFinding(Kind.DIFFERS, text, remedy, false);
    }

    public static ResultFinding notConfirmed(Phrase text, Phrase reason) {
        return new ResultFinding(Kind.NOT_CONFIRMED, text, reason, false);
    }

    /// Returns the finding that an expected result could not be checked. Quotes the expectation,
    /// which alone would read as a confirmation.
    public static ResultFinding unchecked(Phrase expected, Phrase reason) {
        return notConfirmed(Phrase.of("readback.unread", expected), reason);
    }

    /// Returns this finding as one that may still change, such as an address that is not yet there.
    public ResultFinding soFar() {
        return new ResultFinding(kind, text, detail, true, instance, row, down);
    }

    public ResultFinding about(String project, String name) {
        var id = new InstanceId(project, name);
        return new ResultFinding(kind, text, detail, open, Optional.of(id), row, down);
    }

    public ResultFinding inRow(Object key) {
        return new ResultFinding(kind, text, detail, open, instance, Optional.of(key), down);
    }

    public ResultFinding downIf(boolean isDown) {
        return new ResultFinding(kind, text, detail, open, instance, row, isDown);
    }

    /// Returns whether the plan does not count as done because of this finding.
    public boolean isProblem() {
        return kind == Kind.DIFFERS || kind == Kind.NOT_CONFIRMED;
    }

    public Remark remark() {
        return new Remark(kind.tone, text, detail);
    }

    ResultFinding orText(Phrase expected) {
        return text.equals(NONE)
                ? new ResultFinding(kind, expected, detail, open, instance, row, down)
                : this;
    }
}
