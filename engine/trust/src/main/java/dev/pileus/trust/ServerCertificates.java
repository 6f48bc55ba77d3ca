package dev.pileus.trust;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/// Generates member identities, which serve as server certificates and, towards other members, as
/// client certificates. Thread-safe.
public final class ServerCertificates {
    private final InstantSource time;
    private final SecureRandom random;

    public ServerCertificates(InstantSource time, SecureRandom random) {
        this.time = time;
        this.random = random;
    }

    /// Generates a key and its certificate, valid for ten years from now.
    ///
    /// @param hostNames the server's DNS names; the first also forms the common name `root@HOST`
    /// @param addresses IP addresses in their text form
    public ClientIdentity create(List<String> hostNames, Set<String> addresses) {
        var names =
                Stream.concat(
                                hostNames.stream().map(name -> name(GeneralName.dNSName, name)),
                                addresses.stream()
                                        .sorted()
                                        .map(address -> name(GeneralName.iPAddress, address)))
                        .toList();
        var usages = List.of(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
        var first = Stream.concat(hostNames.stream(), addresses.stream()).findFirst().orElseThrow();
        return new SelfSigned("root@" + first, usages, names).create(time.instant(), random);
    }

    private static GeneralName name(int kind, String value) {
        return new GeneralName(kind, value);
    }
}
