package dev.pileus.model.repair.evidence;

import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.FirstContact;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.PortProbe;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.trust.Fingerprint;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Asks members through the API of a connection, along its route. All methods block. Thread-safe.
final class MemberPorts {
    static final Timeouts TIMEOUTS =
            new Timeouts(Duration.ofSeconds(4), Duration.ofSeconds(5), Duration.ofSeconds(6));
    private static final int UNAVAILABLE = 503;

    private final ServerApi api;
    private final Map<Fingerprint, X509Certificate> certificates = new ConcurrentHashMap<>();

    MemberPorts(ServerApi api) {
        this.api = api;
    }

    ServerApi at(Endpoint endpoint) {
        return api.only(endpoint).within(TIMEOUTS);
    }

    /// Returns whether the connection leads to a socket, and so has no certificate to ask other
    /// members with.
    boolean isSocket() {
        return api.firstEndpoint() instanceof Endpoint.Unix;
    }

    PortReading relay(Endpoint entry, String member) {
        try {
            var server = at(entry).server().get(member).value();
            // Some servers ignore the target that a restricted client names.
            return server.environment().serverName().equals(member)
                    ? serving(server)
                    : PortReading.UNASKED;
        } catch (ClientException failed) {
            var state = Trouble.of(failed).isDenial() ? State.UNASKED : State.SILENT;
            return new PortReading(state, Optional.empty(), failed.reason());
        }
    }

    /// Asks the member at a URL.
    ///
    /// @param members the cluster's addresses, which can show that a proxy works
    PortReading read(String url, List<HostAddress> members) {
        if (HostAddress.tryParse(url).isEmpty()) {
            return PortReading.UNASKED;
        }
        try {
            if (isSocket()) {
                return new PortReading(
                        State.ANSWERS,
                        Optional.of(
                                FirstContact.presentedOver(
                                        api.route(), Endpoint.parse(url), TIMEOUTS)),
                        "");
            }
            return serving(at(Endpoint.parse(url)).server().get());
        } catch (ClientException failed) {
            return switch (failed.failure()) {
                case Failure.UntrustedServer(var presented, _) ->
                        new PortReading(State.ANSWERS, Optional.of(presented), "");
                case Failure.Interrupted _ -> PortReading.UNASKED;
                case Failure.Unreachable _, Failure.SshFailed _ ->
                        handshake(url, members, State.ANSWERS, State.SILENT, failed.reason());
                default ->
                        handshake(
                                url,
                                members,
                                failed.isRefusal(UNAVAILABLE) ? State.STARTING : State.ANSWERS,
                                // A proxy accepts the connection itself.
                                api.route().carries(Endpoint.parse(url))
                                        ? State.SILENT
                                        : State.ACCEPTS,
                                failed.reason());
            };
        }
    }

    private PortReading handshake(
            String url, List<HostAddress> members, State ifAnswered, State ifSilent, String words) {
        var probe = PortProbe.of(api.route(), url, TIMEOUTS, () -> members);
        var state =
                switch (probe.result()) {
                    case ANSWERS, ANSWERS_THROUGH_PROXY -> ifAnswered;
                    case REFUSES -> State.CLOSED;
                    // Silence counts only where another address responds along the same route.
                    case SILENT, PROXY_SILENT -> ifSilent;
                    case PROXY_FAILS -> State.UNASKED;
                };
        return new PortReading(
                state, probe.certificate().flatMap(shown -> certificate(shown, url)), words);
    }

    private Optional<X509Certificate> certificate(Fingerprint shown, String url) {
        try {
            return Optional.of(
                    certificates.computeIfAbsent(
                            shown,
                            _ ->
                                    FirstContact.presentedOver(
                                            api.route(), Endpoint.parse(url), TIMEOUTS)));
        } catch (ClientException gone) {
            return Optional.empty();
        }
    }

    private static PortReading serving(Server server) {
        var environment = server.environment();
        return server.isTrusted()
                ? new PortReading(
                        State.SERVES,
                        PortReading.parse(environment.certificate()),
                        server.product().title() + " " + environment.serverVersion())
                : new PortReading(State.ANSWERS, Optional.empty(), server.auth());
    }
}
