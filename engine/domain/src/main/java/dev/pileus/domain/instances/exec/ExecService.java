package dev.pileus.domain.instances.exec;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceExec;
import dev.pileus.api.Operation;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Pids;
import dev.pileus.domain.instances.exec.Execution.Stdio;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/// Runs commands in the instances of this member. Thread-safe.
public final class ExecService {
    private static final String DESCRIPTION = "Executing command";
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    private static final int COLUMNS = 80;
    private static final int ROWS = 25;

    private final Pids pids;
    private final Commands commands;
    private final RecordedOutput records;
    private final OperationsService operations;
    private final EventHub events;
    private final Supplier<UUID> ids;
    private final Supplier<String> secrets;

    /// Creates the service that runs commands in this member's instances.
    ///
    /// @param secrets generates an unguessable WebSocket secret on each call
    public ExecService(
            Pids pids,
            Commands commands,
            RecordedOutput records,
            OperationsService operations,
            EventHub events,
            Supplier<UUID> ids,
            Supplier<String> secrets) {
        this.pids = pids;
        this.commands = commands;
        this.records = records;
        this.operations = operations;
        this.events = events;
        this.ids = ids;
        this.secrets = secrets;
    }

    /// Starts an operation that runs a command in an instance. With `wait-for-websocket`, the
    /// command starts once the client has connected.
    ///
    /// @throws ApiException 400 if the request is invalid, or the instance is stopped or frozen
    public Operation start(HostedInstance guest, InstanceExec wanted, Client client) {
        var first = pids.pid(guest.handle());
        if (first.isEmpty()) {
            throw new ApiException(400, "Instance is not running");
        }
        if (pids.isFrozen(guest.handle())) {
            throw new ApiException(400, "Instance is frozen");
        }
        if (wanted.recordOutput() && wanted.waitForWebsocket()) {
            throw new ApiException(
                    400, "Cannot use \"record-output\" in combination with \"wait-for-websocket\"");
        }
        var command =
                CommandLine.of(wanted, guest.environment(), path -> commands.exists(guest, path));
        var task =
                wanted.waitForWebsocket()
                        ? webSocketTask(guest, first, command, wanted, client)
                        : nonInteractiveTask(guest, command, wanted.recordOutput());
        var operation = operations.start(task.in(guest.project()).about("instances", guest.url()));
        events.publish(LifecycleEvent.of("instance-exec", guest.url()).in(guest.project()));
        return operation;
    }

    /// Returns the background task that runs a command with its standard streams connected to the
    /// client's WebSockets.
    ///
    /// @param first the PID of the instance's init process at the time of the request
    private BackgroundTask webSocketTask(
            HostedInstance guest,
            OptionalLong first,
            ExecCommand command,
            InstanceExec wanted,
            Client client) {
        var session =
                wanted.interactive()
                        ? ExecSession.interactive(secrets)
                        : ExecSession.piped(secrets);
        if (client == Client.INCUS) {
            session.expectControl();
        }
        if (client != Client.OTHER) {
            session.confirmOutput();
        }
        Stdio stdio =
                wanted.interactive()
                        ? new Stdio.Terminal(
                                wanted.width() > 0 ? wanted.width() : COLUMNS,
                                wanted.height() > 0 ? wanted.height() : ROWS)
                        : new Stdio.Piped();
        return BackgroundTask.of(
                        DESCRIPTION,
                        progress ->
                                end(
                                        progress,
                                        session.run(() -> {
                                            pids.requireSame(guest.handle(), first);
                                            return commands.start(guest, command, stdio);
                                        }),
                                        Map.of()))
                .talking(session.lines())
                .telling(
                        Map.of(
                                "command", command.words(),
                                "environment", command.environment(),
                                "fds", session.lines().secrets(),
                                "interactive", wanted.interactive()));
    }

    private BackgroundTask nonInteractiveTask(
            HostedInstance guest, ExecCommand command, boolean recorded) {
        if (!recorded) {
            return BackgroundTask.of(
                    DESCRIPTION,
                    progress -> {
                        try (var execution = commands.start(guest, command, new Stdio.Nothing())) {
                            end(progress, execution.await(), Map.of());
                        }
                    });
        }
        var record = "exec_" + ids.get();
        return BackgroundTask.of(
                DESCRIPTION,
                progress -> {
                    var folder = records.folder(guest);
                    int code;
                    try (var execution = commands.start(guest, command, new Stdio.Piped())) {
                        code =
                                OutputRecording.run(
                                        execution,
                                        folder.resolve(record + ".stdout"),
                                        folder.resolve(record + ".stderr"));
                    }
                    end(
                            progress,
                            code,
                            Map.of(
                                    "1", url(guest, record + ".stdout"),
                                    "2", url(guest, record + ".stderr")));
                });
    }

    private static String url(HostedInstance guest, String file) {
        return Urls.in(guest.project(), "instances", guest.name(), "logs", "exec-output", file);
    }

    private static void end(Progress progress, int code, Map<String, String> output) {
        var told = new TreeMap<String, Object>(Map.of("return", code));
        if (!output.isEmpty()) {
            told.put("output", output);
        }
        progress.putAll(told);
        if (code == NOT_FOUND) {
            throw new ApiException(400, "Command not found");
        }
        if (code == NOT_EXECUTABLE) {
            throw new ApiException(400, "Command not executable");
        }
    }

    /// The library of the client, which tells how it uses the channels.
    public enum Client {
        /// Reads the output while it waits for the operation, and connects the optional control
        /// channel.
        INCUS,
        /// Reads the output while it waits for the operation.
        LXD,
        /// May read the output only after the operation has ended.
        OTHER
    }

    /// Runs commands in the instances of this member's host.
    public interface Commands {
        /// Starts a command.
        ///
        /// @throws dev.pileus.api.ApiException when the instance is not up
        Execution start(HostedInstance guest, ExecCommand command, Stdio stdio);

        /// Returns whether an absolute path exists in the instance's root file system.
        boolean exists(HostedInstance guest, String path);
    }

    /// Provides the directory for recorded command output.
    @FunctionalInterface
    public interface RecordedOutput {
        /// Returns the instance's output directory, deleting the oldest files to make room for two
        /// more.
        Path folder(HostedInstance guest);
    }

    /// Records a command's stdout and stderr in two files. Output beyond 16 MiB per file is read
    /// and discarded, so that an instance cannot fill the host's disk.
    private static final class OutputRecording {
        static final long LARGEST = 16L << 20;

        /// How long to wait for output that a background process keeps open after the command
        /// exits.
        private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

        private OutputRecording() {}

        /// Records the output until the command exits.
        ///
        /// @return its exit code
        static int run(Execution execution, Path output, Path errors) throws InterruptedException {
            execution.closeInput();
            var readers =
                    List.of(
                            start(() -> keep(execution::carryOutput, output)),
                            start(() -> keep(execution::carryErrors, errors)));
            var code = execution.await();
            for (var reader : readers) {
                reader.join(DRAIN_TIMEOUT.toMillis());
            }
            return code;
        }

        private static Thread start(Runnable reading) {
            return Thread.ofVirtual().name("recording").start(reading);
        }

        private static void keep(Source source, Path file) {
            try (var kept = Channels.newChannel(Files.newOutputStream(file))) {
                var room = new long[] {LARGEST};
                source.carry(bytes -> {
                    var part = bytes.slice(0, (int) Math.min(room[0], bytes.remaining()));
                    bytes.position(bytes.limit());
                    room[0] -= part.remaining();
                    try {
                        while (part.hasRemaining()) {
                            kept.write(part);
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @FunctionalInterface
        private interface Source {
            void carry(Execution.Sink sink) throws InterruptedException;
        }
    }

    /// A validated command to run in an instance.
    ///
    /// @param words the program and its arguments
    /// @param environment the complete environment, including defaults
    /// @param user the UID inside the instance
    /// @param group the GID inside the instance
    /// @param directory the absolute working directory; empty for `HOME`, or `/` if that is missing
    public record ExecCommand(
            List<String> words,
            Map<String, String> environment,
            long user,
            long group,
            String directory) {
        public ExecCommand {
            words = List.copyOf(words);
            environment = Map.copyOf(environment);
        }
    }
}
