package dev.pileus.model.instances.spice;

import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;

/// A text as keystrokes, or the reason why it cannot be typed. A text is never typed with gaps,
/// since a command that lacks a character is another command.
public sealed interface TypedText {
    int MAX_LENGTH = 4096;

    /// The keystrokes for the whole text.
    record Keys(List<Keystroke> strokes) implements TypedText {
        public Keys {
            strokes = List.copyOf(strokes);
        }
    }

    /// A text of which nothing may be typed.
    record Refused(Phrase reason) implements TypedText {}

    static TypedText of(String text, GuestLayout layout) {
        if (text.length() > MAX_LENGTH) {
            return new Refused(Phrase.of("screen.paste.long", MAX_LENGTH));
        }
        var strokes = new ArrayList<Keystroke>();
        for (int character : text.replace("\r\n", "\n").codePoints().toArray()) {
            var keys = layout.strokes(character);
            if (keys.isEmpty()) {
                return new Refused(
                        Phrase.of("screen.untypable", describe(character), layout.title()));
            }
            strokes.addAll(keys);
        }
        return new Keys(strokes);
    }

    private static String describe(int character) {
        var number = "U+%04X".formatted(character);
        return Character.isISOControl(character)
                ? number
                : "“" + Character.toString(character) + "” (" + number + ")";
    }
}
