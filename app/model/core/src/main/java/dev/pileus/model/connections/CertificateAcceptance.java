package dev.pileus.model.connections;

import dev.pileus.client.ClientException;
import dev.pileus.trust.Authority;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes connections accept a cluster's new certificate in place of the former one. Pass only a
/// fingerprint that the user has supplied, never one that an unverified server has presented.
/// Marks, routes and logins are kept. Every method blocks.
public final class CertificateAcceptance {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateAcceptance.class);

    private final ConnectionBook book;
    private final Connector connector;

    public CertificateAcceptance(ConnectionBook book, Connector connector) {
        this.book = book;
        this.connector = connector;
    }

    /// Pins the certificate in the saved connections to a cluster that is not open.
    ///
    /// @return the settings with which to open it
    public SavedConnection accept(SavedConnection connection, Fingerprint compared)
            throws IOException {
        var accepted = connection.pinned(compared);
        var route = connector.route(connection);
        // Along another route, the same address may belong to another cluster.
        boolean sameCluster = route.equals(book.route(connection));
        book.repin(connection, route, accepted);
        if (sameCluster && Logins.isUsedBy(connection)) {
            connector.logins().move(connection, accepted);
        }
        return accepted;
    }

    /// Pins the certificate in an open connection and in the saved ones, and saves the connection
    /// if it is not saved yet. If an authority of this computer has issued the certificate, its
    /// renewals for the same name are accepted too.
    public void accept(ClusterConnection open, Fingerprint compared) throws IOException {
        if (!pin(open, Optional.of(compared), Authority.SYSTEM)) {
            book.remember(open, open.connection().name());
        }
        try {
            open.api().server().get();
        } catch (ClientException unanswered) {
            LOG.warn("No answer with the accepted certificate: {}", unanswered.getMessage());
            return;
        }
        var issuer = open.withLearnedAddresses().authority();
        if (!issuer.equals(Authority.SYSTEM)) {
            pin(open, Optional.of(compared), issuer);
        }
    }

    /// Sets the pin and the authority of an open connection and of the saved ones.
    ///
    /// @return false if no connection to the cluster is saved
    public boolean pin(ClusterConnection open, Optional<Fingerprint> pin, Authority authority)
            throws IOException {
        var before = open.current().at(open.api().endpoints());
        open.trust(pin, authority);
        return book.repin(before, open.route(), open.current());
    }
}
