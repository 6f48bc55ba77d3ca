package dev.pileus.model.text;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A text that is localized only when it is displayed. Models hold phrases, so that the window can
/// be redrawn in another language from the same models.
public sealed interface Phrase {
    String in(Messages messages);

    /// Returns the phrase for a resource bundle key. Arguments that are phrases, instants or
    /// durations are formatted in the same language.
    static Phrase of(String key, Object... arguments) {
        return new Keyed(key, List.of(arguments));
    }

    /// Returns a phrase that is never translated, such as a name, an address or a server message.
    static Phrase verbatim(String text) {
        return new Verbatim(text);
    }

    /// Joins the first `most` names with `between`, and appends the number of omitted names if any.
    static Phrase firstOf(List<String> names, int most, String between) {
        var parts = new ArrayList<>(names.stream().limit(most).map(Phrase::verbatim).toList());
        if (names.size() > most) {
            parts.add(more(names.size() - most));
        }
        return parts.size() == 1 ? parts.getFirst() : new Joined(between, parts);
    }

    /// Returns the phrase that ends a list from which `count` items are omitted.
    static Phrase more(int count) {
        return of("shell.more", count);
    }

    /// A resource bundle key with its format arguments.
    record Keyed(String key, List<Object> arguments) implements Phrase {
        public Keyed {
            arguments = List.copyOf(arguments);
        }

        @Override
        public String in(Messages messages) {
            var parts = new Object[arguments.size()];
            Arrays.setAll(parts, index -> said(arguments.get(index), messages));
            return messages.text(key, parts);
        }

        private static Object said(Object part, Messages messages) {
            return switch (part) {
                case Phrase phrase -> phrase.in(messages);
                case Instant moment -> messages.moments().at(moment);
                case Duration duration -> messages.moments().duration(duration);
                default -> part;
            };
        }
    }

    /// A text that is the same in every language.
    record Verbatim(String text) implements Phrase {
        @Override
        public String in(Messages messages) {
            return text;
        }
    }

    /// A time of day, with the date where that is not today.
    record Moment(Instant at) implements Phrase {
        @Override
        public String in(Messages messages) {
            return messages.moments().at(at);
        }
    }

    /// A date and time in full.
    record FullMoment(Instant at) implements Phrase {
        @Override
        public String in(Messages messages) {
            return messages.moments().full(at);
        }
    }

    /// A date, formatted without the time of day.
    record Day(Instant at) implements Phrase {
        @Override
        public String in(Messages messages) {
            return messages.moments().date(at);
        }
    }

    /// A byte count, formatted in binary units.
    record Bytes(long amount) implements Phrase {
        @Override
        public String in(Messages messages) {
            return messages.quantities().bytes(amount);
        }
    }

    /// Several phrases, concatenated with a separator. A comma or semicolon takes the language's
    /// form.
    record Joined(String between, List<Phrase> parts) implements Phrase {
        public Joined {
            parts = List.copyOf(parts);
        }

        @Override
        public String in(Messages messages) {
            return parts.stream()
                    .map(part -> part.in(messages))
                    .filter(text -> !text.isEmpty() || !between.equals(" "))
                    .collect(Collectors.joining(messages.separator(between)));
        }
    }

    /// The reason for a failure together with the HTTP request that failed. As one text it reads
    /// `reason (request)`; a view may instead show the request on a line of its own.
    ///
    /// @param request the method, URL and status
    record Failed(Phrase reason, String request) implements Phrase {
        @Override
        public String in(Messages messages) {
            return reason.in(messages) + " (" + request + ")";
        }
    }

    /// A phrase computed by a function, for cases that one key cannot express, such as a choice
    /// among several texts.
    record Told(Function<Messages, String> words) implements Phrase {
        @Override
        public String in(Messages messages) {
            return words.apply(messages);
        }
    }
}
