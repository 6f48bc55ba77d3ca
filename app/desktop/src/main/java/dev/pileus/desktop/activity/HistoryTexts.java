package dev.pileus.desktop.activity;

import dev.pileus.desktop.activity.Activity.PastEvent;
import dev.pileus.desktop.shell.Problem;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.EventNames;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import dev.pileus.model.history.HistoryLine;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.history.UnnamedVolumes;
import dev.pileus.model.history.WorkEntries;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Converts history entries to lines of the activity pane.
final class HistoryTexts {
    /// The most members or requestors that a line names.
    private static final int NAMED = 2;

    private HistoryTexts() {}

    static PastEvent row(HistoryLine line, KnownNames names) {
        var entry = line.entry();
        boolean token =
                names.operation(entry.subject().name()).filter(KnownNames.Named::token).isPresent();
        return new PastEvent(
                Long.toString(entry.number()),
                entry.at(),
                token ? Phrase.of("activity.event.token-ended") : what(entry),
                detail(line, names),
                entry.severity().tone(),
                problem(entry));
    }

    /// Words a stored entry as its event was worded when it arrived, and adds the changed values.
    static PastEvent row(RecordedEntry entry) {
        var title = what(entry);
        var time = new Problem.Fact(Phrase.of("activity.fact.time"), new Phrase.Moment(entry.at()));
        return new PastEvent(
                "recorded-" + entry.id(),
                entry.at(),
                title,
                detail(entry),
                entry.tone(),
                Optional.of(EntryTexts.message(entry))
                        .filter(words -> entry.tone() == Tone.DANGER && !words.isEmpty())
                        .map(words -> new Problem(title, words, List.of(time), Optional.empty())));
    }

    /// Describes an outage that was under way when the cluster was opened, so that its beginning is
    /// not known.
    static PastEvent earlierOutage(HistoryEntry entry, Trouble trouble) {
        var title = Phrase.of("activity.unconnected");
        return new PastEvent(
                Long.toString(entry.number()),
                entry.at(),
                title,
                Phrase.of("activity.unconnected.since", entry.at(), LinkTexts.cause(trouble)),
                entry.severity().tone(),
                Optional.of(new Problem(title, trouble.words(), List.of(), Optional.empty())));
    }

    private static Phrase what(RecordedEntry entry) {
        return switch (entry.content()) {
            case RecordedEntry.Reported(var action) when !WorkEntries.isWork(entry) ->
                    EventNames.action(action);
            case RecordedEntry.FailedOperation(var work, var _, var _) when !work.isEmpty() ->
                    Phrase.of("activity.failed", WorkTexts.title(work, entry.subject().name()));
            default -> EntryTexts.title(entry);
        };
    }

    private static Phrase detail(RecordedEntry entry) {
        if (entry.content() instanceof RecordedEntry.StatusChange(var _, var _, var message)) {
            return States.remark(message);
        }
        var author = entry.author().name();
        var parts = new ArrayList<Phrase>();
        if (entry.content() instanceof RecordedEntry.Reported(var action)
                && !WorkEntries.isWork(entry)) {
            // A stored entry holds the names of certificates already.
            subject(action, entry.subject(), new KnownNames()).ifPresent(parts::add);
            if (!entry.location().isEmpty()) {
                parts.add(Phrase.of("activity.on", entry.location()));
            }
        } else if (author.isEmpty()) {
            return EntryTexts.summary(entry);
        }
        if (!author.isEmpty()) {
            parts.add(Phrase.of("activity.by", author));
        }
        if (!entry.changes().isEmpty()) {
            parts.add(EntryTexts.summary(entry));
        }
        return new Phrase.Joined(" · ", parts);
    }

    private static Phrase what(HistoryEntry entry) {
        return switch (entry.occurrence()) {
            case Occurrence.Told(var action) -> EventNames.action(action);
            case Occurrence.StatusChanged(var _, var after, var _) ->
                    Phrase.of(
                            "activity.turned",
                            entry.subject().name(),
                            Phrase.of("status.member." + after.name().toLowerCase(Locale.ROOT)));
            case Occurrence.LeaderMoved _ -> Phrase.of("activity.leads", entry.subject().name());
            case Occurrence.OperationFailed(var work, var _) ->
                    Phrase.of("activity.failed", WorkTexts.title(work));
            case Occurrence.ConnectionLost _ -> Phrase.of("activity.lost");
            case Occurrence.ConnectionBack() -> Phrase.of("activity.back");
        };
    }

    private static Phrase detail(HistoryLine line, KnownNames names) {
        return switch (line.entry().occurrence()) {
            case Occurrence.Told(var action) -> told(action, line, names);
            case Occurrence.StatusChanged(var _, var _, var message) -> States.remark(message);
            case Occurrence.LeaderMoved(var before) -> Phrase.of("activity.led", before);
            case Occurrence.OperationFailed(var _, var error) -> Phrase.verbatim(error);
            case Occurrence.ConnectionLost(var trouble) -> LinkTexts.cause(trouble);
            case Occurrence.ConnectionBack() -> Phrase.verbatim("");
        };
    }

    /// Describes a lifecycle event's subject, location and requestor.
    private static Phrase told(String action, HistoryLine line, KnownNames names) {
        var parts = new ArrayList<Phrase>();
        subject(action, line.entry().subject(), names).ifPresent(parts::add);
        if (line.locations().size() > NAMED) {
            parts.add(Phrase.of("activity.onMany", line.locations().size()));
        } else if (!line.locations().isEmpty()) {
            parts.add(Phrase.of("activity.on", String.join(", ", line.locations())));
        }
        if (!line.users().isEmpty()) {
            var users = line.users().stream().map(names::client).distinct().toList();
            parts.add(Phrase.of("activity.by", Phrase.firstOf(users, NAMED, ", ")));
        }
        return new Phrase.Joined(" · ", parts);
    }

    /// Names an event's subject. That of the cluster's own events is only a part of their URL.
    private static Optional<Phrase> subject(
            String action, HistorySubject subject, KnownNames names) {
        if (action.startsWith("operation-") || action.equals("token-ended")) {
            return names.operation(subject.name()).flatMap(KnownNames.Named::title);
        }
        var name =
                switch (subject.kind()) {
                    case CERTIFICATE -> names.client(subject.name());
                    case WARNING -> "";
                    case OTHER -> action.startsWith("cluster-") ? "" : EventNames.name(subject);
                    default -> EventNames.name(subject);
                };
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(UnnamedVolumes.location(subject).orElse(Phrase.verbatim(name)));
    }

    private static Optional<Problem> problem(HistoryEntry entry) {
        return switch (entry.occurrence()) {
            case Occurrence.OperationFailed(var _, var error) -> Optional.of(problem(entry, error));
            case Occurrence.ConnectionLost(var trouble) ->
                    Optional.of(problem(entry, trouble.words()));
            case Occurrence.StatusChanged(var _, var _, var message)
                    when entry.severity() == HistoryEntry.Severity.ERROR ->
                    Optional.of(problem(entry, message));
            default -> Optional.empty();
        };
    }

    private static Problem problem(HistoryEntry entry, String words) {
        var facts = new ArrayList<Problem.Fact>();
        facts.add(new Problem.Fact(Phrase.of("activity.fact.time"), new Phrase.Moment(entry.at())));
        if (!entry.subject().name().isEmpty()) {
            facts.add(
                    new Problem.Fact(
                            Phrase.of("activity.fact.subject"),
                            Phrase.verbatim(entry.subject().name())));
        }
        return new Problem(what(entry), words, List.copyOf(facts), Optional.empty());
    }
}
