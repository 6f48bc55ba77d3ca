package dev.pileus.trust;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/// Generates client identities: an EC P-384 key and a self-signed certificate, as the stock clients
/// do. Thread-safe.
public final class ClientCertificates {
    private final InstantSource time;
    private final SecureRandom random;

    public ClientCertificates(InstantSource time, SecureRandom random) {
        this.time = time;
        this.random = random;
    }

    /// Generates a key and its certificate, valid for ten years from now.
    ///
    /// @param commonName the name displayed in trust lists, usually `user@host`
    public ClientIdentity create(String commonName) {
        return new SelfSigned(commonName, List.of(KeyPurposeId.id_kp_clientAuth), List.of())
                .create(time.instant(), random);
    }
}
