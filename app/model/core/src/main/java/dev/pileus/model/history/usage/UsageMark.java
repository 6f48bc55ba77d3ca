package dev.pileus.model.history.usage;

import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Optional;

/// An event of the history that explains a change in usage.
///
/// @param major whether its label is preferred where several lie close together
public record UsageMark(Instant at, Phrase text, boolean major) {
    /// Returns the mark of a move, start, stop or restart, or of a member's change of status.
    public static Optional<UsageMark> of(RecordedEntry entry) {
        var moved = value(entry, "location").map(to -> Phrase.of("figures.mark.moved", to));
        if (moved.isEmpty()
                && entry.content().equals(new RecordedEntry.Reported("instance-migrated"))) {
            moved = Optional.of(Phrase.of("figures.mark.migrated"));
        }
        boolean major = moved.isPresent();
        return moved.or(() -> text(entry)).map(text -> new UsageMark(entry.at(), text, major));
    }

    private static Optional<Phrase> text(RecordedEntry entry) {
        if (entry.content() instanceof RecordedEntry.StatusChange change) {
            return Optional.of(Phrase.of("status.member." + EntryTexts.code(change.after())));
        }
        var event =
                entry.content() instanceof RecordedEntry.Reported(var action)
                        ? action
                        : value(entry, "status").orElse("");
        return switch (event) {
            case "instance-started", "Running" -> Optional.of(Phrase.of("figures.mark.started"));
            case "instance-stopped", "instance-shutdown", "Stopped" ->
                    Optional.of(Phrase.of("figures.mark.stopped"));
            case "instance-restarted" -> Optional.of(Phrase.of("figures.mark.restarted"));
            default -> Optional.empty();
        };
    }

    /// Returns the new value of a setting that had another one before.
    private static Optional<String> value(RecordedEntry entry, String key) {
        return entry.changes().stream()
                .filter(one -> one.key().equals(key))
                .filter(one -> !one.before().isEmpty() && !one.after().isEmpty())
                .map(RecordedEntry.ValueChange::after)
                .findFirst();
    }
}
