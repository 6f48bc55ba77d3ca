package dev.pileus.client;

import dev.pileus.base.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/// Sends requests to the first endpoint that answers. Thread-safe.
///
/// A read fails over to the next endpoint when one does not answer or has no database (503). Any
/// other request fails over only if it has not been sent yet.
final class Transport {
    private static final int HTTP_UNAVAILABLE = 503;

    private final HttpClients wire;
    private final ClusterEndpoints addresses;

    Transport(HttpClients wire, ClusterEndpoints addresses) {
        this.wire = wire;
        this.addresses = addresses;
    }

    HttpClients wire() {
        return wire;
    }

    ClusterEndpoints addresses() {
        return addresses;
    }

    <T> T send(ApiRequest request, Timeouts timeouts, Exchange.Decoder<T> decoder) {
        // Refreshes before the time limit starts: a slow provider is not a silent member.
        wire.requireLogin(addresses.first(), request);
        var deadline = Deadline.in(request.isSlowListing() ? timeouts.listing() : timeouts.total());
        var failures = new ArrayList<ClientException>();
        for (var endpoint : addresses.inOrder()) {
            var left = deadline.left();
            if (!failures.isEmpty() && left.isZero()) {
                break;
            }
            wire.check(endpoint, request);
            var exchange = new Exchange<>(endpoint, request, timeouts, decoder);
            try {
                var answer = inTurn(endpoint, request, left, () -> exchange.run(wire, left));
                addresses.worked(endpoint);
                return answer;
            } catch (ClientException e) {
                if (!allowsFailover(e.failure())) {
                    throw e;
                }
                addresses.failed(endpoint);
                if (exchange.isSent() && !request.isReading()) {
                    throw e;
                }
                failures.add(e);
            }
        }
        throw mostInformative(failures);
    }

    /// Lets a read through a socket by ssh wait until the tunnel has room for it. Changes and the
    /// waits for their operations never queue.
    private <T> T inTurn(
            Endpoint endpoint, ApiRequest request, Duration longestWait, Supplier<T> exchange) {
        var tunnel = wire.route().tunnel().filter(_ -> wire.route().isSocketBySsh(endpoint));
        if (tunnel.isEmpty() || !request.isReading() || request.awaitsOperation()) {
            return exchange.get();
        }
        try {
            // A slow listing also asks whether its server still answers.
            return tunnel.get().inTurn(request.isSlowListing() ? 2 : 1, longestWait, exchange);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new ClientException(
                    new Failure.Interrupted(), endpoint, request.toString(), cancelled);
        }
    }

    /// Returns whether a failure is specific to the endpoint, so that another member may succeed.
    private static boolean allowsFailover(Failure failure) {
        return switch (failure) {
            case Failure.Unreachable _, Failure.SshFailed _ -> true;
            case Failure.NoAnswer n -> true;
            case Failure.ConnectionLost c -> true;
            case Failure.NotAServer n -> true;
            case Failure.UntrustedServer u -> true;
            case Failure.Refused refused -> refused.status() == HTTP_UNAVAILABLE;
            case Failure.OperationFailed o -> false;
            case Failure.NotTrusted _, Failure.LoginFailed _ -> false;
            case Failure.Unreadable _, Failure.TooLarge _ -> false;
            case Failure.Interrupted i -> false;
        };
    }

    /// Returns the most informative failure, with the others suppressed: an error response or an
    /// untrusted certificate explains more than an unreachable host.
    static ClientException mostInformative(List<ClientException> failures) {
        var chosen = failures.stream().min(Comparator.comparingInt(Transport::rank)).orElseThrow();
        failures.stream().filter(other -> other != chosen).forEach(chosen::addSuppressed);
        return chosen;
    }

    private static int rank(ClientException e) {
        return switch (e.failure()) {
            case Failure.UntrustedServer u -> 1;
            case Failure.NotAServer n -> 2;
            case Failure.NoAnswer n -> 3;
            case Failure.ConnectionLost c -> 4;
            case Failure.Unreachable _ -> 5;
            case Failure.SshFailed(var problem) -> problem.kind().isOfTarget() ? 5 : 6;
            default -> 0;
        };
    }

    @Override
    public String toString() {
        return addresses.inOrder().toString();
    }
}
