package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Loads the client certificates of connections. A key that was unlocked stays in memory until the
/// console ends; its passphrase is not kept. Thread-safe.
final class Identities {
    private final OwnIdentity own;
    private final Map<IdentityFiles, ClientIdentity> unlocked = new ConcurrentHashMap<>();

    Identities(OwnIdentity own) {
        this.own = own;
    }

    /// Loads a connection's client certificate and key. Returns null for a unix socket, where file
    /// permissions are the only authentication.
    @Nullable ClientIdentity of(SavedConnection connection) throws IOException {
        if (connection.endpoints().stream().noneMatch(Endpoint.Https.class::isInstance)) {
            return null;
        }
        var files = files(connection);
        try {
            return files.equals(own.files()) ? own.get() : files.load();
        } catch (IdentityException.PassphraseProtected locked) {
            var known = unlocked.get(files);
            if (known == null || !known.chain().equals(PemCertificates.read(files.certificate()))) {
                throw locked;
            }
            return known;
        }
    }

    void unlock(SavedConnection connection, char[] passphrase) throws IdentityException {
        var files = files(connection);
        unlocked.put(files, files.load(passphrase));
    }

    private IdentityFiles files(SavedConnection connection) {
        return switch (connection.identity()) {
            case IdentityChoice.Own _ -> own.files();
            // Serves the Ceph services, which know only certificates.
            case IdentityChoice.SignOn _ -> own.files();
            case IdentityChoice.Files(var files) -> files;
        };
    }
}
