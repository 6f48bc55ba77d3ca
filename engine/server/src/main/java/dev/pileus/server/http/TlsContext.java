package dev.pileus.server.http;

import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.ClientTrust;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/// The server's TLS configuration: TLS 1.3 only, with an optional client certificate that the
/// handshake accepts from any issuer. The server certificate can be replaced while connections are
/// open.
public final class TlsContext {
    private final SslContextFactory.Server factory = new SslContextFactory.Server();
    private volatile Presented presented;

    public TlsContext(ClientIdentity identity) {
        this.presented = new Presented(identity);
        factory.setIncludeProtocols("TLSv1.3");
        factory.setWantClientAuth(true);
        factory.setSniRequired(false);
        var context = context(identity);
        factory.setSslContext(context);
        factory.setIncludeCipherSuites(serverCipherSuites(context));
        try {
            // Starts Jetty's TLS factory here, so that no listener manages it and stopping a
            // listener does not stop it.
            factory.start();
        } catch (Exception e) {
            throw new IllegalStateException("Jetty does not take the certificate", e);
        }
    }

    /// Returns the presented certificate chain as PEM text.
    public String certificate() {
        return presented.certificate();
    }

    /// Returns the fingerprint of the presented certificate.
    public Fingerprint fingerprint() {
        return presented.fingerprint();
    }

    /// Replaces the server certificate for new connections.
    public void show(ClientIdentity next) {
        presented = new Presented(next);
        try {
            factory.reload(same -> same.setSslContext(context(next)));
        } catch (Exception e) {
            throw new IllegalStateException("Jetty does not take the certificate", e);
        }
    }

    SslContextFactory.Server factory() {
        return factory;
    }

    /// Returns the JDK's cipher suites for servers, in the order of `jdk.tls.server.cipherSuites`
    /// where that is set. Jetty would otherwise take the JDK's list for clients.
    private static String[] serverCipherSuites(SSLContext context) {
        var engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        return engine.getEnabledCipherSuites();
    }

    private static SSLContext context(ClientIdentity identity) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {identity.keyManager()},
                    new TrustManager[] {ClientTrust.anybody()},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime has no TLS", e);
        }
    }

    /// The server's PEM certificate and fingerprint, which are computed once since every `GET /1.0`
    /// shows them.
    private record Presented(String certificate, Fingerprint fingerprint) {
        Presented(ClientIdentity identity) {
            this(PemCertificates.text(identity.chain()), identity.fingerprint());
        }
    }
}
