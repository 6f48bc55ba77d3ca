package dev.pileus.domain.certificates;

import dev.pileus.trust.Fingerprint;
import java.util.List;

/// The addresses and certificate of this server, as tokens advertise them to clients.
public interface AdvertisedAddresses {
    /// Returns the addresses as `host:port`; empty while the server is not listening.
    List<String> addresses();

    /// Returns the fingerprint of the certificate that the server presents.
    Fingerprint fingerprint();

    /// Returns the certificate that the server presents, in PEM format.
    String certificate();
}
