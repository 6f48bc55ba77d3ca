package dev.pileus.desktop.connections;

import dev.pileus.desktop.shell.Pill;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Builds the texts for the mark that the user gave a connection: its purpose, such as production,
/// and whether it is read-only.
public final class MarkTexts {
    private MarkTexts() {}

    /// Returns the badge for a connection's purpose and read-only flag, coloured by purpose; empty
    /// for an unmarked connection.
    public static Optional<Pill> pill(ConnectionMark mark) {
        var purpose = of(mark.purpose());
        var readOnly = Phrase.of("connect.mark.readOnly");
        var text =
                mark.readOnly()
                        ? mark.purpose() == Purpose.UNKNOWN
                                ? readOnly
                                : new Phrase.Joined(" · ", List.of(purpose, readOnly))
                        : purpose;
        return mark.equals(ConnectionMark.NONE)
                ? Optional.empty()
                : Optional.of(
                        new Pill(tone(mark.purpose()), text, text, Phrase.of("connect.mark.hint")));
    }

    public static Phrase of(Purpose purpose) {
        return Phrase.of("connect.mark." + purpose.name().toLowerCase(Locale.ROOT));
    }

    private static Tone tone(Purpose purpose) {
        return switch (purpose) {
            case PRODUCTION -> Tone.DANGER;
            case STAGING -> Tone.CAUTION;
            case TEST -> Tone.OK;
            case UNKNOWN -> Tone.NEUTRAL;
        };
    }
}
