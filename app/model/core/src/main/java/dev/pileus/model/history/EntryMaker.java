package dev.pileus.model.history;

import dev.pileus.api.Event;
import dev.pileus.api.Event.Lifecycle;
import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.history.History.Occurrence;
import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.history.RecordedEntry.Author;
import dev.pileus.model.history.RecordedEntry.Content;
import dev.pileus.model.history.RecordedEntry.FailedOperation;
import dev.pileus.model.text.SecretFilter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// Creates history entries without secrets from lifecycle events and observed changes. Of an
/// event's context, which may hold the command of an exec, it takes only the old name of a renamed
/// entity. Not thread-safe.
final class EntryMaker {
    /// The kinds of entity whose lifecycle events name the member where the change happened, not
    /// the member that received the request.
    private static final Set<Kind> LOCAL = Set.of(Kind.INSTANCE, Kind.VOLUME);

    private static final int MOST_TOKENS = 1000;

    /// The names of certificates by fingerprint, including those that were deleted since.
    private final Map<String, String> names = new HashMap<>();

    /// The IDs of the newest operations that are tokens, including those that have ended since.
    private final LinkedHashSet<String> tokens = new LinkedHashSet<>();

    void learnNames(ClusterImage image) {
        image.operations().stream()
                .filter(one -> one.operationClass().equals(Operation.CLASS_TOKEN))
                .forEach(one -> tokens.addLast(one.id()));
        while (tokens.size() > MOST_TOKENS) {
            tokens.removeFirst();
        }
        image.certificates().stream()
                .filter(one -> !one.name().isBlank())
                .forEach(one -> names.put(one.fingerprint(), one.name()));
    }

    /// Returns an entry's subject for display: a certificate's fingerprint is replaced by its name.
    HistorySubject shown(HistorySubject subject) {
        return subject.kind() == Kind.CERTIFICATE
                ? new HistorySubject(Kind.CERTIFICATE, "", name(subject.name()))
                : subject;
    }

    /// Returns the action to record. Servers cancel the operation of a token when it is used.
    String recorded(String action, HistorySubject subject) {
        return action.equals("operation-cancelled") && tokens.contains(subject.name())
                ? EventNames.TOKEN_ENDED
                : action;
    }

    RecordedEntry event(
            Instant at, Event event, Lifecycle lifecycle, String action, HistorySubject subject) {
        var entry =
                RecordedEntry.of(
                        at,
                        History.severity(lifecycle.action()).tone(),
                        new RecordedEntry.Reported(recorded(action, subject)),
                        shown(subject));
        if (LOCAL.contains(subject.kind()) && !event.location().equals("none")) {
            entry = entry.on(event.location());
        }
        var by = lifecycle.requestor();
        if (by != null) {
            entry =
                    entry.by(
                            new Author(
                                    name(by.username()),
                                    by.username(),
                                    by.protocol(),
                                    by.address()));
        }
        var name = subject.name().substring(subject.name().lastIndexOf('/') + 1);
        return entry.with(
                Optional.ofNullable(lifecycle.context().get("old_name"))
                        .flatMap(JsonNode::stringValueOpt)
                        .map(old -> SubjectValues.change("name", old, name))
                        .stream()
                        .toList());
    }

    /// Converts an observed change, such as a new leader, to a history entry. Returns empty for a
    /// restored connection, which the entry of the recording gap reports.
    Optional<RecordedEntry> notice(Instant at, Observer.Notice notice, ClusterImage image) {
        Optional<Content> content =
                switch (notice.occurrence()) {
                    case Occurrence.StatusChanged(var before, var after, var message) ->
                            Optional.of(
                                    new RecordedEntry.StatusChange(
                                            before, after, SecretFilter.text(message)));
                    case Occurrence.LeaderMoved(var before) ->
                            Optional.of(new RecordedEntry.LeaderChange(before));
                    case Occurrence.OperationFailed(var work, var error) ->
                            Optional.of(failure(work, error, image));
                    case Occurrence.ConnectionLost(var trouble) ->
                            Optional.of(
                                    new RecordedEntry.LinkLoss(SecretFilter.text(trouble.words())));
                    case Occurrence.Told(var action) ->
                            Optional.of(new RecordedEntry.Reported(action));
                    case Occurrence.ConnectionBack _ -> Optional.empty();
                };
        return content.map(
                what -> RecordedEntry.of(at, notice.severity().tone(), what, notice.subject()));
    }

    /// Returns the settings of the server, the pools and the profiles, which an error may quote.
    static List<Map<String, String>> sharedSettings(ClusterImage image) {
        var settings = new ArrayList<>(List.of(image.server().config()));
        image.definitions().pools().forEach(pool -> settings.add(pool.config()));
        image.definitions().profiles().stream()
                .filter(profile -> !profile.name().equals(RunProgress.PROFILE))
                .forEach(profile -> settings.add(profile.config()));
        return settings;
    }

    private static FailedOperation failure(OperationWork work, String error, ClusterImage image) {
        var settings = new ArrayList<>(sharedSettings(image));
        if (work instanceof OperationWork.OnInstance(var _, InstanceKey key)) {
            image.instance(key).map(Instance::config).ifPresent(settings::add);
        }
        var words = SecretFilter.text(error, settings);
        return switch (work) {
            case OperationWork.Evacuating _ -> new FailedOperation("evacuating", "", words);
            case OperationWork.Restoring _ -> new FailedOperation("returning", "", words);
            case OperationWork.Healing _ -> new FailedOperation("healing", "", words);
            case OperationWork.OnInstance(var verb, var _) ->
                    new FailedOperation(
                            verb.name().toLowerCase(Locale.ROOT).replace("_", ""),
                            "",
                            verb == OperationWork.Verb.EXECUTING
                                    ? SecretFilter.execError(error)
                                    : words);
            case OperationWork.Other(var description) ->
                    new FailedOperation(
                            "",
                            SecretFilter.text(description),
                            description.startsWith("Executing")
                                    ? SecretFilter.execError(error)
                                    : words);
        };
    }

    private String name(String user) {
        return names.getOrDefault(user, EventNames.shortened(user));
    }
}
