package dev.pileus.desktop.wizards;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;

/// A coloured message about the input, such as a validation error.
public record Note(Tone tone, Phrase text) {
    /// The note that a form hides.
    public static final Note NONE = new Note(Tone.NEUTRAL, Phrase.verbatim(""));

    /// Returns a note of one message, whose key and arguments are those of [Phrase#of].
    public static Note danger(String key, Object... arguments) {
        return new Note(Tone.DANGER, Phrase.of(key, arguments));
    }

    public static Note caution(String key, Object... arguments) {
        return new Note(Tone.CAUTION, Phrase.of(key, arguments));
    }

    public static Note neutral(String key, Object... arguments) {
        return new Note(Tone.NEUTRAL, Phrase.of(key, arguments));
    }
}
