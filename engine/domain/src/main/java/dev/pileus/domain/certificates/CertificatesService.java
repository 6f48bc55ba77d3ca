package dev.pileus.domain.certificates;

import dev.pileus.api.ApiException;
import dev.pileus.api.Certificate;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.Revision;
import dev.pileus.domain.Urls;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.TokenOperations;
import dev.pileus.trust.Fingerprint;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Manages the entries of the trust store (contract 7.1). Safe for use by many threads.
public final class CertificatesService {
    private final Database database;
    private final ClientTokens tokens;
    private final EventHub events;

    /// Creates the service.
    ///
    /// @param settings the cluster-wide server configuration
    public CertificatesService(
            Database database,
            TokenOperations tokens,
            ConfigValues settings,
            AdvertisedAddresses network,
            EventHub events,
            InstantSource time,
            SecureRandom random) {
        this.database = database;
        this.tokens = new ClientTokens(database, tokens, settings, network, time, random);
        this.events = events;
    }

    ClientTokens tokens() {
        return tokens;
    }

    public List<Certificate> list() {
        return database.read(CertificatesRepository::all);
    }

    /// Returns the entry with this fingerprint prefix.
    ///
    /// @throws ApiException 404 unless exactly one entry matches
    public Certificate get(String prefix) {
        return database.read(reader -> find(reader, prefix));
    }

    /// Issues a trust token with which a client can add its own certificate.
    ///
    /// @throws ApiException 400 if the request has a certificate or is not of type `client`, or the
    ///   server is not listening on the network
    public Operation issueToken(CertificateRequest request) {
        if (!request.certificate().isEmpty()) {
            throw new ApiException(400, "Can't use certificate if token is requested");
        }
        if (type(request.type()) != CertificateType.CLIENT) {
            throw new ApiException(400, "Tokens can only be issued for client certificates");
        }
        return tokens.issue(request);
    }

    /// Adds the request's certificate to the trust store.
    ///
    /// @return the URL of the new entry
    /// @throws ApiException 400 if the certificate or type is missing or invalid, 404 for an
    ///   unknown project, 409 if it is already trusted
    public String add(CertificateRequest request) {
        if (request.certificate().isEmpty()) {
            throw new ApiException(400, "Client is already trusted");
        }
        type(request.type());
        return add(request, CertificateParser.read(request.certificate()), reader -> Batch.empty());
    }

    /// Adds a certificate to the trust store, and consumes the token that authorized it, if any, in
    /// the same transaction.
    ///
    /// @param price returns the SQL statements that consume the token; an empty batch without a
    ///   token
    String add(
            CertificateRequest request, X509Certificate material, Function<Reader, Batch> price) {
        var entry =
                new Certificate(
                        request.name(),
                        type(request.type()).title(),
                        request.restricted(),
                        request.projects(),
                        CertificateParser.pem(material),
                        request.description(),
                        Fingerprint.of(material).hex());
        var url = Urls.of("certificates", entry.fingerprint());
        database.change(reader -> {
            if (CertificatesRepository.find(reader, entry.fingerprint()).isPresent()) {
                throw new ApiException(409, "Certificate already in trust store");
            }
            return Batch.builder()
                    .add(price.apply(reader))
                    .add(CertificatesRepository.add(reader, entry))
                    .build();
        });
        events.publish(LifecycleEvent.of("certificate-created", url));
        return url;
    }

    /// Replaces the writable fields of the entry with this fingerprint prefix.
    ///
    /// @param change may throw to refuse (ETag); called again after a concurrent change
    /// @throws ApiException 404 unless exactly one entry matches, 400 if the type changes, or the
    ///   name or certificate of a cluster member's entry
    public void update(String prefix, Function<Certificate, CertificateUpdate> change) {
        var fingerprint =
                database.decide(reader -> {
                    var known = find(reader, prefix).fingerprint();
                    var revision = Revision.of(reader, "certificates", "fingerprint", known);
                    var current = find(reader, known);
                    var next = changed(current, change.apply(current));
                    if (!next.name().equals(current.name())
                            || !next.fingerprint().equals(current.fingerprint())) {
                        requireNotMemberEntry(reader, current);
                    }
                    var batch =
                            Batch.builder().add(CertificatesRepository.update(reader, known, next));
                    revision.map(Revision::next).ifPresent(batch::add);
                    return new Decision<>(batch.build(), next.fingerprint());
                });
        events.publish(
                LifecycleEvent.of("certificate-updated", Urls.of("certificates", fingerprint)));
    }

    /// Refuses with 400 to change or delete a current member's only trust store entry: without it
    /// the other members would not trust that member, and it could not reconnect. A member has two
    /// while its certificate is renewed.
    private static void requireNotMemberEntry(Reader reader, Certificate entry) {
        if (type(entry.type()) == CertificateType.SERVER
                && MembersReader.isMember(reader, entry.name())
                && Collections.frequency(
                                CertificatesRepository.memberNames(reader).values(), entry.name())
                        == 1) {
            throw new ApiException(
                    400,
                    "Cluster member %s needs this certificate: remove the member instead"
                            .formatted(entry.name()));
        }
    }

    private static Certificate changed(Certificate current, CertificateUpdate update) {
        if (!update.type().isEmpty() && !update.type().equals(current.type())) {
            throw new ApiException(400, "The certificate type cannot be changed");
        }
        var same = update.certificate().isEmpty();
        var material = CertificateParser.read(same ? current.certificate() : update.certificate());
        return new Certificate(
                update.name(),
                current.type(),
                update.restricted(),
                update.projects(),
                CertificateParser.pem(material),
                update.description(),
                Fingerprint.of(material).hex());
    }

    /// Deletes the entry with this fingerprint prefix.
    ///
    /// @throws ApiException 404 unless exactly one entry matches, 400 if a cluster member needs it
    public void delete(String prefix) {
        var fingerprint =
                database.decide(reader -> {
                    var entry = find(reader, prefix);
                    requireNotMemberEntry(reader, entry);
                    return new Decision<>(
                            CertificatesRepository.delete(entry.fingerprint()),
                            entry.fingerprint());
                });
        events.publish(
                LifecycleEvent.of("certificate-deleted", Urls.of("certificates", fingerprint)));
    }

    static CertificateType type(String title) {
        return CertificateType.named(title)
                .orElseThrow(() -> new ApiException(400, "Invalid certificate type"));
    }

    private static Certificate find(Reader reader, String prefix) {
        return CertificatesRepository.findByPrefix(reader, prefix)
                .orElseThrow(() -> new ApiException(404, "Certificate not found"));
    }

    /// The writable fields of a trust store entry.
    ///
    /// @param type cannot be changed; empty to keep it
    /// @param certificate PEM, or base64 of the DER form; empty to keep the current one
    public record CertificateUpdate(
            String name,
            String type,
            boolean restricted,
            List<String> projects,
            String certificate,
            String description) {
        public CertificateUpdate {
            name = text(name);
            type = text(type);
            projects = projects == null ? List.of() : List.copyOf(projects);
            certificate = text(certificate);
            description = text(description);
        }

        public static CertificateUpdate of(Certificate certificate) {
            return new CertificateUpdate(
                    certificate.name(),
                    certificate.type(),
                    certificate.restricted(),
                    certificate.projects(),
                    certificate.certificate(),
                    certificate.description());
        }

        private static String text(@Nullable String value) {
            return value == null ? "" : value;
        }
    }
}
