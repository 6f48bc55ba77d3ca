package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.TokenSecrets;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.members.JoinService.Newcomer;
import dev.pileus.domain.members.JoinService.NewcomerTrust;
import dev.pileus.domain.members.roles.DatabaseRole;
import dev.pileus.domain.operations.Token;
import dev.pileus.domain.operations.TokenOperations;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Issues and redeems join tokens (contract 8.4), which are single-use, expire, and are limited to
/// one per member name. They are operations of class `token`, stored in the cluster's database, so
/// they survive a restart of the issuing member and any member can redeem them. Cancelling the
/// operation revokes the token.
///
/// Redeeming binds a token to the joining server's certificate, and completing the join ends it. A
/// failed join removes that certificate from the trust store, which makes the token usable again.
///
/// Safe for use by many threads.
public final class JoinTokensService {
    private static final String NAME = "serverName";
    private static final String SECRET = "secret";
    private static final String EXPIRES_AT = "expiresAt";

    /// The token metadata key for the fingerprint of the certificate that has redeemed the join
    /// token.
    private static final String HOLDER = "holder";

    private final Database database;
    private final MembersService members;
    private final Supplier<DatabaseRoles> databaseRoles;
    private final ClusterSettings settings;
    private final TokenOperations tokens;
    private final NewcomerTrust trust;
    private final EventHub events;
    private final InstantSource time;
    private final SecureRandom random;

    public JoinTokensService(
            Database database,
            MembersService members,
            Supplier<DatabaseRoles> databaseRoles,
            ClusterSettings settings,
            TokenOperations tokens,
            NewcomerTrust trust,
            EventHub events,
            InstantSource time,
            SecureRandom random) {
        this.database = database;
        this.members = members;
        this.databaseRoles = databaseRoles;
        this.settings = settings;
        this.tokens = tokens;
        this.trust = trust;
        this.events = events;
        this.time = time;
        this.random = random;
    }

    /// Issues a token, revoking any open one for the same name.
    ///
    /// @param fingerprint the fingerprint of the cluster certificate
    /// @throws ApiException 400 if the server is not clustered or the name is invalid, 409 if a
    ///   member has that name, 500 if no member can accept the join, 503 if the database has no
    ///   leader
    public Operation create(String name, String fingerprint) {
        if (!database.read(MembersRepository::isClustered)) {
            throw new ApiException(400, "This server is not clustered");
        }
        MemberNames.check(name);
        var token = draft(name, fingerprint);
        var replaced =
                database.decide(reader -> {
                    requireFree(reader, name);
                    var old = openFor(reader, name);
                    return new Decision<>(
                            Batch.builder().add(end(old)).add(tokens.store(token)).build(), old);
                });
        tellEnded(replaced);
        tokens.tellStarted(token);
        events.publish(LifecycleEvent.of("cluster-token-created", "/1.0/cluster/members"));
        return token.running();
    }

    /// Returns the batch that binds a token to the joining server, to be written together with the
    /// trust of its certificate.
    ///
    /// @throws ApiException 403 if no token matches, or it has expired or is for another name; 409
    ///   if the name or address is taken
    public Batch redeem(Reader reader, Newcomer newcomer, String secret) {
        var open =
                open(reader).stream()
                        .filter(token -> TokenSecrets.same(token.text(SECRET), secret))
                        .filter(token -> isFor(reader, token, newcomer))
                        .findFirst()
                        .orElseThrow(() ->
                                new ApiException(403, "No matching cluster join operation found"));
        if (isExpired(open)) {
            throw new ApiException(
                    403, "Failed during search for join token operation: Token has expired");
        }
        if (!open.text(NAME).equals(newcomer.name())) {
            throw new ApiException(
                    403,
                    "The join token is for member \"%s\", not \"%s\""
                            .formatted(open.text(NAME), newcomer.name()));
        }
        MembersRepository.all(reader).stream()
                .filter(member -> member.phase() != MemberPhase.PENDING)
                .forEach(member -> member.requireOther(newcomer.name(), newcomer.address()));
        return tokens.update(open.with(HOLDER, newcomer.fingerprint()));
    }

    /// Returns whether the token is unbound, bound to this server, or bound to one whose join
    /// failed.
    private boolean isFor(Reader reader, Token token, Newcomer newcomer) {
        var holder = token.text(HOLDER);
        return holder.isEmpty()
                || holder.equals(newcomer.fingerprint())
                || trust.nameOf(reader, holder).isEmpty();
    }

    /// Returns the open join tokens for a member name.
    List<Token> openFor(Reader reader, String name) {
        return open(reader).stream().filter(token -> token.text(NAME).equals(name)).toList();
    }

    /// Returns the fingerprints of the certificates that have redeemed a join token that is still
    /// open.
    Set<String> holders(Reader reader) {
        return open(reader).stream()
                .map(token -> token.text(HOLDER))
                .filter(holder -> !holder.isEmpty())
                .collect(Collectors.toSet());
    }

    /// Returns the batch that ends the given join tokens, which have been used, replaced or have
    /// expired.
    Batch end(List<Token> ended) {
        var batch = Batch.builder();
        ended.forEach(token -> batch.add(tokens.end(token)));
        return batch.build();
    }

    /// Publishes the end of the tokens. Call it after the write that ended them.
    void tellEnded(List<Token> ended) {
        ended.forEach(tokens::tellEnded);
    }

    /// Removes expired tokens.
    public void removeExpired() {
        if (database.read(this::expired).isEmpty()) {
            return;
        }
        var ended =
                database.decide(reader -> {
                    var old = expired(reader);
                    return new Decision<>(end(old), old);
                });
        tellEnded(ended);
    }

    private Token draft(String name, String fingerprint) {
        var metadata =
                Map.of(
                        NAME,
                        name,
                        SECRET,
                        TokenSecrets.generate(random),
                        "fingerprint",
                        fingerprint,
                        "addresses",
                        addresses(),
                        EXPIRES_AT,
                        settings.joinTokenExpiry(time.instant()).toString());
        return tokens.draft("Issuing join token", Map.of("cluster", List.of()), metadata);
    }

    /// Returns the addresses of the members that can accept a join: online voters and stand-bys
    /// that are not in maintenance.
    private List<String> addresses() {
        var roles = databaseRoles.get();
        if (roles.leader().isEmpty()) {
            throw new ApiException(503, "The cluster's database has no leader");
        }
        var addresses =
                members.members().stream()
                        .filter(member -> roles.of(member.id()) != DatabaseRole.SPARE)
                        .filter(member -> !member.phase().inMaintenance())
                        .filter(members::isOnline)
                        .map(Member::address)
                        .toList();
        if (addresses.isEmpty()) {
            throw new ApiException(500, "There are no online cluster members");
        }
        return addresses;
    }

    private List<Token> open(Reader reader) {
        return tokens.open(reader).stream()
                .filter(token -> token.metadata().containsKey(NAME))
                .toList();
    }

    private List<Token> expired(Reader reader) {
        return open(reader).stream().filter(this::isExpired).toList();
    }

    private boolean isExpired(Token token) {
        return Instant.parse(token.text(EXPIRES_AT)).isBefore(time.instant());
    }

    private static void requireFree(Reader reader, String name) {
        if (MembersRepository.find(reader, name).isPresent()) {
            throw new ApiException(409, "The cluster already has a member with name: " + name);
        }
    }
}
