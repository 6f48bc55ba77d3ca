package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.copies.CopySocket.CopyDialer;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationChannels;
import dev.pileus.domain.operations.OperationChannels.ChannelHandler;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.projects.Projects;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Starts the operations that copy instances and volumes between servers. Each either waits for a
/// connection or makes one, as the client has chosen. Thread-safe.
public final class CopyOperations {
    private static final String CONTROL = "control";

    /// The name of the file system websocket, which carries nothing, but which Incus, LXD and
    /// relaying clients expect.
    private static final String FILES = "fs";

    private final Database database;
    private final OperationsService operations;
    private final CopyDialer dialer;
    private final Supplier<String> secrets;
    private final Duration expiry;

    /// Creates the service.
    ///
    /// @param secrets generates an unguessable secret on each call
    /// @param expiry how long an operation waits for a connection
    public CopyOperations(
            Database database,
            OperationsService operations,
            CopyDialer dialer,
            Supplier<String> secrets,
            Duration expiry) {
        this.database = database;
        this.operations = operations;
        this.dialer = dialer;
        this.secrets = secrets;
        this.expiry = expiry;
    }

    /// The work of the sending or receiving server in a copy, run once both are connected.
    @FunctionalInterface
    interface CopyJob {
        void run(CopyLink link) throws InterruptedException;
    }

    /// The description, project and resource that a copy operation shows to clients.
    ///
    /// @param project the request's, whose restrictions apply
    /// @param resource the type of the URL, such as `instances`
    record CopySubject(String description, String project, String resource, String url) {
        private BackgroundTask task(BackgroundTask.TaskBody body) {
            return BackgroundTask.of(description, body)
                    .in(project)
                    .about(resource, url)
                    .canBeCancelled();
        }
    }

    /// Starts an operation that runs one side of a copy, by connecting to the other server's
    /// operation or waiting for it to connect.
    ///
    /// @param remote empty to wait for a connection
    /// @throws ApiException 400 if the remote operation is incomplete, 403 if the project does not
    ///   allow its server
    Operation start(CopySubject subject, Optional<RemoteOperation> remote, CopyJob job) {
        var project = database.readLatest(reader -> Projects.known(reader, subject.project()));
        if (remote.isEmpty()) {
            return accept(subject, job);
        }
        project.requireImageServer(remote.get().url().toString());
        return dial(subject, remote.get(), job);
    }

    private Operation accept(CopySubject subject, CopyJob job) {
        var accepted = new CompletableFuture<CopySocket>();
        ChannelHandler control =
                channel -> {
                    var socket = new AcceptedSocket(channel);
                    accepted.complete(socket);
                    socket.hold();
                };
        ChannelHandler files = channel -> new AcceptedSocket(channel).hold();
        var channels =
                OperationChannels.forServers(Map.of(CONTROL, control, FILES, files), secrets);
        return operations.start(
                subject.task(
                                progress -> {
                                    try (channels) {
                                        run(await(accepted), progress, job);
                                    }
                                })
                        .telling(channels.secrets())
                        .talking(channels));
    }

    private CopySocket await(CompletableFuture<CopySocket> accepted) throws InterruptedException {
        try {
            return accepted.get(expiry.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new ApiException(400, "Timed out waiting for the other server to connect");
        }
    }

    private Operation dial(CopySubject subject, RemoteOperation remote, CopyJob job) {
        var control = remote.secret(CONTROL);
        var files = remote.secret(FILES);
        if (remote.certificate().isBlank()) {
            throw new ApiException(400, "The certificate of the other server is missing");
        }
        var toThisHost = Caller.current().map(Caller::isUnrestricted).orElse(false);
        return operations.start(
                subject.task(progress -> {
                    try (var _ = dialer.dial(remote, files, toThisHost)) {
                        run(dialer.dial(remote, control, toThisHost), progress, job);
                    } catch (IOException e) {
                        // Words the error as "Unable to connect to", on which stock clients try the
                        // server's next address.
                        throw new ApiException(
                                500,
                                "Unable to connect to %s: %s"
                                        .formatted(remote.url().getAuthority(), e.getMessage()));
                    }
                }));
    }

    private static void run(CopySocket socket, Progress progress, CopyJob job)
            throws InterruptedException {
        try (var frames = CopyFrames.open(socket)) {
            try {
                job.run(new CopyLink(frames, progress));
            } catch (RuntimeException | InterruptedException e) {
                frames.fail(reason(e));
                throw e;
            }
        }
    }

    /// Returns the error message to send to the other server, without details of this host.
    private static String reason(Exception failure) {
        return switch (failure) {
            case ApiException refusal -> refusal.text();
            case InterruptedException _ -> "The copy was cancelled on the other server";
            default -> "The copy has failed on the other server: see its log";
        };
    }
}
