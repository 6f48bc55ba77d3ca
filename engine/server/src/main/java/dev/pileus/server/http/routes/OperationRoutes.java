package dev.pileus.server.http.routes;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.domain.Urls;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.RouteTable.RouteHandler;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.SocketLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/// `/1.0/operations`: the background operations of all members.
public final class OperationRoutes implements Routes {
    private static final String OPERATIONS = "/1.0/operations";
    private static final String OPERATION = OPERATIONS + "/{id}";
    private static final Duration FOREVER = Duration.ofDays(365);

    private final OperationsService operations;
    private final Peers peers;
    private final Forwarder forwarder;

    public OperationRoutes(OperationsService operations, Peers peers, Forwarder forwarder) {
        this.operations = operations;
        this.peers = peers;
        this.forwarder = forwarder;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(OPERATIONS, Access.PROJECT, this::list)
                .get(OPERATION, Access.PROJECT, whereItRuns(this::show))
                .get(OPERATION + "/wait", Access.PROJECT, whereItRuns(this::await))
                .get(OPERATION + "/websocket", Access.PUBLIC, this::connectAnywhere)
                .delete(OPERATION, Access.PROJECT, whereItRuns(this::cancel));
    }

    private ApiResponse list(Request request) {
        // Uses the empty project name for `?all-projects`, which selects all projects that the
        // caller may use.
        var project = request.allProjects() ? "" : request.project();
        var all = new ArrayList<>(operations.list(project));
        all.addAll(elsewhere(project));
        var byStatus = new TreeMap<String, List<Object>>();
        for (var operation : all) {
            byStatus.computeIfAbsent(
                            operation.status().toLowerCase(Locale.ROOT), none -> new ArrayList<>())
                    .add(request.wantsObjects() ? operation : url(operation));
        }
        return ApiResponse.of(byStatus);
    }

    /// Returns the operations of the other members that can be reached, except tokens.
    private List<Operation> elsewhere(String project) {
        var busy = operations.busyMembers();
        var others =
                peers.online().stream().filter(member -> busy.contains(member.name())).toList();
        return peers.askAll(others, new AskOperations(project)).values().stream()
                .flatMap(told -> told.operations().stream())
                .filter(operation -> !operation.operationClass().equals(Operation.CLASS_TOKEN))
                .toList();
    }

    /// Registers the handler that lists this member's operations for other members.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                AskOperations.class,
                (ask, stream) -> new ToldOperations(operations.list(ask.project())));
    }

    /// The message that asks a member for the list of its operations.
    ///
    /// @param project empty for all projects that the caller may use
    @JsonTypeName("OperationRoutes.AskOperations")
    record AskOperations(String project) implements Message<ToldOperations> {
        @Override
        public Class<ToldOperations> answer() {
            return ToldOperations.class;
        }

        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    record ToldOperations(List<Operation> operations) {
        ToldOperations {
            operations = List.copyOf(operations);
        }
    }

    private ApiResponse show(Request request) {
        return ApiResponse.of(operations.get(request.parameter("id")));
    }

    private ApiResponse await(Request request) {
        var id = operations.get(request.parameter("id")).id();
        var timeout = timeout(request.query("timeout"));
        return new ApiResponse.Later(() -> operations.await(id, timeout));
    }

    /// Connects a websocket to an operation, on whichever member it runs. An untrusted caller,
    /// which may be another server, is admitted only to a copy between servers, and only with that
    /// operation's secret.
    private ApiResponse connectAnywhere(Request request) {
        if (request.caller().isTrusted()) {
            return whereItRuns(this::connect).handle(request);
        }
        var id = request.parameter("id");
        var secret = request.query("secret");
        var channels = operations.serverChannels(id).filter(found -> found.isOpenFor(secret));
        if (channels.isPresent()) {
            return new ApiResponse.Socket(
                    socket -> channels.get().talk(secret, new SocketLine(socket)));
        }
        var mayForward =
                !secret.isEmpty()
                        && !request.caller().forwarded()
                        && request.header("Upgrade").equalsIgnoreCase("websocket");
        return (mayForward ? operations.otherMember(id) : Optional.<String>empty())
                .map(member -> forwarder.forward(request, member))
                .orElseThrow(() -> new ApiException(403, "not authorized"));
    }

    /// Connects a websocket to an operation. The secret grants access, since it is only issued to
    /// authorized callers.
    private ApiResponse connect(Request request) {
        var secret = request.query("secret");
        if (secret.isEmpty()) {
            throw new ApiException(400, "missing secret");
        }
        var lines = operations.lines(request.parameter("id"));
        if (!lines.isOpenFor(secret)) {
            throw new ApiException(403, "Forbidden");
        }
        return new ApiResponse.Socket(socket -> lines.talk(secret, new SocketLine(socket)));
    }

    private ApiResponse cancel(Request request) {
        operations.cancel(request.parameter("id"));
        return ApiResponse.done();
    }

    /// Wraps a handler so that requests for another member's operation are forwarded to that
    /// member.
    private RouteHandler whereItRuns(RouteHandler local) {
        return request -> {
            var id = request.parameter("id");
            if (operations.find(id).isPresent()) {
                return local.handle(request);
            }
            if (request.caller().isMember()) {
                throw new ApiException(404, "Operation not found");
            }
            return operations
                    .otherMember(id)
                    .map(member -> forwarder.forward(request, member))
                    .orElseThrow(() -> new ApiException(404, "Operation not found"));
        };
    }

    private static Duration timeout(String seconds) {
        if (seconds.isEmpty()) {
            return FOREVER;
        }
        try {
            var number = Long.parseLong(seconds);
            return number < 0 ? FOREVER : Duration.ofSeconds(Math.min(number, FOREVER.toSeconds()));
        } catch (NumberFormatException e) {
            throw new ApiException(
                    400, "strconv.Atoi: parsing \"%s\": invalid syntax".formatted(seconds));
        }
    }

    private static String url(Operation operation) {
        return Urls.of("operations", operation.id());
    }
}
