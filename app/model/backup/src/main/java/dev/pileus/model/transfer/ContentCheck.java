package dev.pileus.model.transfer;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Compares the files of one instance or volume with those of its copy, and later with its own.
final class ContentCheck {
    private final String title;
    private final StepContext source;
    private final Exportable original;
    private Optional<ExportTree> sent;

    /// Creates the check of an original that nothing should write to any more.
    ///
    /// @param sent the files of the archive that was imported; empty to export the original
    ContentCheck(String title, StepContext source, Exportable original, Optional<ExportTree> sent) {
        this.title = title;
        this.source = source;
        this.original = original;
        this.sent = sent;
    }

    /// Exports the copy; blocks.
    ///
    /// @throws FailedException if it differs or cannot be compared
    void requireEqual(ServerApi target, Exportable copy) {
        compare(source.withServer(target), copy, "transfer.content.differs");
    }

    /// Exports the original again, since no server records a write into a stopped instance or a
    /// volume; blocks.
    ///
    /// @throws FailedException if it has changed or cannot be compared
    void requireUnwritten() {
        compare(source, original, "transfer.content.written");
    }

    private void compare(StepContext context, Exportable other, String key) {
        Optional<Phrase> differences;
        try {
            var expected = sent.orElseGet(() -> original.export(source));
            sent = Optional.of(expected);
            differences = expected.differences(other.export(context));
        } catch (ClientException | FailedException failure) {
            throw new FailedException(
                    context.isStopped()
                            ? Phrase.of("plan.stopped")
                            : Phrase.of("transfer.content.unread", title, ErrorTexts.of(failure)));
        }
        if (differences.isPresent()) {
            throw new FailedException(Phrase.of(key, title, differences.get()));
        }
    }
}
