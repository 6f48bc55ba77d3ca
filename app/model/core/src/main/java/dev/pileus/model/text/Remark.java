package dev.pileus.model.text;

import java.util.List;

/// A verdict, caution, obstacle or result of a plan.
///
/// @param headline one sentence
/// @param detail the consequence or advice; may be empty
public record Remark(Tone tone, Phrase headline, Phrase detail) {
    public Remark(Tone tone, Phrase headline) {
        this(tone, headline, Phrase.verbatim(""));
    }

    /// Returns a remark of one message, whose key and arguments are those of [Phrase#of].
    public static Remark danger(String key, Object... arguments) {
        return new Remark(Tone.DANGER, Phrase.of(key, arguments));
    }

    public static Remark caution(String key, Object... arguments) {
        return new Remark(Tone.CAUTION, Phrase.of(key, arguments));
    }

    public static Remark neutral(String key, Object... arguments) {
        return new Remark(Tone.NEUTRAL, Phrase.of(key, arguments));
    }

    /// Returns the headline followed by the detail.
    public Phrase sentences() {
        return detail.equals(Phrase.verbatim(""))
                ? headline
                : new Phrase.Joined(" ", List.of(headline, detail));
    }
}
