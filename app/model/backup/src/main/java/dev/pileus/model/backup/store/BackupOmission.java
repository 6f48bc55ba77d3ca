package dev.pileus.model.backup.store;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Something that is not in a backup.
///
/// @param subject a [BackupItem#label], a member, or the API path of a list; may be empty
/// @param detail such as the server's error, in English; may be empty
public record BackupOmission(Reason reason, String subject, String detail) {
    private static final int NAMED = 10;

    public BackupOmission {
        Stream.of(reason, subject, detail).forEach(Objects::requireNonNull);
    }

    /// Why something is missing.
    public enum Reason {
        UNREACHABLE(true),
        PARTIAL_VIEW(true),
        UNREAD(true),
        FAILED(true),
        CANCELLED(true),
        UNMATCHED(true),
        MOVED(true),
        SETTINGS_HIDDEN(false),
        THINNED(true),
        SKIPPED(true),
        /// A bucket that its server cannot export, and that the user has not excluded.
        UNEXPORTABLE(true),
        UNLISTED(false),
        APPEARED(false),
        DELETED(false),
        SHARED_VOLUME(false),
        HOST_DISK(false),
        /// A bucket that the user has excluded; up to release 0.6.0, any bucket.
        BUCKET(false),
        ISO(false),
        SERVER_VOLUME(false);

        private final boolean fault;

        Reason(boolean fault) {
            this.fault = fault;
        }

        /// Returns whether it makes a backup incomplete. The others name what no backup holds, or
        /// what was created or deleted during the run.
        public boolean isFault() {
            return fault;
        }

        private String key() {
            return (this == SETTINGS_HIDDEN ? "backupsettings." : "backup.omission.") + id();
        }

        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Remark remark() {
        return remark(List.of(this));
    }

    /// Returns one remark for each reason, the faults first.
    public static List<Remark> remarks(List<BackupOmission> omissions) {
        return omissions.stream()
                .collect(
                        Collectors.groupingBy(
                                BackupOmission::reason, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(BackupOmission::remark)
                .toList();
    }

    private static Remark remark(List<BackupOmission> alike) {
        var reason = alike.getFirst().reason();
        var subjects = alike.stream().map(BackupOmission::subject).distinct().toList();
        var detailed = alike.stream().filter(omission -> !omission.detail().isEmpty()).toList();
        var details = new ArrayList<Phrase>();
        for (var omission : detailed.stream().limit(NAMED).toList()) {
            var detail = Phrase.verbatim(omission.detail());
            details.add(
                    subjects.size() == 1
                            ? detail
                            : new Phrase.Joined(
                                    ": ", List.of(ItemTitles.of(omission.subject()), detail)));
        }
        if (detailed.size() > NAMED) {
            details.add(Phrase.more(detailed.size() - NAMED));
        }
        return new Remark(
                reason.isFault() ? Tone.DANGER : Tone.CAUTION,
                Phrase.of(reason.key(), ItemTitles.of(subjects, NAMED)),
                details.isEmpty() ? Phrase.verbatim("") : new Phrase.Joined("\n", details));
    }
}
