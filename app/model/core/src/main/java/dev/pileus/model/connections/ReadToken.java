package dev.pileus.model.connections;

import dev.pileus.api.InvalidTokenException;
import dev.pileus.api.TrustToken;
import dev.pileus.client.Endpoint;
import dev.pileus.trust.Fingerprint;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// A decoded and validated trust token.
///
/// @param text the encoded token as it is sent; secret
/// @param issuer the fingerprint of the issuing cluster's certificate
/// @param endpoints the addresses of the issuing server
record ReadToken(String text, Fingerprint issuer, List<Endpoint> endpoints, TrustToken content) {
    /// Decodes a token. Ignores the line breaks, quotes and other text that copying may add.
    static ReadToken read(String text) throws UnusableTokenException {
        try {
            var content = TrustToken.decode(text);
            var endpoints = content.addresses().stream().flatMap(ReadToken::endpoint).toList();
            return new ReadToken(
                    TrustToken.extract(text),
                    Fingerprint.parse(content.fingerprint()),
                    endpoints,
                    content);
        } catch (InvalidTokenException notAToken) {
            throw new UnusableTokenException(String.valueOf(notAToken.getMessage()));
        } catch (IllegalArgumentException noFingerprint) {
            throw new UnusableTokenException("The token has no usable fingerprint");
        }
    }

    boolean isExpired(Instant now) {
        return content.isExpired(now);
    }

    @Override
    public String toString() {
        return content.toString();
    }

    /// Parses an address; skips an invalid one, since the token may have others.
    private static Stream<Endpoint> endpoint(String address) {
        try {
            return Stream.of(Endpoint.parse(address))
                    .filter(endpoint -> Route.impliedBy(endpoint).isEmpty());
        } catch (IllegalArgumentException unusable) {
            return Stream.empty();
        }
    }

    /// Reports an invalid token. The message is in English and never contains the token.
    static final class UnusableTokenException extends Exception {
        private static final long serialVersionUID = 1L;

        UnusableTokenException(String problem) {
            super(problem);
        }

        String problem() {
            return String.valueOf(getMessage());
        }
    }
}
