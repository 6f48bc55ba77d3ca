package dev.pileus.model.join.cloud;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Converts the notices of a cluster build (information, warnings and errors) into localised texts.
public final class NoticeTexts {
    /// The maximum number of lines in one message box; further lines are only counted.
    private static final int MOST_LINES = 6;

    private NoticeTexts() {}

    public static Phrase of(Notice notice) {
        return new Phrase.Told(new Words(notice));
    }

    public static Phrase of(Throwable failure) {
        return failure instanceof CloudException expected
                ? of(expected.notice())
                : ErrorTexts.of(failure);
    }

    public static Remark remark(Notice notice) {
        var tone =
                switch (notice.level()) {
                    case INFO -> Tone.NEUTRAL;
                    case WARNING -> Tone.CAUTION;
                    case ERROR -> Tone.DANGER;
                };
        return new Remark(tone, of(notice));
    }

    /// Returns all notices, one per line.
    static Phrase lines(List<Notice> notices) {
        return new Phrase.Joined("\n", notices.stream().distinct().map(NoticeTexts::of).toList());
    }

    /// Returns the first few texts, one per line, and the number of the others.
    static Phrase firstLines(List<Phrase> lines) {
        var shown = new ArrayList<>(lines.stream().limit(MOST_LINES).toList());
        if (lines.size() > MOST_LINES) {
            shown.add(Phrase.more(lines.size() - MOST_LINES));
        }
        return new Phrase.Joined("\n", shown);
    }

    /// Localises a notice. It is a record so that the phrases of equal notices are equal.
    private record Words(Notice notice) implements Function<Messages, String> {
        @Override
        public String apply(Messages messages) {
            return notice.text(messages.language().locale());
        }
    }
}
