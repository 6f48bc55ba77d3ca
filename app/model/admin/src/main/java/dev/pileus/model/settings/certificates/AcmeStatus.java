package dev.pileus.model.settings.certificates;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The automatic renewal of the cluster certificate, on a server that has it switched on. The
/// leader checks daily and at its start.
///
/// @param renewal from when the certificate is renewed; empty if it lacks one of the domains, in
///   which case the next check overwrites it
public record AcmeStatus(List<String> domains, Optional<Instant> renewal) {
    public static final String DOMAIN = "acme.domain";
    public static final String EMAIL = "acme.email";
    public static final String DIRECTORY = "acme.ca_url";
    public static final String AGREEMENT = "acme.agree_tos";

    /// The time after which a due renewal has missed two daily checks.
    private static final Duration GRACE = Duration.ofDays(2);

    public AcmeStatus {
        domains = List.copyOf(domains);
    }

    /// Returns the status; empty if ACME is off, or the client may not read the server's keys.
    public static Optional<AcmeStatus> of(ClusterImage image) {
        var domains = domains(ServerKeys.valueIn(image, DOMAIN));
        return isOn(image.server().config())
                ? Optional.of(new AcmeStatus(domains, renewal(image, domains)))
                : Optional.empty();
    }

    /// Returns whether a server's keys switch ACME on.
    public static boolean isOn(Map<String, String> config) {
        return !domains(config.getOrDefault(DOMAIN, "")).isEmpty()
                && !config.getOrDefault(EMAIL, "").isEmpty()
                && config.getOrDefault(AGREEMENT, "")
                        .toLowerCase(Locale.ROOT)
                        .matches("true|1|yes|on");
    }

    /// Splits a value of `acme.domain`.
    static List<String> domains(String value) {
        return Arrays.stream(value.split(",", -1))
                .map(String::strip)
                .filter(domain -> !domain.isEmpty())
                .toList();
    }

    private static Optional<Instant> renewal(ClusterImage image, List<String> domains) {
        try {
            var server = image.server();
            var certificate = PemCertificates.parse(server.environment().certificate()).getFirst();
            if (!CertificateCheck.names(certificate).containsAll(domains)) {
                return Optional.empty();
            }
            return Optional.of(
                    Capabilities.of(server)
                            .access()
                            .acmeRenewal(
                                    certificate.getNotBefore().toInstant(),
                                    certificate.getNotAfter().toInstant()));
        } catch (CertificateException unreadable) {
            return Optional.empty();
        }
    }

    /// Returns whether a check at that time would obtain a certificate.
    public boolean isDue(Instant at) {
        return renewal.filter(at::isBefore).isEmpty();
    }

    /// Returns whether the certificate is for the domains, and its renewal is not overdue.
    public boolean isOnSchedule(Instant now) {
        return renewal.filter(due -> now.isBefore(due.plus(GRACE))).isPresent();
    }

    /// Describes the next renewal, or what is wrong with it.
    public Remark describe(Instant now) {
        var names = String.join(", ", domains);
        if (renewal.isEmpty()) {
            return new Remark(
                    Tone.CAUTION,
                    Phrase.of("certificate.acme.foreign"),
                    Phrase.of("certificate.acme.foreign.detail", names));
        }
        var key = isOnSchedule(now) ? "certificate.acme.on" : "certificate.acme.overdue";
        return new Remark(
                isOnSchedule(now) ? Tone.OK : Tone.CAUTION,
                Phrase.of(key, names),
                Phrase.of(key + ".detail", new Phrase.Day(renewal.get())));
    }
}
