package dev.pileus.domain.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Certificate;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Clock;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.trust.CertificateAuthority;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustStoreTest {
    @TempDir Path folder;
    private final Clock clock = new Clock();
    private final ClientIdentity ann =
            new ClientCertificates(clock, new SecureRandom()).create("ann");
    private LocalDatabase database;
    private TrustStore trust;

    @BeforeEach
    void open() {
        database = TestDatabase.standalone(folder);
        trust = new TrustStore(database, clock, () -> CertificateAuthority.NONE);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void trustsWhoIsInTheDatabaseFromThenOn() {
        assertThat(trust.trust(ann.certificate())).isEqualTo(new Trust.None());
        letIn();
        assertThat(trust.trust(ann.certificate())).isEqualTo(new Trust.Full());
    }

    @Test
    void trustsNoCertificateThatHasExpired() {
        letIn();
        clock.turn(Duration.ofDays(36_500));
        assertThat(trust.trust(ann.certificate())).isEqualTo(new Trust.None());
    }

    @Test
    void aMetricsCertificateOpensOnlyTheMetrics() {
        assertThat(trust.metricsTrust(ann.certificate())).isEqualTo(new Trust.None());
        letIn("metrics");
        assertThat(trust.metricsTrust(ann.certificate())).isEqualTo(new Trust.Full());
        assertThat(trust.trust(ann.certificate())).isEqualTo(new Trust.None());
    }

    @Test
    void anotherSignatureDoesNotFreeACertificateOfItsEntry() throws Exception {
        var keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        var root =
                issue(1, "authority", keys.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        var file =
                Files.writeString(
                        folder.resolve("server.ca"), CertificateParser.pem(sign(root, keys)));
        var authority = CertificateAuthority.read(file, folder.resolve("ca.crl"));
        var store = new TrustStore(database, clock, () -> authority);
        var key = ann.certificate().getPublicKey();
        var listed = sign(issue(2, "ann", key), keys);
        var twin = sign(issue(2, "ann", key), keys);
        assertThat(Fingerprint.of(twin)).isNotEqualTo(Fingerprint.of(listed));
        assertThat(store.trust(twin)).isEqualTo(new Trust.Full());

        letIn("metrics", listed);
        assertThat(store.trust(twin)).isEqualTo(new Trust.None());
        assertThat(store.trust(sign(issue(3, "bob", key), keys))).isEqualTo(new Trust.Full());
    }

    private void letIn() {
        letIn("client");
    }

    private void letIn(String type) {
        letIn(type, ann.certificate());
    }

    private static X509Certificate sign(X509v3CertificateBuilder content, KeyPair keys)
            throws Exception {
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
        return new JcaX509CertificateConverter().getCertificate(content.build(signer));
    }

    private X509v3CertificateBuilder issue(int serial, String name, PublicKey key) {
        return new JcaX509v3CertificateBuilder(
                new X500Principal("CN=authority"),
                BigInteger.valueOf(serial),
                Date.from(clock.instant().minusSeconds(60)),
                Date.from(clock.instant().plusSeconds(60)),
                new X500Principal("CN=" + name),
                key);
    }

    private void letIn(String type, X509Certificate certificate) {
        var entry =
                new Certificate(
                        "ann",
                        type,
                        false,
                        List.of(),
                        CertificateParser.pem(certificate),
                        "",
                        Fingerprint.of(certificate).hex());
        var batch = database.read(reader -> CertificatesRepository.add(reader, entry));
        assertThat(database.write(batch)).isInstanceOf(WriteOutcome.Applied.class);
    }
}
