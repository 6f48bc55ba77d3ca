package dev.pileus.model.health.mutes;

import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Severity;
import java.time.Instant;

/// A stored entry that hides one health finding for a period.
///
/// @param code the name of a `CheckCode`, possibly one of a later release
/// @param severity the finding's severity when it was muted
/// @param magnitude the finding's magnitude when it was muted
record Mute(
        String code,
        String subject,
        Severity severity,
        long magnitude,
        Instant since,
        Instant until) {
    /// Identifies a finding across runs.
    record Key(String code, String subject) {
        static Key of(Finding finding) {
            return new Key(finding.code().name(), finding.subject());
        }
    }

    static Mute of(Finding finding, Instant since, Instant until) {
        return new Mute(
                finding.code().name(),
                finding.subject(),
                finding.severity(),
                finding.magnitude(),
                since,
                until);
    }

    Key key() {
        return new Key(code, subject);
    }

    /// Returns whether the mute has not expired, and the finding has not got worse.
    boolean covers(Finding finding, Instant now) {
        int order = finding.severity().compareTo(severity);
        return now.isBefore(until)
                && (order < 0 || (order == 0 && finding.magnitude() <= magnitude));
    }
}
