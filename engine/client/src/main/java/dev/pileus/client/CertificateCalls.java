package dev.pileus.client;

import dev.pileus.api.Certificate;
import dev.pileus.api.InvalidTokenException;
import dev.pileus.api.Operation;
import dev.pileus.api.TrustToken;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `/1.0/certificates`: the cluster's trust store.
public final class CertificateCalls {
    private static final String CLIENT = "client";
    private static final String EXPLICIT_TOKEN = "explicit_trust_token";

    private final Calls calls;

    CertificateCalls(Calls calls) {
        this.calls = calls;
    }

    public List<Certificate> list() {
        return calls.send(certificates("GET").query("recursion", "1")).listOf(Certificate.class);
    }

    public Versioned<Certificate> get(String fingerprint) {
        return calls.send(ApiRequest.of("GET", "certificates", fingerprint))
                .versioned(Certificate.class);
    }

    /// Restricts a client to projects, or lifts its restriction.
    ///
    /// @param etag of the entry; a concurrent change fails with 412
    public void restrict(
            String fingerprint, boolean restricted, List<String> projects, String etag) {
        calls.change(
                ApiRequest.of("PATCH", "certificates", fingerprint)
                        .ifMatch(etag)
                        .body(Map.of("restricted", restricted, "projects", projects)));
    }

    /// Trusts another client's certificate. Refused with 409 when it is trusted already.
    ///
    /// @param name the display name
    /// @param projects those to which the client is restricted; empty for full access
    public void add(String name, X509Certificate certificate, List<String> projects) {
        var content = addition(name, projects, "certificate", base64(certificate));
        calls.change(certificates("POST").body(content));
    }

    /// Adds an entry to the trust store. Refused with 409 when it is trusted already.
    public void add(Certificate entry) {
        calls.change(
                certificates("POST")
                        .body(
                                Map.of(
                                        "type", entry.type(),
                                        "name", entry.name(),
                                        "restricted", entry.restricted(),
                                        "projects", entry.projects(),
                                        "certificate", entry.certificate(),
                                        "description", entry.description())));
    }

    /// Adds this client's own certificate to the trust store by redeeming a trust token. Use the
    /// endpoints named in the token: some servers accept only tokens that they issued themselves.
    /// LXD refuses with 409 if the client is trusted already.
    public void addWithToken(String token) {
        if (isOfIdentity(token)) {
            calls.change(
                    ApiRequest.of("POST", "auth", "identities", "tls")
                            .body(Map.of("trust_token", token)));
            return;
        }
        try {
            addSelf(Map.of("type", CLIENT, "trust_token", token));
        } catch (ClientException e) {
            // Retries with the token in the password field, where servers without
            // `explicit_trust_token` expect it. An untrusted client cannot see which product it
            // talks to.
            if (!e.isUnauthenticated() || knowsTokenField()) {
                throw e;
            }
            addSelf(Map.of("type", CLIENT, "password", token));
        }
    }

    /// Adds this client's own certificate to the trust store, using the trust password of LXD up to
    /// 5.
    ///
    /// @param name the display name
    public void addWithPassword(String name, String password) {
        addSelf(Map.of("type", CLIENT, "name", name, "password", password));
    }

    /// Adds the caller's own certificate to the trust store as that of a joining member, sending
    /// the join token in the `trust_token` field.
    ///
    /// @param member the name in the token
    public void addMemberWithToken(String member, String token) {
        addSelf(Map.of("type", "server", "name", member, "trust_token", token));
    }

    /// Adds the caller's own certificate to the trust store as that of a joining member, sending
    /// the secret in the password field.
    ///
    /// @param name under which the server is going to join
    /// @param address its future address, so that a join that cannot work is refused before the
    ///   token is consumed
    /// @param secret the join token, or the trust password
    public void addMember(String name, String address, String secret) {
        addSelf(Map.of("type", "server", "name", name, "password", secret, "address", address));
    }

    /// Trusts a further certificate of a member. Refused with 409 when it is trusted already.
    public void addMember(String name, X509Certificate certificate) {
        var content = Map.of("type", "server", "name", name, "certificate", base64(certificate));
        calls.change(certificates("POST").body(content));
    }

    /// Issues a token with which another client becomes trusted.
    ///
    /// @param name what the client will be called
    /// @param projects those to which the client is restricted; empty for full access
    public TrustToken createToken(String name, List<String> projects) {
        var answer = calls.send(certificates("POST").body(addition(name, projects, "token", true)));
        return TokenReader.trust(answer.as(Operation.class))
                .orElseThrow(() -> answer.failed(new Failure.Unreadable("no token in the answer")));
    }

    /// Returns the unused trust token that an operation holds; empty for any other operation.
    public static Optional<TrustToken> openToken(Operation operation) {
        return operation.operationClass().equals(Operation.CLASS_TOKEN) && !operation.isFinished()
                ? TokenReader.trust(operation)
                : Optional.empty();
    }

    /// Removes a client, or a member left over from a failed join, from the trust store.
    public void delete(String fingerprint) {
        calls.change(ApiRequest.of("DELETE", "certificates", fingerprint));
    }

    private void addSelf(Map<String, String> content) {
        calls.change(certificates("POST").body(content));
    }

    private static boolean isOfIdentity(String token) {
        try {
            return !TrustToken.decode(token).type().isEmpty();
        } catch (InvalidTokenException leftToTheServer) {
            return false;
        }
    }

    private boolean knowsTokenField() {
        return new ServerCalls(calls).get().has(EXPLICIT_TOKEN);
    }

    private static ApiRequest certificates(String method) {
        return ApiRequest.of(method, "certificates");
    }

    private static Map<String, Object> addition(
            String name, List<String> projects, String key, Object value) {
        return Map.of(
                "type",
                CLIENT,
                "name",
                name,
                "restricted",
                !projects.isEmpty(),
                "projects",
                projects,
                key,
                value);
    }

    private static String base64(X509Certificate certificate) {
        try {
            return Base64.getEncoder().encodeToString(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("A certificate without DER form", e);
        }
    }
}
