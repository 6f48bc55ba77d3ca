package dev.pileus.model.archives;

import dev.pileus.base.LimitedInput;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.text.Phrase;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/// Reports the progress of exports and imports, and words their failures.
public final class ArchiveTransfer {
    private static final Pattern FULL =
            Pattern.compile("(?i)no space left|quota exceeded|free space");

    private ArchiveTransfer() {}

    /// Returns a listener for a byte count, which reports progress once per percent and throws a
    /// [FailedException] as soon as the user has cancelled.
    ///
    /// @param from the overall progress (0 to 1) at which this transfer begins
    /// @param to the overall progress at which it ends
    public static LongConsumer progress(long total, double from, double to, StepContext context) {
        var told = new AtomicLong(-1);
        return done -> {
            long percent = total > 0 ? Math.min(100, 100 * done / total) : 0;
            if (told.getAndSet(percent) != percent || context.isStopped()) {
                context.share().accept(from + (to - from) * percent / 100);
            }
        };
    }

    /// Returns a stream that reports the bytes read so far, after each read of several.
    public static InputStream reporting(InputStream source, LongConsumer progress) {
        return new FilterInputStream(source) {
            private long position;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                position += Math.max(0, count);
                progress.accept(position);
                return count;
            }

            @Override
            public long skip(long wanted) throws IOException {
                long count = super.skip(wanted);
                position += count;
                return count;
            }
        };
    }

    /// Runs requests, and replaces a "no space left" or quota error with a message that the
    /// server's storage is full.
    public static void onServer(Runnable requests) {
        try {
            requests.run();
        } catch (ClientException | FailedException failure) {
            var words = ErrorTexts.reason(ErrorTexts.of(failure));
            if (words instanceof Phrase.Verbatim(var text) && FULL.matcher(text).find()) {
                throw new FailedException(Phrase.of("exports.server.full", text));
            }
            throw failure;
        }
    }

    /// Returns the reason of a local failure, without the name of a temporary file.
    public static Phrase reason(IOException failure) {
        return switch (failure) {
            case LimitedInput.LimitException large ->
                    Phrase.of("exports.file.large", new Phrase.Bytes(large.limit()));
            case PrivateFiles.ExposedException exposed -> exposed.words();
            case AccessDeniedException _ -> Phrase.of("exports.file.denied");
            case NoSuchFileException _ -> Phrase.of("exports.folder.none");
            case FileSystemException other when other.getReason() != null ->
                    Phrase.verbatim(other.getReason());
            case IOException other when other.getCause() instanceof FailedException worded ->
                    worded.words();
            case IOException other when FULL.matcher(String.valueOf(other.getMessage())).find() ->
                    Phrase.of("exports.file.full");
            default -> ErrorTexts.of(failure);
        };
    }
}
