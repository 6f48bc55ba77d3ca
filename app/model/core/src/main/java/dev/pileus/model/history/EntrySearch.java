package dev.pileus.model.history;

import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.text.Normalizer;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Matches entries against the words of a search, in both languages. Case and the width of Japanese
/// characters are ignored.
final class EntrySearch {
    private final List<String> words;
    private final List<Messages> languages;

    EntrySearch(String typed) {
        words = Stream.of(folded(typed).split("\\s+")).filter(word -> !word.isEmpty()).toList();
        languages =
                Stream.of(Language.values())
                        .map(language -> new Messages(language, Clock.systemUTC()))
                        .toList();
    }

    boolean matches(RecordedEntry entry) {
        if (words.isEmpty()) {
            return true;
        }
        var text = new StringBuilder(entry.author().name() + " " + entry.location());
        if (entry.content() instanceof RecordedEntry.Reported(var action)) {
            text.append(' ').append(action);
        }
        var title = EntryTexts.title(entry);
        var lines = EntryTexts.lines(entry);
        for (var messages : languages) {
            text.append(' ').append(messages.text(title));
            lines.forEach(line -> text.append(' ').append(messages.text(line)));
        }
        var all = folded(text.toString());
        return words.stream().allMatch(all::contains);
    }

    private static String folded(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
}
