package dev.pileus.client.remotes;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.trust.Authority;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// A server or cluster that a stock client knows.
///
/// @param endpoints where to try, in this order; never empty
/// @param project the one that the stock client uses there; empty for its default
/// @param pinned the expected server certificate; empty if only an authority vouches for it
/// @param identity the files of the client certificate and key, not read yet; empty for sockets and
///   when there are none
/// @param isDefault whether the stock client uses it when no remote is named
/// @param source the file that defines the remote; for a discovered socket, the socket itself
/// @param authority may vouch for a certificate that is not the pinned one
public record Remote(
        String name,
        StockClient client,
        List<Endpoint> endpoints,
        String project,
        Authentication authentication,
        Optional<X509Certificate> pinned,
        Optional<IdentityFiles> identity,
        boolean isDefault,
        Path source,
        Authority authority) {
    public Remote {
        endpoints = List.copyOf(endpoints);
    }

    /// Creates a remote that uses this machine's trusted certificate authorities.
    public Remote(
            String name,
            StockClient client,
            List<Endpoint> endpoints,
            String project,
            Authentication authentication,
            Optional<X509Certificate> pinned,
            Optional<IdentityFiles> identity,
            boolean isDefault,
            Path source) {
        this(
                name,
                client,
                endpoints,
                project,
                authentication,
                pinned,
                identity,
                isDefault,
                source,
                Authority.SYSTEM);
    }

    /// How the stock client authenticates.
    public enum Authentication {
        /// Login by a client certificate, or by permission to open the Unix socket.
        CERTIFICATE,
        /// Login by OIDC, or by an older service that Pileus does not support.
        SINGLE_SIGN_ON
    }

    /// Returns the settings for connecting as the stock client does, loading its key pair.
    ///
    /// @throws IdentityException when the key pair cannot be used, e.g. for want of a passphrase
    public ClientSettings settings() throws IdentityException {
        var pin = pinned.map(Fingerprint::of);
        var trust =
                authority.equals(Authority.SYSTEM)
                        ? pin.map(ServerTrust::pinned).orElseGet(ServerTrust::authorities)
                        : ServerTrust.renewable(pin, authority);
        return ClientSettings.https(
                        endpoints, trust, identity.isPresent() ? identity.get().load() : null)
                .through(ProxySettings.ofThisProcess());
    }

    /// Replaces the server certificate that the stock client pins for this remote, keeping the old
    /// one as `NAME.crt.before`. This is the only write to a stock client's configuration.
    ///
    /// @return the copy of the old file
    /// @throws IOException also if the remote has no pinned certificate beside its `config.yml`
    public Path repin(X509Certificate certificate) throws IOException {
        var directory = source.toAbsolutePath().resolveSibling("servercerts");
        var file = directory.resolve(name + ".crt").normalize();
        if (!directory.normalize().equals(file.getParent()) || !Files.isRegularFile(file)) {
            throw new NoSuchFileException(file.toString());
        }
        var before = file.resolveSibling(name + ".crt.before");
        Files.copy(file, before, StandardCopyOption.REPLACE_EXISTING);
        PemCertificates.write(file, List.of(certificate));
        return before;
    }
}
