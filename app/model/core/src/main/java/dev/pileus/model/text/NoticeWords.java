package dev.pileus.model.text;

import dev.pileus.cloud.Notice;
import java.util.List;
import java.util.function.Function;

/// Translates a [Notice] (a localizable message of the cloud module) into the console's language.
/// Phrases of equal notices are equal.
public record NoticeWords(Notice notice) implements Function<Messages, String> {
    public static Phrase of(Notice notice) {
        return new Phrase.Told(new NoticeWords(notice));
    }

    /// Returns one phrase that joins the texts of several notices with spaces.
    public static Phrase of(List<Notice> notices) {
        return new Phrase.Joined(" ", notices.stream().map(NoticeWords::of).toList());
    }

    /// Returns the localized text of the notice. For symbolic messages, which serve for comparison,
    /// returns only the key, since the arguments may be measurements.
    @Override
    public String apply(Messages messages) {
        return messages.isSymbolic() ? notice.key() : notice.text(messages.language().locale());
    }
}
