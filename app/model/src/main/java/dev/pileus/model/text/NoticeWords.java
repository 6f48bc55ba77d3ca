package dev.pileus.model.text;

import dev.pileus.cloud.Notice;
import java.util.List;
import java.util.function.Function;

/// Puts a notice of the cloud module into the console's language. Phrases of equal notices are
/// equal.
public record NoticeWords(Notice notice) implements Function<Messages, String> {
    public static Phrase of(Notice notice) {
        return new Phrase.Told(new NoticeWords(notice));
    }

    /// Returns the sentences of several notices.
    public static Phrase of(List<Notice> notices) {
        return new Phrase.Joined(" ", notices.stream().map(NoticeWords::of).toList());
    }

    /// The symbolic text lacks the arguments, which may be measurements.
    @Override
    public String apply(Messages messages) {
        return messages.isSymbolic() ? notice.key() : notice.text(messages.language().locale());
    }
}
