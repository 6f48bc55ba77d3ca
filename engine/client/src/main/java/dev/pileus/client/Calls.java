package dev.pileus.client;

import java.time.Duration;
import java.util.List;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;

/// What the calls of each feature share: where requests go and how long they may take.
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

    /// For lists that may be too long to be kept as bytes.
    <T> List<T> stream(ApiRequest request, ListReader<T> list) {
        return transport.send(request, timeouts, (reader, response) -> reader.read(response, list));
    }

    /// The same at one endpoint.
    Calls only(Endpoint endpoint) {
        var addresses = ClusterEndpoints.fixed(List.of(endpoint));
        return new Calls(new Transport(transport.wire(), addresses), timeouts);
    }

    /// The same for what servers answer only after work on several hosts.
    Calls patiently(Duration answer) {
        return new Calls(transport, timeouts.patient(answer));
    }

    /// Opens a websocket. The listener hears how that went.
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

    /// A change that is answered only when disks are formatted, interfaces set up or instances
    /// updated, often on one member after the other. Incus breaks it off if the client hangs up.
    void changeOnHosts(ApiRequest request) {
        patiently(HOST_WORK).change(request);
    }

    /// A change that most servers make at once: waits where one makes it in the background.
    void change(ApiRequest request) {
        var answer = send(request);
        if (answer.isAsync()) {
            new OperationCalls(this).finish(answer, timeouts.total());
        }
    }
}
