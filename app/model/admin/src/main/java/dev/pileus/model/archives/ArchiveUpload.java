package dev.pileus.model.archives;

import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;

/// Sends an archive or an ISO file to a server, and waits until the server has imported it.
///
/// @param sentShare the step's progress (0 to 1) at which the upload is complete
/// @param importTimeout limits the server's work after the upload
public record ArchiveUpload(ArchiveSource file, double sentShare, Duration importTimeout) {
    private static final Duration PROBE = Duration.ofSeconds(15);
    private static final Duration CANCEL_CHECK = Duration.ofSeconds(1);

    /// Blocks until the import has ended.
    ///
    /// @param request sends the file, and reports to its argument how many of its bytes it has read
    /// @throws FailedException if the import fails, or the user cancels
    public void run(StepContext context, Function<LongConsumer, Accepted> request) {
        ArchiveTransfer.onServer(() ->
                context.part(sentShare, 1)
                        .finishWithProgress(send(context, request), importTimeout));
    }

    /// Sends on another thread, so that the user can also cancel while the server does not answer:
    /// LXD 5.0 never does if it cannot decompress the file.
    private Accepted send(StepContext context, Function<LongConsumer, Accepted> request) {
        long size = file.size();
        var sent = new AtomicLong();
        var progress = ArchiveTransfer.progress(size, 0, sentShare, context).andThen(sent::set);
        var answer = new FutureTask<>(() -> request.apply(progress));
        Thread.ofVirtual().name("import").start(answer);
        try {
            while (true) {
                try {
                    return answer.get(CANCEL_CHECK.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException unanswered) {
                    if (context.isStopped()) {
                        throw sent.get() < size
                                ? new FailedException(Phrase.of("plan.stopped"))
                                : stoppedWithoutAnswer();
                    }
                }
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw stoppedWithoutAnswer();
        } finally {
            answer.cancel(true);
        }
    }

    private static FailedException stoppedWithoutAnswer() {
        return new FailedException(
                Phrase.of("exports.import.unanswered"), Phrase.of("plan.stopped"));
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
}
