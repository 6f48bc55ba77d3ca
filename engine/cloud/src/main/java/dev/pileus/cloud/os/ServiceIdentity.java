package dev.pileus.cloud.os;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/// The certificate and key of a member's `cloud serve`, whose fingerprint clients pin.
public final class ServiceIdentity {
    private ServiceIdentity() {}

    /// Reads `service.crt` and `service.key` in a folder, or creates them and sets the folder to
    /// mode 0700. A damaged pair is not replaced, since clients would refuse the new certificate.
    ///
    /// @throws CloudException if the files cannot be read or written
    public static synchronized ClientIdentity loadOrCreate(Path folder) {
        var files = IdentityFiles.named(folder, "service");
        try {
            if (files.exist()) {
                return files.load();
            }
            var identity =
                    new ServerCertificates(InstantSource.system(), new SecureRandom())
                            .create(List.of("pileus-cloud"), Set.of());
            files.save(identity);
            return identity;
        } catch (IOException e) {
            throw new CloudException(
                    Notice.error("session.identity.unusable", folder.toString(), e.toString()), e);
        }
    }
}
