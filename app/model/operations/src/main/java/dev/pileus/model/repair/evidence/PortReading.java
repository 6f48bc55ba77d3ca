package dev.pileus.model.repair.evidence;

import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;

/// What a member's address shows to this computer.
///
/// @param certificate the one that it presents
/// @param words the server's product and version, or else the error
public record PortReading(State state, Optional<X509Certificate> certificate, String words) {
    public static final PortReading UNASKED = new PortReading(State.UNASKED, Optional.empty(), "");

    public enum State {
        SERVES,
        /// The daemon answers 503, as it does until it has opened the cluster's database.
        STARTING,
        /// The TLS handshake succeeds, but the request fails or could not be sent.
        ANSWERS,
        /// Something accepts the connection, but completes no TLS handshake.
        ACCEPTS,
        /// The connection is refused.
        CLOSED,
        SILENT,
        /// The address was not tried, or a proxy or bastion has failed on the way.
        UNASKED
    }

    /// Returns whether a TLS server is there.
    public boolean answers() {
        return state == State.SERVES || state == State.STARTING || state == State.ANSWERS;
    }

    /// Returns whether any host has responded.
    public boolean responds() {
        return state != State.SILENT && state != State.UNASKED;
    }

    static Optional<X509Certificate> parse(String pem) {
        try {
            return PemCertificates.parse(pem).stream().findFirst();
        } catch (CertificateException none) {
            return Optional.empty();
        }
    }
}
