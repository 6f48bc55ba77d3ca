package dev.pileus.server.peers;

import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// The TLS settings for connections to other members: presents this member's own certificate and
/// pins the cluster certificate. Thread-safe.
public final class MemberTls {
    private final ClientIdentity own;
    private volatile Set<Fingerprint> accepted;
    private volatile SSLContext context;

    MemberTls(ClientIdentity own, Fingerprint cluster) {
        this.own = own;
        this.accepted = Set.of(cluster);
        this.context = context(own, accepted);
    }

    /// Accepts only this server certificate from other members.
    public void expect(Fingerprint certificate) {
        change(Set.of(certificate));
    }

    /// Accepts this server certificate in addition to the current ones.
    public void accept(Fingerprint certificate) {
        var more = new HashSet<>(accepted);
        more.add(certificate);
        change(more);
    }

    private void change(Set<Fingerprint> certificates) {
        context = context(own, certificates);
        accepted = Set.copyOf(certificates);
    }

    public ClientIdentity own() {
        return own;
    }

    /// Returns the pinned server certificates.
    ServerTrust trust() {
        return new ServerTrust.PinnedSet(accepted);
    }

    SSLContext context() {
        return context;
    }

    private static SSLContext context(ClientIdentity own, Set<Fingerprint> accepted) {
        try {
            var trust = new ServerTrust.PinnedSet(accepted).trustManager();
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {own.keyManager()}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime has no TLS 1.3", e);
        }
    }
}
