package dev.pileus.desktop.content;

import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;

/// A property of an entity: the message key of its name, and a value that may be empty.
public record Fact(String titleKey, Phrase value) {
    public static Fact of(String titleKey, String value) {
        return new Fact(titleKey, Phrase.verbatim(value));
    }

    public Line in(Messages messages) {
        return new Line(messages.text(titleKey), messages.text(value));
    }

    /// A property's name and value as text in the user's language.
    public record Line(String title, String value) {}
}
