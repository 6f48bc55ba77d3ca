package dev.pileus.model.history;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.history.RecordedEntry.FailedOperation;
import dev.pileus.model.history.RecordedEntry.Gap;
import dev.pileus.model.history.RecordedEntry.LeaderChange;
import dev.pileus.model.history.RecordedEntry.LinkLoss;
import dev.pileus.model.history.RecordedEntry.Observed;
import dev.pileus.model.history.RecordedEntry.Reported;
import dev.pileus.model.history.RecordedEntry.StatusChange;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Builds the localised texts of history entries.
public final class EntryTexts {
    /// The maximum number of changes or counts that an entry's summary lists.
    private static final int NAMED = 3;

    private static final Pattern DEVICE_TYPE = Pattern.compile("devices\\.([^.]+)\\.type");

    private EntryTexts() {}

    /// Returns a history entry's title, which names the action and its subject, e.g. "Changed
    /// profile default".
    public static Phrase title(RecordedEntry entry) {
        var name = name(entry.subject());
        return switch (entry.content()) {
            case Reported _ when WorkEntries.isWork(entry) -> WorkEntries.title(entry);
            case Reported(var action) ->
                    event(
                            action,
                            UnnamedVolumes.location(entry.subject()).orElse(Phrase.verbatim(name)));
            case Observed(var type) -> difference(entry.subject(), type);
            case StatusChange(var _, var after, var _) ->
                    Phrase.of("activity.turned", name, Phrase.of("status.member." + code(after)));
            case LeaderChange _ -> Phrase.of("activity.leads", name);
            case FailedOperation(var work, var description, var _) ->
                    work.isEmpty()
                            ? Phrase.of("activity.failed", description)
                            : Phrase.of("history.failed." + work, name);
            case LinkLoss _ -> Phrase.of("activity.lost");
            case Gap gap ->
                    Phrase.of(
                            "history.gap." + code(gap.reason()),
                            Duration.between(gap.since(), entry.at()));
        };
    }

    /// Returns an entry's one-line summary: its first changed values, the server's message, or the
    /// net changes during a recording gap; may be empty.
    public static Phrase summary(RecordedEntry entry) {
        var parts = parts(entry);
        var named = new ArrayList<>(parts.subList(0, Math.min(NAMED, parts.size())));
        if (parts.size() > NAMED) {
            named.add(Phrase.more(parts.size() - NAMED));
        }
        return new Phrase.Joined(" · ", named);
    }

    /// Returns the title with the summary, e.g. "Changed profile default: limits.memory 2GiB →
    /// 4GiB".
    public static Phrase sentence(RecordedEntry entry) {
        return parts(entry).isEmpty()
                ? title(entry)
                : Phrase.of("history.sentence", title(entry), summary(entry));
    }

    /// Returns all that an entry holds beyond its title, one line per change.
    public static List<Phrase> lines(RecordedEntry entry) {
        var lines = new ArrayList<>(parts(entry));
        if (entry.content() instanceof LinkLoss(var error) && !StoredErrors.isToldInFull(error)) {
            lines.add(Phrase.verbatim(error));
        }
        if (entry.content() instanceof Gap gap) {
            for (var one : gap.differences()) {
                var title = difference(one.subject(), one.type());
                var changes = changes(one.changes());
                lines.add(
                        changes.isEmpty()
                                ? title
                                : Phrase.of(
                                        "history.sentence",
                                        title,
                                        new Phrase.Joined(" · ", changes)));
            }
            if (gap.total() > gap.differences().size()) {
                lines.add(Phrase.more(gap.total() - gap.differences().size()));
            }
        }
        return lines;
    }

    /// Returns the name of an entry's author, or "unknown". Returns an empty text for entries that
    /// have no author, such as a change of leader.
    public static Phrase author(RecordedEntry entry) {
        if (!entry.author().name().isEmpty()) {
            return Phrase.verbatim(entry.author().name());
        }
        return switch (entry.content()) {
            case StatusChange _, LeaderChange _, LinkLoss _ -> Phrase.verbatim("");
            case Reported _ when WorkEntries.isWork(entry) -> Phrase.verbatim("Pileus");
            case Reported(var action)
                    when action.equals(EventNames.SILENT) || action.equals(EventNames.ANSWERS) ->
                    Phrase.verbatim("");
            case Gap gap when gap.counts().isEmpty() -> Phrase.verbatim("");
            default -> Phrase.of("history.unknown");
        };
    }

    /// Returns an entry's status or error message from the server; empty if it has none.
    public static String message(RecordedEntry entry) {
        return switch (entry.content()) {
            case StatusChange(var _, var _, var message) -> message;
            case FailedOperation(var _, var _, var error) -> error;
            case LinkLoss(var error) -> error;
            default -> "";
        };
    }

    /// Describes that an entity was added, removed or changed, e.g. "Created instance web".
    public static Phrase difference(HistorySubject subject, SubjectDifference.Type type) {
        var verb =
                switch (type) {
                    case ADDED -> subject.kind() == Kind.MEMBER ? "added" : "created";
                    case REMOVED -> subject.kind() == Kind.MEMBER ? "removed" : "deleted";
                    case CHANGED -> "updated";
                };
        var noun =
                switch (subject.kind()) {
                    case MEMBER, GROUP -> "cluster-" + code(subject.kind());
                    case SERVER -> "config";
                    case OTHER ->
                            HistorySubject.registered(subject.name())
                                    .map(kind -> kind.descriptor().command().replace(' ', '-'))
                                    .orElse("other");
                    default -> code(subject.kind());
                };
        return event(noun + "-" + verb, Phrase.verbatim(name(subject)));
    }

    /// Returns the plural display name of a kind of entity, e.g. "Profiles".
    public static Phrase kind(Kind kind) {
        return Phrase.of("history.kind." + code(kind));
    }

    /// Returns an enum constant's name as used in message keys and exports, e.g. `storage-pool`.
    public static String code(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static List<Phrase> parts(RecordedEntry entry) {
        return switch (entry.content()) {
            case Reported _ when WorkEntries.isWork(entry) ->
                    WorkEntries.detail(entry).stream().toList();
            case Reported _, Observed _ -> changes(entry.changes());
            case LeaderChange(var before) -> List.of(Phrase.of("activity.led", before));
            case Gap gap -> net(gap);
            case FailedOperation(var _, var _, var error) when error.isEmpty() ->
                    List.of(Phrase.of("history.withheld"));
            case LinkLoss(var error) when !error.isEmpty() -> List.of(StoredErrors.cause(error));
            case StatusChange(var _, var _, var message) ->
                    Stream.of(States.remark(message))
                            .filter(remark -> !remark.equals(Phrase.verbatim("")))
                            .toList();
            case FailedOperation _, LinkLoss _ ->
                    message(entry).isEmpty() ? List.of() : List.of(Phrase.verbatim(message(entry)));
        };
    }

    private static List<Phrase> net(Gap gap) {
        var parts = new ArrayList<Phrase>();
        if (!gap.complete()) {
            parts.add(Phrase.of("history.net.incomplete"));
        }
        for (var count : gap.counts()) {
            var things = Phrase.of("history.count." + code(count.kind()), count.number());
            parts.add(Phrase.of("history.net." + code(count.type()), things, count.number()));
        }
        return parts.isEmpty() ? List.of(Phrase.of("history.net.none")) : parts;
    }

    /// Describes changed values, and a device that was added or removed as one change.
    private static List<Phrase> changes(List<ValueChange> changes) {
        var texts = new ArrayList<Phrase>();
        var left = new LinkedHashSet<>(changes);
        for (var type : changes) {
            var device = DEVICE_TYPE.matcher(type.key());
            boolean added = type.before().isEmpty();
            if (device.matches() && !type.hidden() && (added || type.after().isEmpty())) {
                var prefix = "devices." + device.group(1) + ".";
                var options = new ArrayList<Phrase>();
                for (var one : changes) {
                    if (one.key().startsWith(prefix)
                            && !one.hidden()
                            && (added ? one.before() : one.after()).isEmpty()
                            && left.remove(one)
                            && !one.equals(type)) {
                        options.add(
                                Phrase.verbatim(
                                        one.key().substring(prefix.length())
                                                + " "
                                                + one.before()
                                                + one.after()));
                    }
                }
                options.addFirst(Phrase.verbatim(type.before() + type.after()));
                texts.add(
                        Phrase.of(
                                added ? "history.device.added" : "history.device.removed",
                                device.group(1),
                                new Phrase.Joined(", ", options)));
            }
        }
        left.forEach(one -> texts.add(change(one)));
        return texts;
    }

    private static Phrase change(ValueChange change) {
        return change.hidden()
                ? Phrase.of("history.change.hidden", FieldTexts.key(change.key()))
                : Phrase.of(
                        "history.change.values",
                        FieldTexts.key(change.key()),
                        FieldTexts.value(change.key(), change.before()),
                        FieldTexts.value(change.key(), change.after()));
    }

    private static Phrase event(String action, Phrase name) {
        if (EventNames.WHOLE.contains(action)) {
            return Phrase.of("history.event." + action, name);
        }
        int dash = action.lastIndexOf('-');
        var noun = action.substring(0, Math.max(0, dash));
        var verb = action.substring(dash + 1);
        if (!EventNames.NOUNS.contains(noun) || !EventNames.VERBS.contains(verb)) {
            return name.equals(Phrase.verbatim(""))
                    ? EventNames.action(action)
                    : Phrase.of("history.sentence", EventNames.action(action), name);
        }
        return Phrase.of("history.verb." + verb, Phrase.of("history.noun." + noun, name));
    }

    private static String name(HistorySubject subject) {
        var name = EventNames.name(subject);
        return subject.project().isEmpty()
                ? name
                : new InstanceKey(subject.project(), name).title();
    }
}
