package dev.pileus.model.archives;

import dev.pileus.base.LimitedInput;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.text.Phrase;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/// Helpers shared by exports and imports: progress reporting, cancellable uploads, and the error
/// messages for a full disk.
public final class ArchiveTransfer {
    private static final Pattern FULL =
            Pattern.compile("(?i)no space left|quota exceeded|free space");

    private static final Duration PROBE = Duration.ofSeconds(15);
    private static final Duration CANCEL_CHECK = Duration.ofSeconds(1);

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

    /// Sends a file on another thread, so that the user can also cancel while the server does not
    /// answer: LXD 5.0 never does if it cannot decompress the file.
    ///
    /// @param upload sends `size` bytes, and reports their count to its argument
    public static Accepted send(
            BooleanSupplier stopped,
            long size,
            LongConsumer progress,
            Function<LongConsumer, Accepted> upload) {
        var sent = new AtomicLong();
        var request = new FutureTask<>(() -> upload.apply(progress.andThen(sent::set)));
        Thread.ofVirtual().name("import").start(request);
        try {
            while (true) {
                try {
                    return request.get(CANCEL_CHECK.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException unanswered) {
                    if (stopped.getAsBoolean()) {
                        throw sent.get() < size
                                ? new FailedException(Phrase.of("plan.stopped"))
                                : new FailedException(
                                        Phrase.of("exports.import.unanswered"),
                                        Phrase.of("plan.stopped"));
                    }
                }
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new FailedException(
                    Phrase.of("exports.import.unanswered"), Phrase.of("plan.stopped"));
        } finally {
            request.cancel(true);
        }
    }

    /// Returns a client for a member if this computer can reach it, or else `server`. Incus and LXD
    /// create the instance on the member that receives the archive.
    public static ServerApi receiver(ServerApi server, String member) {
        if (member.isEmpty() || !(server.firstEndpoint() instanceof Endpoint.Https)) {
            return server;
        }
        var direct = server.only(Endpoint.parse(server.members().get(member).value().url()));
        try {
            var _ = direct.within(new Timeouts(PROBE, PROBE, PROBE)).members().get(member);
            return direct;
        } catch (ClientException unreachable) {
            return server;
        }
    }

    /// Fails if the pool already has a volume of that name. Runs before an upload, since servers
    /// check the name only after it.
    public static void requireFreeName(ServerApi server, Entity.Volume wanted) {
        if (server.volumes().list(wanted.project(), wanted.pool()).stream()
                .filter(volume ->
                        wanted.location().isEmpty()
                                || volume.location().isEmpty()
                                || volume.location().equals(wanted.location()))
                .anyMatch(volume -> volume.name().equals(wanted.name()))) {
            throw new FailedException(Phrase.of("definitions.name.taken", wanted.name()));
        }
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
