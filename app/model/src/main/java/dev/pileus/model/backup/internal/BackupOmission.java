package dev.pileus.model.backup.internal;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/// Something that is not in a backup.
///
/// @param subject a [BackupItem#label], a member, or the API path of a list; may be empty
/// @param detail such as the server's error, in English; may be empty
public record BackupOmission(Reason reason, String subject, String detail) {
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
        APPEARED(true),
        HOST_DISK(false),
        BUCKET(false),
        ISO(false),
        SERVER_VOLUME(false);

        private final boolean fault;

        Reason(boolean fault) {
            this.fault = fault;
        }

        /// Returns whether it makes a backup incomplete. The others name what no backup holds.
        public boolean isFault() {
            return fault;
        }

        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Remark remark() {
        return new Remark(
                reason.isFault() ? Tone.DANGER : Tone.CAUTION,
                Phrase.of("backup.omission." + reason.id(), subject),
                Phrase.verbatim(detail));
    }
}
