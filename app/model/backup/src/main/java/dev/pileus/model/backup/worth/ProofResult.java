package dev.pileus.model.backup.worth;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of one test of one instance.
///
/// @param backupAt the start of the tested backup
public record ProofResult(Tested instance, Instant backupAt, Instant testedAt, Verdict verdict) {
    public ProofResult {
        Stream.of(instance, backupAt, testedAt, verdict).forEach(Objects::requireNonNull);
    }

    /// Returns the result that counts among those of one archive, given newest first. That is the
    /// last one, except that a test without a check does not replace the result of a check.
    public static Optional<ProofResult> standing(List<ProofResult> results) {
        var last = results.stream().findFirst();
        return last.filter(result -> result.verdict != Verdict.STARTED)
                .or(() -> lastCheck(results))
                .or(() -> last);
    }

    static Optional<ProofResult> lastCheck(List<ProofResult> results) {
        return results.stream().filter(result -> result.verdict.isOfCheck()).findFirst();
    }

    ProofResult notAfter(Instant latest) {
        return testedAt.isAfter(latest)
                ? new ProofResult(instance, backupAt, latest, verdict)
                : this;
    }

    /// Identifies an instance across backups.
    ///
    /// @param cluster the fingerprint of the cluster that was backed up
    /// @param name `PROJECT/NAME`
    /// @param origin tells the instance from an earlier one of that name
    public record Tested(String cluster, String name, String origin) {
        public Tested {
            Stream.of(cluster, name, origin).forEach(Objects::requireNonNull);
        }

        public static Tested of(StoredBackup backup, BackupItem item) {
            var origin = item.identity().origin();
            return new Tested(
                    backup.manifest().orElseThrow().cluster().certificate(),
                    item.label(),
                    origin.isEmpty() ? item.sha256() : origin);
        }
    }

    /// How far a test came.
    public enum Verdict {
        NOT_RESTORED,
        /// Failed to start, or stopped again.
        NOT_RUNNING,
        /// The command could not run, or outlasted its limit.
        CHECK_UNFINISHED,
        CHECK_FAILED,
        /// Runs, and has no command that checks its data.
        STARTED,
        PASSED;

        /// Returns whether the instance ran and failed no check. Only [#PASSED] proves its data.
        public boolean hasWorked() {
            return this == STARTED || this == PASSED;
        }

        /// Returns whether a check has judged the data.
        boolean isOfCheck() {
            return this == PASSED || this == CHECK_FAILED;
        }

        /// Returns whether this proves more than another verdict.
        boolean isBetterThan(Verdict other) {
            return hasWorked() && compareTo(other) > 0;
        }

        public Tone tone() {
            return switch (this) {
                case PASSED -> Tone.OK;
                case STARTED -> Tone.NEUTRAL;
                default -> Tone.DANGER;
            };
        }

        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        public Phrase words() {
            return Phrase.of("proof.verdict." + id());
        }
    }
}
