package dev.pileus.model.cluster.live;

import dev.pileus.client.ClientException;
import dev.pileus.client.ClientRoute;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.FirstContact;
import dev.pileus.client.HostAddress;
import dev.pileus.client.Timeouts;
import dev.pileus.client.route.SshProblem;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/// The result of connecting from this computer to a member's port, through the proxy or directly.
/// An internet proxy often cannot reach a cluster, so a failure through the proxy alone never marks
/// a member as silent. An ssh tunnel counts as a proxy.
///
/// @param certificate the certificate that the member presents, if it answers
public record PortProbe(Result result, Optional<Fingerprint> certificate) {
    /// Matches the errors with which an HTTP or SOCKS proxy reports that it could not reach the
    /// target host.
    private static final Pattern TRIED =
            Pattern.compile(
                    "CONNECT: 50[234]|SOCKS: (Host unreachable|Network unreachable|Connection refused|TTL expired)");

    private static final Pattern TIMED_OUT = Pattern.compile("timed out|timeout$");

    /// How many members are tried to show that a SOCKS proxy works.
    private static final int WITNESSES = 7;

    public enum Result {
        ANSWERS,
        ANSWERS_THROUGH_PROXY,
        /// The host answers, but nothing listens on the port.
        REFUSES,
        SILENT,
        /// The proxy has not answered in time: either it hangs, or it waits for a dead host.
        PROXY_SILENT,
        /// The proxy cannot be reached, or denies the connection.
        PROXY_FAILS
    }

    /// Probes along a route. Sends no request; blocks.
    ///
    /// @param members the cluster's addresses, which can show that a SOCKS proxy works
    /// @throws IllegalArgumentException if the URL is no network address
    public static PortProbe of(
            ClientRoute route, String url, Timeouts timeouts, Supplier<List<HostAddress>> members) {
        var endpoint = Endpoint.parse(url);
        return of(
                route.carries(endpoint) ? route : ClientRoute.DIRECT,
                way -> Fingerprint.of(FirstContact.presentedOver(way, endpoint, timeouts)),
                () ->
                        members.get().stream()
                                .limit(WITNESSES)
                                .gather(
                                        Gatherers.mapConcurrent(
                                                WITNESSES,
                                                member ->
                                                        route.forwardsFreelyTo(
                                                                member, timeouts.connect())))
                                .anyMatch(reached -> reached));
    }

    /// Probes the port along the route, and directly if that fails and the route allows it.
    ///
    /// @param contact fetches the certificate along the given route, or throws [ClientException]
    /// @param forwards tests whether a SOCKS proxy forwards freely to the cluster's network
    static PortProbe of(
            ClientRoute route,
            Function<ClientRoute, Fingerprint> contact,
            BooleanSupplier forwards) {
        var doubt = Optional.<Result>empty();
        if (!route.equals(ClientRoute.DIRECT)) {
            try {
                return new PortProbe(
                        Result.ANSWERS_THROUGH_PROXY, Optional.of(contact.apply(route)));
            } catch (ClientException failed) {
                if (isHangUp(failed) && forwards.getAsBoolean()) {
                    return confirm(route, contact);
                }
                doubt = doubt(failed.failure());
                if (route.isExclusive()) {
                    return unanswered(doubt, failed);
                }
            }
        }
        try {
            return new PortProbe(Result.ANSWERS, Optional.of(contact.apply(ClientRoute.DIRECT)));
        } catch (ClientException failed) {
            return unanswered(doubt, failed);
        }
    }

    /// Probes again through a proxy that has just worked, since it may have been restarting.
    private static PortProbe confirm(
            ClientRoute route, Function<ClientRoute, Fingerprint> contact) {
        try {
            return new PortProbe(Result.ANSWERS_THROUGH_PROXY, Optional.of(contact.apply(route)));
        } catch (ClientException failed) {
            return unanswered(
                    isHangUp(failed) ? Optional.empty() : doubt(failed.failure()), failed);
        }
    }

    /// Recognises how `ssh -D` reports a closed port and forbidden forwarding alike.
    private static boolean isHangUp(ClientException failed) {
        return failed.failure() instanceof Failure.Unreachable(_, var detail)
                && detail.contains("Malformed reply from SOCKS server");
    }

    private static PortProbe unanswered(Optional<Result> doubt, ClientException failed) {
        boolean refused =
                switch (failed.failure()) {
                    case Failure.Unreachable(var reason, var detail) ->
                            reason == Failure.Unreachable.Reason.REFUSED
                                    || detail.contains("SOCKS: Connection refused");
                    case Failure.SshFailed(var problem) ->
                            problem.kind() == SshProblem.Kind.TARGET_REFUSES;
                    default -> false;
                };
        return new PortProbe(
                doubt.orElse(refused ? Result.REFUSES : Result.SILENT), Optional.empty());
    }

    /// Returns whether the member answers; empty if that is unknown because the proxy failed or
    /// timed out.
    public Optional<Boolean> answers() {
        return result == Result.PROXY_SILENT || result == Result.PROXY_FAILS
                ? Optional.empty()
                : Optional.of(certificate.isPresent());
    }

    /// Classifies a failed connection as a timeout or failure of the proxy; empty if the proxy
    /// works and could not reach the member.
    private static Optional<Result> doubt(Failure failure) {
        return switch (failure) {
            case Failure.SshFailed(var problem) ->
                    switch (problem.kind()) {
                        case TARGET_REFUSES, TARGET_UNREACHABLE -> Optional.empty();
                        case TARGET_SILENT -> Optional.of(Result.PROXY_SILENT);
                        default -> Optional.of(Result.PROXY_FAILS);
                    };
            case Failure.Unreachable(var _, var detail) when TRIED.matcher(detail).find() ->
                    Optional.empty();
            case Failure.Unreachable(var _, var detail) when TIMED_OUT.matcher(detail).find() ->
                    Optional.of(Result.PROXY_SILENT);
            case Failure.NoAnswer _ -> Optional.of(Result.PROXY_SILENT);
            default -> Optional.of(Result.PROXY_FAILS);
        };
    }
}
