package dev.pileus.model.history;

import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.history.RecordedEntry.Reported;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Represents the console's own work as history entries that every release can read: as an event
/// whose action begins with `console-`, and whose changes hold its texts in each language.
public final class WorkEntries {
    private static final String PREFIX = "console-";
    private static final String TITLE = "title_";
    private static final String DETAIL = "detail_";

    private WorkEntries() {}

    /// Returns the event of a run's progress; empty if there is nothing to tell.
    public static Optional<WorkEvent> event(RunProgress run) {
        if (run.stage() == RunProgress.Stage.UNKNOWN
                || (run.stage() == RunProgress.Stage.NEXT_TURN && !run.paused())) {
            return Optional.empty();
        }
        var title = Phrase.of("ownwork.run", run.headline(run.since()));
        return Optional.of(
                WorkEvent.of("run-progress", run.paused() ? Tone.CAUTION : Tone.NEUTRAL, title)
                        .about(run.members())
                        .withTime(run.since()));
    }

    /// Converts an event to an entry.
    ///
    /// @param filter removes the secrets from a text
    public static RecordedEntry entry(WorkEvent event, Instant now, UnaryOperator<String> filter) {
        var texts = new ArrayList<ValueChange>();
        for (var language : Language.values()) {
            // A clock in the past makes the texts give each time with its date.
            var messages =
                    new Messages(language, Clock.fixed(Instant.EPOCH, ZoneId.systemDefault()));
            var detail =
                    filter.apply(messages.text(event.detail()))
                            + " "
                            + filter.apply(messages.text(event.error()));
            texts.add(
                    new ValueChange(
                            TITLE + language.code(),
                            "",
                            filter.apply(messages.text(event.title())),
                            false));
            texts.add(new ValueChange(DETAIL + language.code(), "", detail.strip(), false));
        }
        var kind =
                event.member().isEmpty() ? HistorySubject.Kind.SERVER : HistorySubject.Kind.MEMBER;
        return RecordedEntry.of(
                        event.at().orElse(now),
                        event.tone(),
                        new Reported(PREFIX + event.action()),
                        new HistorySubject(kind, "", event.member()))
                .with(texts);
    }

    public static boolean isWork(RecordedEntry entry) {
        return entry.content() instanceof Reported(var action) && action.startsWith(PREFIX);
    }

    /// Returns the settings that any entry reports as changed.
    public static List<ValueChange> settings(RecordedEntry entry) {
        return isWork(entry) ? List.of() : entry.changes();
    }

    public static Phrase title(RecordedEntry entry) {
        return new Phrase.Told(new StoredText(entry, TITLE));
    }

    public static Optional<Phrase> detail(RecordedEntry entry) {
        var text = new StoredText(entry, DETAIL);
        return text.in(Language.ENGLISH).map(_ -> new Phrase.Told(text));
    }

    private record StoredText(RecordedEntry entry, String field)
            implements Function<Messages, String> {
        @Override
        public String apply(Messages messages) {
            return in(messages.language()).or(() -> in(Language.ENGLISH)).orElse("");
        }

        Optional<String> in(Language language) {
            return entry.changes().stream()
                    .filter(one -> one.key().equals(field + language.code()))
                    .map(ValueChange::after)
                    .filter(text -> !text.isEmpty())
                    .findFirst();
        }
    }
}
