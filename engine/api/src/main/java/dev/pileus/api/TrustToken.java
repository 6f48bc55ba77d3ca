package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A trust token: the addresses, certificate fingerprint and secret with which a client adds itself
/// to a server's trust store (contract 7.2).
///
/// @param fingerprint SHA-256 of the server's certificate
/// @param addresses `host:port` where it listens
/// @param secret never log it
/// @param expiresAt [#NEVER] when the token does not expire
/// @param type set if the token belongs to a pending identity of LXD; else empty
@JsonPropertyOrder({"client_name", "fingerprint", "addresses", "secret", "expires_at", "type"})
public record TrustToken(
        String clientName,
        String fingerprint,
        List<String> addresses,
        String secret,
        Instant expiresAt,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String type) {
    /// The expiry of a token that does not expire: Go's zero time.
    public static final Instant NEVER = Instant.parse("0001-01-01T00:00:00Z");

    /// The server key for the lifetime of new tokens.
    public static final String EXPIRY_KEY = "core.remote_token_expiry";

    /// The lifetime of tokens in the engine, and in every cluster that Pileus forms.
    public static final String DEFAULT_EXPIRY = "1d";

    public TrustToken {
        clientName = Absent.text(clientName);
        fingerprint = Absent.text(fingerprint);
        addresses = Absent.list(addresses);
        secret = Absent.text(secret);
        expiresAt = expiresAt == null ? NEVER : expiresAt;
        type = Absent.text(type);
    }

    /// Creates a token of the trust store, which has no type.
    public TrustToken(
            String clientName,
            String fingerprint,
            List<String> addresses,
            String secret,
            Instant expiresAt) {
        this(clientName, fingerprint, addresses, secret, expiresAt, "");
    }

    /// Parses a token from base64-encoded JSON, ignoring white space and the text around it.
    ///
    /// @throws InvalidTokenException if it is malformed, or lacks the addresses, secret or
    ///   fingerprint
    public static TrustToken decode(String text) throws InvalidTokenException {
        var token = TokenCodec.decode(text, TrustToken.class);
        TokenCodec.require(!token.addresses.isEmpty(), "server addresses");
        TokenCodec.require(!token.secret.isEmpty(), "secret");
        TokenCodec.require(!token.fingerprint.isEmpty(), "certificate fingerprint");
        return token;
    }

    /// Extracts the token from pasted text and returns it as the server encoded it, which is the
    /// form to send.
    ///
    /// @throws InvalidTokenException if the token is cut off
    public static String extract(String text) throws InvalidTokenException {
        return TokenCodec.extract(text);
    }

    /// Returns the token as base64-encoded JSON, including the secret.
    public String encode() {
        return TokenCodec.encode(this);
    }

    public boolean isExpired(Instant now) {
        return !expiresAt.equals(NEVER) && expiresAt.isBefore(now);
    }

    @Override
    public String toString() {
        return "TrustToken[" + clientName + ", " + addresses + "]";
    }

    /// Returns the configuration that makes a server's tokens expire; empty if the server lacks the
    /// key, or has a value for it.
    public static Map<String, String> missingExpiry(Server server) {
        return server.has("remote_token_expiry")
                        && server.config().getOrDefault(EXPIRY_KEY, "").isEmpty()
                ? Map.of(EXPIRY_KEY, DEFAULT_EXPIRY)
                : Map.of();
    }
}
