package dev.pileus.model.internal.backup.worth;

import dev.pileus.model.text.Phrase;
import java.util.Locale;

/// What speaks for an archive. A newer archive replaces an older one only if it has all its merits.
public enum Merit {
    /// Has passed its check in some test. A later failure may have been that of the test's cluster.
    PASSED,
    /// Has started in some test, without failing a check.
    STARTED,
    /// Shows one moment; see `Capture.isOneMoment`.
    ONE_MOMENT,
    /// Is untested, or has not failed its last test.
    NOT_FAILED;

    /// Returns the clause that follows "the newest copy that".
    public Phrase words() {
        return Phrase.of("retention.merit." + name().toLowerCase(Locale.ROOT));
    }
}
