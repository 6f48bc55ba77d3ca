package dev.pileus.domain.certificates;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.TrustToken;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.TokenSecrets;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.operations.Token;
import dev.pileus.domain.operations.TokenOperations;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Issues and redeems client trust tokens (contract 7.2). A token is single-use and expires; there
/// is at most one per client name. Safe for use by many threads.
final class ClientTokens {
    private static final String REQUEST = "request";
    private static final String SECRET = "secret";
    private static final String EXPIRES_AT = "expiresAt";

    private final Database database;
    private final TokenOperations tokens;
    private final ConfigValues settings;
    private final AdvertisedAddresses network;
    private final InstantSource time;
    private final SecureRandom random;

    ClientTokens(
            Database database,
            TokenOperations tokens,
            ConfigValues settings,
            AdvertisedAddresses network,
            InstantSource time,
            SecureRandom random) {
        this.database = database;
        this.tokens = tokens;
        this.settings = settings;
        this.network = network;
        this.time = time;
        this.random = random;
    }

    /// Issues a token and revokes any pending token for the same name.
    Operation issue(CertificateRequest request) {
        var addresses = network.addresses();
        if (addresses.isEmpty()) {
            throw new ApiException(400, "Can't issue token when server isn't listening on network");
        }
        var token = tokens.draft("Issuing client token", Map.of(), metadata(request, addresses));
        var ended =
                database.decide(reader -> {
                    var batch = Batch.builder();
                    var old = sameName(reader, request.name());
                    old.forEach(open -> batch.add(tokens.end(open)));
                    return new Decision<>(batch.add(tokens.store(token)).build(), old);
                });
        ended.forEach(tokens::tellEnded);
        tokens.tellStarted(token);
        return token.running();
    }

    private Map<String, Object> metadata(CertificateRequest request, List<String> addresses) {
        var metadata = new LinkedHashMap<String, Object>();
        metadata.put("addresses", addresses);
        metadata.put("fingerprint", network.fingerprint().hex());
        metadata.put(SECRET, TokenSecrets.generate(random));
        metadata.put(REQUEST, request);
        Expiry.after(time.instant(), settings.value("core.remote_token_expiry"))
                .ifPresent(end -> metadata.put(EXPIRES_AT, end));
        return metadata;
    }

    private List<Token> sameName(Reader reader, String name) {
        return name.isEmpty()
                ? List.of()
                : open(reader).stream().filter(open -> request(open).name().equals(name)).toList();
    }

    /// Finds the pending token operation whose secret matches a presented token, and ends it if the
    /// token has expired.
    ///
    /// @throws ApiException 403 if there is none, or it has expired
    Token find(TrustToken shown) {
        var token =
                database.readLatest(this::open).stream()
                        .filter(open -> TokenSecrets.same(open.text(SECRET), shown.secret()))
                        .findFirst()
                        .orElseThrow(ClientTokens::unknown);
        var end = token.text(EXPIRES_AT);
        if (!end.isEmpty() && Instant.parse(end).isBefore(time.instant())) {
            database.change(reader -> use(reader, token));
            tokens.tellEnded(token);
            throw new ApiException(
                    403,
                    "Failed during search for certificate add token operation: Token has expired");
        }
        return token;
    }

    /// Returns a batch that consumes the token; 403 if a concurrent request has consumed it.
    Batch use(Reader reader, Token token) {
        if (open(reader).stream().noneMatch(open -> open.id().equals(token.id()))) {
            throw unknown();
        }
        return tokens.end(token);
    }

    void publishUsed(Token token) {
        tokens.tellEnded(token);
    }

    private static ApiException unknown() {
        return new ApiException(403, "No matching certificate add operation found");
    }

    /// Returns the request for which the token was issued.
    CertificateRequest request(Token token) {
        return Json.mapper().treeToValue(token.metadata().get(REQUEST), CertificateRequest.class);
    }

    private List<Token> open(Reader reader) {
        var open = new ArrayList<>(tokens.open(reader));
        open.removeIf(token -> !token.metadata().containsKey(REQUEST));
        return open;
    }
}
