package dev.pileus.command;

import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;

/// Shows the progress of long work: on a terminal in one line that is rewritten, and otherwise in
/// one line a minute. Not thread-safe.
final class ProgressLine {
    private final Invocation invocation;
    private final Duration interval;
    private Instant shownAt;
    private int width;

    ProgressLine(Invocation invocation) {
        this.invocation = invocation;
        this.interval = invocation.isInteractive() ? Duration.ofSeconds(1) : Duration.ofMinutes(1);
        this.shownAt = invocation.clock().instant();
    }

    /// Shows an activity, unless the last one was shown too recently.
    ///
    /// @param share 0 to 1; negative while unknown
    void show(Phrase what, double share) {
        var now = invocation.clock().instant();
        if (now.isBefore(shownAt.plus(interval))) {
            return;
        }
        shownAt = now;
        var messages = invocation.messages();
        var text =
                Printable.line(
                        (share < 0 ? "" : messages.quantities().share(share) + "  ")
                                + messages.text(what));
        if (invocation.isInteractive()) {
            clear();
            width = Printable.width(text);
            invocation.out().append(text).flush();
        } else {
            invocation.println(text);
        }
    }

    /// Erases the line before other output. Uses no escape sequence, which older Windows lacks.
    void clear() {
        if (width > 0) {
            invocation.out().append("\r" + " ".repeat(width) + "\r").flush();
            width = 0;
        }
    }
}
