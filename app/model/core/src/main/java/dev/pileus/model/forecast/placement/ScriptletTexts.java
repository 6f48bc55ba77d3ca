package dev.pileus.model.forecast.placement;

import dev.pileus.model.text.Phrase;
import java.util.Locale;

/// Formats what a scriptlet does as phrases.
public final class ScriptletTexts {
    private static final int LONGEST_MESSAGE = 200;

    private ScriptletTexts() {}

    /// Describes a scriptlet's result with the line that decided it, e.g. `line 7:
    /// set_target("node5")`.
    public static Phrase of(ScriptletResult result) {
        return switch (result) {
            case ScriptletResult.Chose(var member, var line) ->
                    atLine(line, Phrase.verbatim("set_target(\"" + member + "\")"));
            case ScriptletResult.LeftToServer() -> Phrase.of("placement.why.noChoice");
            case ScriptletResult.Fails(var message, var line) ->
                    atLine(line, Phrase.verbatim(shortened(message)));
            case ScriptletResult.Unknown(var why, var line) -> atLine(line, brief(why));
        };
    }

    /// Returns why a scriptlet's target is uncertain, in a few words for a table cell.
    public static Phrase brief(Uncertainty doubt) {
        return Phrase.of("placement.brief." + word(doubt));
    }

    /// Explains in whole sentences why a scriptlet's target is uncertain.
    public static Phrase explained(Uncertainty doubt) {
        return Phrase.of("placement.doubt." + word(doubt));
    }

    /// Puts a line number before a text, unless it is 0.
    public static Phrase atLine(int line, Phrase text) {
        return line == 0 ? text : Phrase.of("placement.line", Integer.toString(line), text);
    }

    private static String shortened(String message) {
        var text = message.replaceFirst("^Failed (to run|initializing): ", "").replace('\n', ' ');
        return text.length() > LONGEST_MESSAGE ? text.substring(0, LONGEST_MESSAGE) + "…" : text;
    }

    private static String word(Uncertainty doubt) {
        return doubt.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
