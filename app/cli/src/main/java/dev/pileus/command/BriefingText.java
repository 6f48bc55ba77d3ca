package dev.pileus.command;

import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;

/// Formats the [Briefing] of a plan, a verdict or a result for a terminal.
final class BriefingText {

    private BriefingText() {}

    /// Returns the lines below the headline, with their grounds if details are wanted.
    static List<String> lines(Briefing briefing, Invocation invocation) {
        return lines(briefing, invocation.messages(), invocation.showsDetails());
    }

    static List<String> lines(Briefing briefing, Messages messages, boolean withGrounds) {
        var texts = new ArrayList<String>();
        // Repeats the headline if no other line would be labelled as a danger.
        boolean labelled =
                briefing.linesBelow().stream()
                        .anyMatch(line -> line.remark().tone() == Tone.DANGER);
        for (var line : labelled ? briefing.linesBelow() : briefing.lines()) {
            texts.add(remark(line.remark(), messages));
            if (withGrounds) {
                line.grounds()
                        .forEach(ground -> texts.add("    " + messages.text(ground.sentences())));
            }
        }
        return texts;
    }

    /// Labels a danger or a caution with a word where the window uses a colour.
    static String remark(Remark remark, Messages messages) {
        var text =
                (messages.text(remark.headline()) + "\n" + messages.text(remark.detail())).strip();
        return switch (remark.tone()) {
            case DANGER -> messages.text("command.tone.danger", text);
            case CAUTION -> messages.text("command.tone.caution", text);
            case NEUTRAL, ACCENT, OK -> text;
        };
    }
}
