package dev.pileus.client;

import java.time.Duration;
import java.util.List;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;

/// The transport and timeouts shared by the per-resource call classes.
final class Calls {
    private static final Duration HOST_WORK = Duration.ofMinutes(15);

    private final Transport transport;
    private final Timeouts timeouts;

    Calls(Transport transport, Timeouts timeouts) {
        this.transport = transport;
        this.timeouts = timeouts;
    }

    Transport transport() {
        return transport;
    }

    Timeouts timeouts() {
        return timeouts;
    }

    Answer send(ApiRequest request) {
        return transport.send(request, timeouts, AnswerReader::read);
    }

    /// Sends a request and streams its result, for lists that may be too large to buffer.
    <T> List<T> stream(ApiRequest request, ListReader<T> list) {
        return transport.send(request, timeouts, (reader, response) -> reader.read(response, list));
    }

    /// Returns a copy that uses one endpoint only, without failover.
    Calls only(Endpoint endpoint) {
        var addresses = ClusterEndpoints.fixed(List.of(endpoint));
        return new Calls(new Transport(transport.wire(), addresses), timeouts);
    }

    /// Returns a `Calls` with timeouts raised so that the server has at least the given time to
    /// respond, for slow requests such as those that do work on several hosts.
    Calls withMinimumTimeout(Duration answer) {
        return new Calls(transport, timeouts.patient(answer));
    }

    /// Opens a websocket asynchronously; success or failure is reported to the listener.
    WebSocket open(Endpoint endpoint, ApiRequest request, WebSocketListener listener) {
        return transport
                .wire()
                .client(endpoint)
                .newBuilder()
                .callTimeout(timeouts.total())
                .pingInterval(timeouts.read())
                .build()
                .newWebSocket(request.at(endpoint).tag(Timeouts.class, timeouts).build(), listener);
    }

    /// Sends a change with a long timeout: the response comes only after disks are formatted,
    /// interfaces set up or instances updated, often member by member. Incus aborts the change if
    /// the client disconnects.
    void changeOnHosts(ApiRequest request) {
        withMinimumTimeout(HOST_WORK).change(request);
    }

    /// Sends a change that most servers apply synchronously, and waits for the operation if a
    /// server starts one.
    void change(ApiRequest request) {
        var answer = send(request);
        if (answer.isAsync()) {
            new OperationCalls(this).finish(answer, timeouts.total());
        }
    }
}
