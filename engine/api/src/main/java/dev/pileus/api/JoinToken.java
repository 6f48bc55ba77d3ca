package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.time.Instant;
import java.util.List;

/// A join token: the addresses, certificate fingerprint and secret with which a server joins a
/// cluster (contract 8.4).
///
/// @param fingerprint SHA-256 of the cluster certificate
/// @param addresses `host:port` of members that can be asked
/// @param secret never log it
@JsonPropertyOrder({"server_name", "fingerprint", "addresses", "secret", "expires_at"})
public record JoinToken(
        String serverName,
        String fingerprint,
        List<String> addresses,
        String secret,
        Instant expiresAt) {
    public JoinToken {
        serverName = Absent.text(serverName);
        fingerprint = Absent.text(fingerprint);
        addresses = Absent.list(addresses);
        secret = Absent.text(secret);
        expiresAt = expiresAt == null ? TrustToken.NEVER : expiresAt;
    }

    /// Parses a token from base64-encoded JSON, ignoring white space and the text around it.
    ///
    /// @throws InvalidTokenException if it is malformed, or lacks the server name, addresses,
    ///   secret or fingerprint
    public static JoinToken decode(String text) throws InvalidTokenException {
        var token = TokenCodec.decode(text, JoinToken.class);
        TokenCodec.require(!token.serverName.isEmpty(), "server name");
        TokenCodec.require(!token.addresses.isEmpty(), "member addresses");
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

    /// Returns whether the token has expired, which one without an expiry never does.
    public boolean isExpired(Instant now) {
        return !expiresAt.equals(TrustToken.NEVER) && expiresAt.isBefore(now);
    }

    @Override
    public String toString() {
        return "JoinToken[" + serverName + ", " + addresses + "]";
    }
}
