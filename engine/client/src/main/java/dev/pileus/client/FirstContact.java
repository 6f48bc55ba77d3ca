package dev.pileus.client;

import dev.pileus.trust.ServerTrust;
import java.security.cert.X509Certificate;
import java.util.List;

/// Retrieves the certificate of a server that is not trusted yet.
public final class FirstContact {
    private FirstContact() {}

    /// Returns the certificate that an endpoint presents, so that the user can verify its
    /// fingerprint. Sends no request. Throws [ClientException] if the connection fails before a
    /// certificate arrives. Uses the proxy in the environment of this process.
    ///
    /// @throws IllegalArgumentException for a unix socket, which presents nothing
    public static X509Certificate presentedBy(Endpoint endpoint, Timeouts timeouts) {
        return presentedBy(endpoint, timeouts, ProxySettings.ofThisProcess());
    }

    /// Returns the certificate that an endpoint presents, connecting through the given proxy. Sends
    /// no request; see [#presentedBy(Endpoint, Timeouts)] for the errors.
    public static X509Certificate presentedBy(
            Endpoint endpoint, Timeouts timeouts, ProxySettings proxy) {
        return presentedOver(ClientRoute.following(proxy), endpoint, timeouts);
    }

    /// Returns the certificate that an endpoint presents at the end of a route. Sends no request.
    public static X509Certificate presentedOver(
            ClientRoute route, Endpoint endpoint, Timeouts timeouts) {
        if (!(endpoint instanceof Endpoint.Https)) {
            throw new IllegalArgumentException("A unix socket has no certificate: " + endpoint);
        }
        var settings = ClientSettings.https(List.of(endpoint), ServerTrust.nobody(), null);
        try (var client = ServerClient.open(settings.with(timeouts), route)) {
            client.server().get();
            throw new IllegalStateException("A server was trusted that nobody trusts");
        } catch (ClientException e) {
            if (e.failure() instanceof Failure.UntrustedServer refused) {
                return refused.presented();
            }
            throw e;
        }
    }
}
