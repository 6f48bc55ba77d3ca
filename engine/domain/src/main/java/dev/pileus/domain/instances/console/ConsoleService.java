package dev.pileus.domain.instances.console;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceExec.InstanceConsole;
import dev.pileus.api.Operation;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Pids;
import dev.pileus.domain.instances.exec.ExecSession;
import dev.pileus.domain.instances.exec.Execution;
import dev.pileus.domain.instances.exec.Execution.Stdio;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Attaches clients to instance consoles, at most one client per instance. Thread-safe.
public final class ConsoleService {
    private static final int COLUMNS = 80;
    private static final int ROWS = 25;

    private final Pids pids;
    private final Consoles consoles;
    private final OperationsService operations;
    private final EventHub events;
    private final Supplier<String> secrets;

    /// The attached sessions, by instance handle.
    private final Map<String, ExecSession> taken = new ConcurrentHashMap<>();

    /// Creates the service that attaches clients to instance consoles.
    ///
    /// @param secrets generates an unguessable WebSocket secret on each call
    public ConsoleService(
            Pids pids,
            Consoles consoles,
            OperationsService operations,
            EventHub events,
            Supplier<String> secrets) {
        this.pids = pids;
        this.consoles = consoles;
        this.operations = operations;
        this.events = events;
        this.secrets = secrets;
    }

    /// Starts a WebSocket operation that attaches to the console once the client connects.
    ///
    /// @throws ApiException 400 if the console type is unsupported, the instance is stopped, or the
    ///   console is in use and the request is not forced
    public Operation open(HostedInstance guest, InstanceConsole wanted) {
        check(wanted);
        var first = pids.pid(guest.handle());
        if (first.isEmpty()) {
            throw new ApiException(400, "Instance is not running");
        }
        var session = ExecSession.looking(secrets);
        take(guest, session, wanted.force());
        try {
            var operation = operations.start(task(guest, first, session, terminal(wanted)));
            events.publish(LifecycleEvent.of("instance-console", guest.url()).in(guest.project()));
            return operation;
        } catch (RuntimeException e) {
            leave(guest, session);
            throw e;
        }
    }

    private static void check(InstanceConsole wanted) {
        switch (wanted.type()) {
            case "", "console" -> {}
            case "vga" ->
                    throw new ApiException(
                            400, "VGA console is only supported by virtual machines");
            default -> throw new ApiException(400, "Unknown console type " + wanted.type());
        }
    }

    private static Stdio.Terminal terminal(InstanceConsole wanted) {
        return new Stdio.Terminal(
                wanted.width() > 0 ? wanted.width() : COLUMNS,
                wanted.height() > 0 ? wanted.height() : ROWS);
    }

    private void take(HostedInstance guest, ExecSession session, boolean force) {
        var before =
                force
                        ? taken.put(guest.handle(), session)
                        : taken.putIfAbsent(guest.handle(), session);
        if (before == null) {
            return;
        }
        if (!force) {
            throw new ApiException(
                    400, "This console is already connected. Force is required to take it over.");
        }
        session.replace(before);
    }

    private void leave(HostedInstance guest, ExecSession session) {
        // Releases the console, unless another session has taken it over.
        taken.remove(guest.handle(), session);
    }

    /// Returns the background task that connects a session to the instance's console, and releases
    /// the console when the session ends.
    ///
    /// @param first the PID of the instance's init process at the time of the request
    private BackgroundTask task(
            HostedInstance guest,
            OptionalLong first,
            ExecSession session,
            Stdio.Terminal terminal) {
        return BackgroundTask.of(
                        "Showing console",
                        progress -> {
                            try {
                                session.run(() -> {
                                    pids.requireSame(guest.handle(), first);
                                    return consoles.open(guest, terminal);
                                });
                            } finally {
                                leave(guest, session);
                            }
                        })
                .talking(session.lines())
                .telling(Map.of("fds", session.lines().secrets()))
                .canBeCancelled()
                .in(guest.project())
                .about("instances", guest.url());
    }

    /// Opens the consoles of the instances on this member's host.
    @FunctionalInterface
    public interface Consoles {
        /// Attaches to a console until the instance stops or the returned execution is ended.
        Execution open(HostedInstance guest, Stdio.Terminal terminal);
    }
}
