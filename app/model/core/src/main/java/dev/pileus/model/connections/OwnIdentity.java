package dev.pileus.model.connections;

import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The console's own client certificate, created on first use and stored on disk. Thread-safe.
public final class OwnIdentity {
    private final IdentityFiles files;
    private final ClientCertificates maker;
    private final String commonName;

    /// Creates the accessor without reading or writing any file.
    ///
    /// @param directory the console's configuration directory
    /// @param commonName the name shown in the servers' trust stores, usually `user@host`
    public OwnIdentity(Path directory, ClientCertificates maker, String commonName) {
        this.files = IdentityFiles.in(directory);
        this.maker = maker;
        this.commonName = commonName;
    }

    /// Returns the paths of the certificate and the key, which need not exist yet.
    public IdentityFiles files() {
        return files;
    }

    /// Loads the certificate and the key, or creates them if neither file exists.
    ///
    /// @throws IOException if a file cannot be read or written. An incomplete or damaged pair is
    ///   never replaced, because servers may trust it.
    public synchronized ClientIdentity get() throws IOException {
        if (!Files.exists(files.certificate()) && !Files.exists(files.key())) {
            var made = maker.create(commonName);
            files.save(made);
            return made;
        }
        return files.load();
    }
}
