package dev.pileus.model.rolling.state;

import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Formats member, instance and step names for the messages of a rolling maintenance.
public final class Names {
    private static final int MOST = 6;

    private Names() {}

    public static Phrase of(List<String> names) {
        return Phrase.firstOf(names, MOST, ", ");
    }

    public static Phrase of(Step step) {
        return Phrase.of("rollingrun.step." + step.name());
    }

    public static Phrase ofPhrases(Collection<Phrase> texts) {
        var shown = new ArrayList<>(texts.stream().limit(MOST).toList());
        if (texts.size() > MOST) {
            shown.add(Phrase.more(texts.size() - MOST));
        }
        return new Phrase.Joined(" · ", shown);
    }

    public static List<String> ofMembers(List<MemberRun> members) {
        return members.stream().map(MemberRun::name).toList();
    }
}
