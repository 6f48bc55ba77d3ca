package dev.pileus.model.history;

import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SecretFilter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns the names in lifecycle events into texts for users.
public final class EventNames {

    /// The actions under which an outage is reported that the member's status does not show.
    static final String SILENT = "cluster-member-silent";

    static final String ANSWERS = "cluster-member-answers";

    /// The action under which the cancelled operation of a token is recorded.
    static final String TOKEN_ENDED = "token-ended";

    /// The action under which a backup without a name is recorded: the server streams it, and keeps
    /// nothing.
    private static final String EXPORTED = "instance-exported";

    /// The lifecycle actions that have a message of their own, instead of one composed of a noun
    /// and a verb.
    static final Set<String> WHOLE =
            Set.of(
                    "cluster-disabled",
                    "cluster-member-restored",
                    EXPORTED,
                    "instance-exec",
                    "instance-console",
                    "instance-ready",
                    SILENT,
                    ANSWERS,
                    TOKEN_ENDED,
                    "rolling-locked",
                    "rolling-released");

    private static final List<String> WITHOUT_KIND =
            List.of(
                    "certificate",
                    "cluster",
                    "cluster-certificate",
                    "cluster-group",
                    "cluster-member",
                    "cluster-token",
                    "config",
                    "image-alias",
                    "instance",
                    "instance-backup",
                    "instance-file",
                    "instance-log",
                    "instance-console",
                    "instance-snapshot",
                    "operation",
                    "storage-volume",
                    "storage-volume-backup",
                    "storage-volume-snapshot",
                    "warning");

    static final Set<String> NOUNS =
            Stream.concat(
                            WITHOUT_KIND.stream(),
                            ResourceKinds.ALL.stream().map(ResourceKind::eventNoun))
                    .collect(Collectors.toUnmodifiableSet());

    static final Set<String> VERBS =
            Set.of(
                    "acknowledged",
                    "added",
                    "cancelled",
                    "created",
                    "deleted",
                    "disabled",
                    "enabled",
                    "evacuated",
                    "healed",
                    "migrated",
                    "paused",
                    "pushed",
                    "refreshed",
                    "removed",
                    "renamed",
                    "reset",
                    "restarted",
                    "restored",
                    "resumed",
                    "retrieved",
                    "shutdown",
                    "started",
                    "stopped",
                    "updated");

    private EventNames() {}

    /// Returns the action under which a lifecycle event is listed. Events of the profile that locks
    /// the cluster are named for the rolling maintenance; its updates are omitted, and so are the
    /// records of other work.
    static Optional<String> listed(String action, HistorySubject subject) {
        if (WorkRecords.isProfile(subject.name())) {
            return Optional.empty();
        }
        if (action.equals("instance-backup-created") && subject.name().matches(".*/backups/?")) {
            return Optional.of(EXPORTED);
        }
        if (!subject.name().equals(RunProgress.PROFILE)) {
            return Optional.of(action);
        }
        return switch (action) {
            case "profile-created" -> Optional.of("rolling-locked");
            case "profile-deleted" -> Optional.of("rolling-released");
            case "profile-updated" -> Optional.empty();
            default -> Optional.of(action);
        };
    }

    /// Returns "Instance started" for `instance-started`. An unknown action keeps its English
    /// words.
    public static Phrase action(String action) {
        if (WHOLE.contains(action)) {
            return Phrase.of("activity.event." + action);
        }
        int dash = action.lastIndexOf('-');
        var noun = action.substring(0, Math.max(0, dash));
        var verb = action.substring(dash + 1);
        if (NOUNS.contains(noun) && VERBS.contains(verb)) {
            return Phrase.of("activity.verb." + verb, Phrase.of("activity.noun." + noun));
        }
        int first = Math.min(1, action.length());
        return Phrase.verbatim(
                action.substring(0, first).toUpperCase(Locale.ROOT)
                        + action.substring(first).replace('-', ' '));
    }

    /// Returns the display name of a subject, without the collections in its path.
    public static String name(HistorySubject subject) {
        var name = shortened(subject.name());
        return subject.kind() == HistorySubject.Kind.OTHER
                        && HistorySubject.registered(name).isPresent()
                ? name.replaceAll("[^/]+/([^/]+)", "$1")
                : name.replaceFirst("/(snapshots|backups|logs|files)/?$|^aliases/", "")
                        .replaceFirst("/(snapshots|backups|logs)/", "/");
    }

    /// Shortens the fingerprints in a name to 12 digits, as the stock client does.
    public static String shortened(String name) {
        return SecretFilter.shortenDigests(name);
    }
}
