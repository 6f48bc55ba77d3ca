package dev.pileus.desktop.views;

import dev.pileus.api.Certificate;
import dev.pileus.api.TrustToken;
import dev.pileus.desktop.cluster.ClusterCertificate;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.server.AccessList;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.settings.access.OpenToken;
import dev.pileus.model.settings.access.TokenCertificates;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Lists credentials with their expiry: the cluster certificate, the trusted certificates in the
/// columns of `incus config trust list`, and unused join and trust tokens.
final class CertificateTable implements TableDefinition<CertificateTable.Row> {
    /// A certificate, or an unused token shown as a placeholder certificate.
    ///
    /// @param expiry [Instant#MAX] where there is none; the epoch where it cannot be read
    record Row(Entity entity, Certificate certificate, Instant expiry) {
        static Row of(Certificate certificate) {
            return new Row(
                    new Entity.Certificate(certificate.fingerprint()),
                    certificate,
                    ClusterCertificate.expiry(certificate.certificate()).orElse(Instant.EPOCH));
        }

        /// Creates the row of an unused join or trust token.
        ///
        /// @param name the name of the client or member that the token was issued for
        static Row ofToken(Entity entity, String name, Instant expiry, boolean outdated) {
            return new Row(
                    entity,
                    new Certificate(
                            name, outdated ? OUTDATED : "token", false, List.of(), "", "", ""),
                    expiry.equals(TrustToken.NEVER) ? Instant.MAX : expiry);
        }
    }

    /// The type of a token that was issued for an earlier cluster certificate.
    private static final String OUTDATED = "outdated-token";

    /// Number of fingerprint digits shown, as in the `incus` client.
    private static final int SHORT = 12;

    /// Sorts the cluster certificate first, then by expiry.
    private static final Comparator<Row> ORDER =
            Comparator.comparing(
                            (Row row) -> !row.certificate().type().equals(ClusterCertificate.TYPE))
                    .thenComparing(Row::expiry)
                    .thenComparing(row -> row.certificate().name(), NaturalOrder.IGNORING_CASE);

    private List<Certificate> read = List.of();
    private List<Row> rows = List.of();

    @Override
    public View.Place place() {
        return View.Place.CERTIFICATES;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignC.CERTIFICATE_OUTLINE;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.CERTIFICATES;
    }

    @Override
    public List<Column<Row>> columns() {
        return List.of(
                Column.of("name", row -> row.certificate().name()),
                Column.word(
                        "type", row -> type(row.certificate()), row -> row.certificate().type()),
                Column.<Row>of("fingerprint", row -> fingerprint(row.certificate())).code(),
                Column.moment("expiry", Row::expiry),
                Column.word(
                        "restricted",
                        row -> Phrase.of(restricted(row.certificate())),
                        row ->
                                AccessList.isIdentity(row.certificate())
                                        ? "groups"
                                        : row.certificate().restricted() ? "yes" : "no"),
                Column.of("projects", row -> String.join(", ", row.certificate().projects())),
                Column.of("description", row -> row.certificate().description()));
    }

    @Override
    public List<String> dispensable() {
        return List.of("description", "projects", "fingerprint", "restricted", "type");
    }

    @Override
    public String filter() {
        return "type:client";
    }

    @Override
    public List<Row> rows(ClusterImage image) {
        return Stream.concat(certificates(image).stream(), tokens(image)).sorted(ORDER).toList();
    }

    /// Returns the certificate rows. Decodes the certificates only when they have changed, since a
    /// new `ClusterImage` arrives every second.
    private List<Row> certificates(ClusterImage image) {
        var all = ClusterCertificate.withTrusted(image);
        if (!read.equals(all)) {
            read = all;
            rows = all.stream().map(Row::of).toList();
        }
        return rows;
    }

    private static Stream<Row> tokens(ClusterImage image) {
        var members =
                ExpectedMember.of(image).stream()
                        .flatMap(one -> one.token().stream())
                        .map(token ->
                                Row.ofToken(
                                        new Entity.ExpectedMember(token.serverName()),
                                        token.serverName(),
                                        token.expiresAt(),
                                        TokenCertificates.isOutdated(token.fingerprint(), image)));
        var clients =
                OpenToken.in(image).stream()
                        .map(open ->
                                Row.ofToken(
                                        new Entity.Operation(open.operation()),
                                        open.name(),
                                        open.token().expiresAt(),
                                        open.isOutdated(image)));
        return Stream.concat(members, clients);
    }

    @Override
    public Entity entity(Row row) {
        return row.entity();
    }

    @Override
    public Optional<String> adding() {
        return Optional.of(ClusterStatus.REPLACE_CERTIFICATE);
    }

    @Override
    public Optional<String> secondary() {
        return Optional.of(ClusterStatus.ISSUE_TRUST_TOKEN);
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(rows(image).size());
    }

    private static String fingerprint(Certificate certificate) {
        var whole = certificate.fingerprint();
        // Does not shorten an e-mail address, which is the ID of an OIDC user.
        return whole.contains("@") ? whole : whole.substring(0, Math.min(SHORT, whole.length()));
    }

    private static Phrase type(Certificate certificate) {
        return certificate.type().equals(OUTDATED)
                ? Phrase.of("access.outdated.type")
                : ClusterCertificate.type(certificate);
    }

    private static String restricted(Certificate certificate) {
        if (AccessList.isIdentity(certificate)) {
            return "views.certificates.byGroups";
        }
        return certificate.restricted() ? "views.yes" : "views.no";
    }
}
