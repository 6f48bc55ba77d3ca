package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.members.MemberVersion.EngineRelease;
import dev.pileus.domain.operations.Token;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Handles the cluster's side of a join.
///
/// 1. The joining server's certificate is trusted, by a token (see [JoinTokensService]) or by the
///    password.
/// 2. [#reserve] validates the request and inserts a pending row that member lists omit.
/// 3. The joining server prepares its host; the leader adds it to the database's membership.
/// 4. [#confirm] makes it a member in one write, which also adds its group, pools and networks and
///    ends its token.
///
/// Until then [#undo] reverts everything, including the trust, after which the token can be used
/// again. If the joining server disappears instead, the leader cleans up after a timeout.
public final class JoinService {
    /// The time after which a join counts as abandoned. A database snapshot can take minutes on a
    /// slow disk.
    public static final Duration TIMEOUT = Duration.ofMinutes(15);

    /// The time that a joining server without a join token has to reserve its membership after its
    /// certificate was trusted.
    private static final Duration WITHOUT_TOKEN = Duration.ofMinutes(1);

    private final Database database;
    private final List<MemberHooks> hooks;
    private final NewcomerTrust trust;
    private final JoinTokensService tokens;
    private final EngineRelease release;
    private final InstantSource time;

    /// When this member first saw each server certificate without a member, by fingerprint.
    private final Map<String, Instant> seen = new ConcurrentHashMap<>();

    public JoinService(
            Database database,
            List<MemberHooks> hooks,
            NewcomerTrust trust,
            JoinTokensService tokens,
            EngineRelease release,
            InstantSource time) {
        this.database = database;
        this.hooks = List.copyOf(hooks);
        this.trust = trust;
        this.tokens = tokens;
        this.release = release;
        this.time = time;
    }

    /// Validates a join request and inserts a pending member. Removes the reservation and the
    /// certificate left by an earlier attempt under the same name.
    ///
    /// @param fingerprint the fingerprint of the joining server's certificate
    /// @throws ApiException 400 if this server is not clustered, the name is invalid or not that of
    ///   the certificate, or the versions differ; 409 if the name or address is taken
    public JoinReservation reserve(JoinRequest request, String fingerprint) {
        return database.decide(reader -> {
            check(reader, request, fingerprint);
            var id = MembersRepository.nextId(reader);
            var batch = Batch.builder();
            pending(reader, request.name())
                    .forEach(left -> batch.add(MembersRepository.delete(left)));
            batch.add(MembersRepository.reserve(newcomer(id, request)));
            trust.names(reader).entrySet().stream()
                    .filter(other -> other.getValue().equals(request.name()))
                    .filter(other -> !other.getKey().equals(fingerprint))
                    .forEach(other -> batch.add(trust.forgetCertificate(other.getKey())));
            return new Decision<>(
                    batch.build(), new JoinReservation(id, request.name(), request.address()));
        });
    }

    /// Makes a pending member a full member and ends its join token; does nothing if it is one
    /// already.
    ///
    /// @throws ApiException 404 if the reservation no longer exists
    public void confirm(long id, JoinRequest request) {
        var used =
                database.decide(reader -> {
                    var member = MembersReader.known(reader, id);
                    if (member.phase() != MemberPhase.PENDING) {
                        return Decision.unchanged(List.<Token>of());
                    }
                    var shown = tokens.openFor(reader, member.name());
                    var batch =
                            Batch.builder()
                                    .add(MembersRepository.accept(member, time.instant()))
                                    .add(tokens.end(shown));
                    hooks.forEach(
                            owner -> batch.add(owner.arrive(reader, id, request.memberConfig())));
                    return new Decision<>(batch.build(), shown);
                });
        tokens.tellEnded(used);
    }

    /// Removes the reservation and trust of an aborted join. A confirmed member is not affected.
    ///
    /// @param fingerprint the fingerprint of the joining server's certificate
    public void undo(String name, String fingerprint) {
        database.change(reader -> {
            var batch = Batch.builder();
            pending(reader, name).forEach(left -> batch.add(MembersRepository.delete(left)));
            trust.nameOf(reader, fingerprint)
                    .filter(trusted -> !MembersReader.isMember(reader, trusted))
                    .ifPresent(trusted -> batch.add(trust.forget(reader, trusted)));
            return batch.build();
        });
    }

    /// Removes the pending members whose join began more than [#TIMEOUT] ago, together with their
    /// certificates in the trust store, and returns their ids.
    public List<Long> forgetVanished() {
        if (database.read(this::vanished).isEmpty()) {
            return List.of();
        }
        return database.decide(reader -> {
            var vanished = vanished(reader);
            var batch = Batch.builder();
            for (var member : vanished) {
                batch.add(MembersRepository.delete(member));
                batch.add(trust.forget(reader, member.name()));
            }
            return new Decision<>(batch.build(), vanished.stream().map(Member::id).toList());
        });
    }

    /// Removes the certificates of servers that were trusted but made no reservation in time.
    public void forgetStrangers() {
        var strangers = database.read(this::orphanedCertificates);
        var now = time.instant();
        seen.keySet().retainAll(strangers.keySet());
        strangers.keySet().forEach(fingerprint -> seen.putIfAbsent(fingerprint, now));
        var vanished = new ArrayList<String>();
        strangers.forEach((fingerprint, timeout) -> {
            var since = seen.getOrDefault(fingerprint, now);
            if (since.plus(timeout).isBefore(now)) {
                vanished.add(fingerprint);
            }
        });
        if (vanished.isEmpty()) {
            return;
        }
        database.change(reader -> {
            var batch = Batch.builder();
            orphanedCertificates(reader).keySet().stream()
                    .filter(vanished::contains)
                    .forEach(fingerprint -> batch.add(trust.forgetCertificate(fingerprint)));
            return batch.build();
        });
    }

    /// Returns the fingerprints of server certificates without a member or reservation, each with
    /// its grace period. A token's holder gets longer, since it may retry.
    private Map<String, Duration> orphanedCertificates(Reader reader) {
        var names =
                MembersRepository.all(reader).stream()
                        .map(Member::name)
                        .collect(Collectors.toSet());
        var holders = tokens.holders(reader);
        var strangers = new HashMap<String, Duration>();
        if (MembersRepository.isClustered(reader)) {
            trust.names(reader)
                    .forEach((fingerprint, name) -> {
                        if (!names.contains(name)) {
                            strangers.put(
                                    fingerprint,
                                    holders.contains(fingerprint) ? TIMEOUT : WITHOUT_TOKEN);
                        }
                    });
        }
        return strangers;
    }

    private List<Member> vanished(Reader reader) {
        var limit = time.instant().minus(TIMEOUT);
        return MembersRepository.all(reader).stream()
                .filter(member -> member.phase() == MemberPhase.PENDING)
                .filter(member -> member.heartbeat().isBefore(limit))
                .toList();
    }

    private void check(Reader reader, JoinRequest request, String fingerprint) {
        if (!MembersRepository.isClustered(reader)) {
            throw new ApiException(400, "This server is not clustered");
        }
        MemberNames.check(request.name());
        requireSameVersion(request);
        var name = trust.nameOf(reader, fingerprint).orElse("");
        if (!name.equals(request.name())) {
            throw new ApiException(
                    400,
                    "Existing server certificate with different name \"%s\" already in trust store"
                            .formatted(name));
        }
        for (var member : MembersRepository.all(reader)) {
            var leftover =
                    member.phase() == MemberPhase.PENDING && member.name().equals(request.name());
            if (!leftover) {
                member.requireOther(request.name(), request.address());
            }
        }
        hooks.forEach(owner -> owner.check(reader, request.memberConfig()));
    }

    private void requireSameVersion(JoinRequest request) {
        if (request.schema() != release.version().schema()) {
            throw new ApiException(
                    400,
                    "The joining server version doesn't match (expected %s with DB schema %d)"
                            .formatted(release.name(), release.version().schema()));
        }
        if (request.apiExtensions() != release.version().apiExtensions()) {
            throw new ApiException(
                    400,
                    "The joining server version doesn't match (expected %s with API count %d)"
                            .formatted(release.name(), release.version().apiExtensions()));
        }
    }

    private Member newcomer(long id, JoinRequest request) {
        return new Member(
                id,
                request.name(),
                "",
                request.address(),
                new MemberVersion(request.schema(), request.apiExtensions()),
                time.instant(),
                MemberPhase.PENDING,
                Architecture.named(request.architecture()),
                Member.DEFAULT_DOMAIN,
                List.of(),
                Map.of(),
                List.of());
    }

    private static List<Member> pending(Reader reader, String name) {
        return MembersRepository.all(reader).stream()
                .filter(member -> member.phase() == MemberPhase.PENDING)
                .filter(member -> member.name().equals(name))
                .toList();
    }

    /// A pending membership, kept until the join is confirmed or aborted.
    ///
    /// @param id the joining server's id in the members' table and in the database's membership
    public record JoinReservation(long id, String name, String address) {}

    /// A joining server that presents a join token.
    ///
    /// @param address its future cluster address; may be empty
    /// @param fingerprint the fingerprint of the certificate to be trusted
    public record Newcomer(String name, String address, String fingerprint) {}

    /// Reads and changes the trust store's certificates of type `server`; each member has one under
    /// its name.
    public interface NewcomerTrust {
        /// Returns the name under which a server certificate is trusted.
        Optional<String> nameOf(Reader reader, String fingerprint);

        /// Returns the names of all trusted server certificates, by fingerprint.
        Map<String, String> names(Reader reader);

        /// Returns the batch that removes one certificate from the trust store.
        Batch forgetCertificate(String fingerprint);

        /// Returns the batch that trusts a certificate under a name, replacing any other of that
        /// name.
        Batch trust(Reader reader, String name, X509Certificate certificate);

        /// Returns the batch that removes the certificate with this name from the trust store.
        Batch forget(Reader reader, String name);
    }

    /// The description that a joining server sends of itself.
    ///
    /// @param address the `host:port` at which members and clients will reach it
    /// @param release its program version, such as `0.1.0`
    /// @param schema the newest database schema version that it supports
    /// @param apiExtensions its number of API extensions
    /// @param architecture its architecture, as named in the REST API
    /// @param memberConfig its values for the member-specific configuration keys
    public record JoinRequest(
            String name,
            String address,
            String release,
            int schema,
            int apiExtensions,
            String architecture,
            List<MemberConfigKey> memberConfig) {
        public JoinRequest {
            memberConfig = List.copyOf(memberConfig);
        }

        /// Returns a copy with other member-specific configuration.
        public JoinRequest with(List<MemberConfigKey> values) {
            return new JoinRequest(
                    name, address, release, schema, apiExtensions, architecture, values);
        }
    }
}
