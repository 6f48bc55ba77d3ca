package dev.pileus.model.connections;

import dev.pileus.client.ClientException;
import dev.pileus.model.cluster.work.ConsoleProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The name under which colleagues see a console's work. It is the name that the cluster's events
/// give as their author, so that one person has one name.
public final class ClientName {
    private static final Logger LOG = LoggerFactory.getLogger(ClientName.class);

    private ClientName() {}

    /// Returns the name in the trust store, or that of the login; may block. A unix socket has no
    /// such name, and yields `user@host`, as does a server that does not tell.
    public static String of(ClusterConnection connection) {
        var user = connection.server().authUserName();
        var name =
                switch (connection.server().authUserMethod()) {
                    case "tls" -> inTrustStore(connection, user);
                    case "oidc" -> user;
                    default -> "";
                };
        return name.isBlank() ? ConsoleProcess.current().owner() : name;
    }

    private static String inTrustStore(ClusterConnection connection, String fingerprint) {
        try {
            return connection.api().certificates().get(fingerprint).value().name();
        } catch (ClientException unread) {
            LOG.debug("Cannot read this client's name: {}", unread.getMessage());
            return "";
        }
    }
}
