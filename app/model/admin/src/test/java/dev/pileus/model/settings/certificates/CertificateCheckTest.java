package dev.pileus.model.settings.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.settings.certificates.CertificateCheck.Verdict;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ServerCertificates;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CertificateCheckTest {
    private static final Instant NOW = Instant.parse("2026-12-19T12:00:00Z");
    private static final Duration TEN_YEARS = Duration.ofDays(3650);

    private final Scene scene = Scene.of(Software.INCUS_6_0_4, "m1", "m2");

    @Test
    void oneThatNamesEveryMemberIsGood() {
        assertThat(verdicts(certificate("m1", "m2"), NOW)).containsOnly(Verdict.HOLDS);
    }

    @Test
    void tellsWhomItDoesNotName() {
        var checks = CertificateCheck.of(certificate("m1"), scene.image(), NOW);

        assertThat(checks).contains(new CertificateCheck.Names(Verdict.DOUBTFUL, 2, List.of("m2")));
    }

    /// Members look for the addresses of the others in it when it has no host name.
    @Test
    void withoutAHostNameItNamesEveryAddress() {
        var certificate =
                new ServerCertificates(InstantSource.fixed(NOW), new SecureRandom())
                        .create(List.of(), Set.of("192.0.2.1"))
                        .certificate();

        assertThat(CertificateCheck.of(certificate, scene.image(), NOW))
                .contains(new CertificateCheck.Names(Verdict.FAILS, 2, List.of("m1", "m2")));
    }

    @Test
    void clientsCertificatesAreNotForServers() {
        var client =
                new ClientCertificates(InstantSource.fixed(NOW), new SecureRandom()).create("ann");

        assertThat(CertificateCheck.of(client.certificate(), scene.image(), NOW))
                .contains(new CertificateCheck.Usage(Verdict.FAILS));
    }

    @Test
    void oneThatIsOverOrNotYetBegunFails() {
        var certificate = certificate("m1", "m2");

        assertThat(verdicts(certificate, NOW.plus(TEN_YEARS.plusDays(30)))).contains(Verdict.FAILS);
        assertThat(verdicts(certificate, NOW.minus(TEN_YEARS))).contains(Verdict.FAILS);
        assertThat(verdicts(certificate, certificate.getNotAfter().toInstant().minusSeconds(60)))
                .contains(Verdict.DOUBTFUL);
    }

    @Test
    void everyMemberMustAnswer() {
        scene.status("Offline", "m2");

        assertThat(CertificateCheck.of(certificate("m1", "m2"), scene.image(), NOW))
                .contains(new CertificateCheck.Online(Verdict.FAILS, List.of("m2")));
    }

    private List<Verdict> verdicts(X509Certificate certificate, Instant now) {
        return CertificateCheck.of(certificate, scene.image(), now).stream()
                .map(CertificateCheck::verdict)
                .toList();
    }

    private static X509Certificate certificate(String... names) {
        return new ServerCertificates(InstantSource.fixed(NOW), new SecureRandom())
                .create(List.of(names), Set.of())
                .chain()
                .getFirst();
    }
}
