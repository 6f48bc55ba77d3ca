package dev.pileus.model.store;

import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.FirstContact;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.Timeouts;
import dev.pileus.trust.Fingerprint;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The result of connecting from this computer to a member's port, through the proxy or directly.
/// An internet proxy often cannot reach a cluster, so a failure through the proxy alone never marks
/// a member as silent.
///
/// @param certificate the certificate that the member presents, if it answers
public record PortProbe(Result result, Optional<Fingerprint> certificate) {
    /// Matches the errors with which an HTTP or SOCKS proxy reports that it could not reach the
    /// target host.
    private static final Pattern TRIED =
            Pattern.compile(
                    "CONNECT: 50[234]|SOCKS: (Host unreachable|Network unreachable|Connection refused|TTL expired)");

    private static final Pattern TIMED_OUT = Pattern.compile("timed out|timeout$");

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

    /// Probes with the proxy in the environment of this process. Sends no request; blocks.
    ///
    /// @throws IllegalArgumentException if the URL is no network address
    public static PortProbe of(String url, Timeouts timeouts) {
        var endpoint = Endpoint.parse(url);
        var proxy = ProxySettings.ofThisProcess();
        boolean proxied =
                endpoint instanceof Endpoint.Https https && proxy.appliesTo(https.address());
        return of(
                proxied ? proxy : ProxySettings.NONE,
                way -> Fingerprint.of(FirstContact.presentedBy(endpoint, timeouts, way)));
    }

    /// Probes the port through the proxy, if there is one, and directly if that fails.
    ///
    /// @param contact fetches the certificate with the given proxy settings, or throws
    ///   [ClientException]
    static PortProbe of(ProxySettings proxy, Function<ProxySettings, Fingerprint> contact) {
        var doubt = Optional.<Result>empty();
        if (!proxy.equals(ProxySettings.NONE)) {
            try {
                return new PortProbe(
                        Result.ANSWERS_THROUGH_PROXY, Optional.of(contact.apply(proxy)));
            } catch (ClientException failed) {
                doubt = doubt(failed.failure());
            }
        }
        try {
            return new PortProbe(Result.ANSWERS, Optional.of(contact.apply(ProxySettings.NONE)));
        } catch (ClientException failed) {
            boolean refused =
                    failed.failure() instanceof Failure.Unreachable unreachable
                            && unreachable.reason() == Failure.Unreachable.Reason.REFUSED;
            return new PortProbe(
                    doubt.orElse(refused ? Result.REFUSES : Result.SILENT), Optional.empty());
        }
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
            case Failure.Unreachable(var _, var detail) when TRIED.matcher(detail).find() ->
                    Optional.empty();
            case Failure.Unreachable(var _, var detail) when TIMED_OUT.matcher(detail).find() ->
                    Optional.of(Result.PROXY_SILENT);
            case Failure.NoAnswer _ -> Optional.of(Result.PROXY_SILENT);
            default -> Optional.of(Result.PROXY_FAILS);
        };
    }
}
