package dev.pileus.trust;

import dev.pileus.base.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/// The PEM pair of a client on disk, such as `client.crt` and `client.key` of the stock clients.
///
/// @param certificate the certificate, followed by intermediate ones if there are any
/// @param key the private key: PKCS#8, PKCS#1 (RSA), SEC1 (EC) or OpenSSH
public record IdentityFiles(Path certificate, Path key) {
    private static final String OWNER_ONLY = "rw-------";
    private static final String OWNER_WRITES = "rw-r--r--";

    /// The pair `client.crt`, `client.key` in a directory.
    public static IdentityFiles in(Path directory) {
        return named(directory, "client");
    }

    /// The pair `NAME.crt`, `NAME.key` in a directory.
    public static IdentityFiles named(Path directory, String name) {
        return new IdentityFiles(
                directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
    }

    /// Returns whether both files exist, without checking their content.
    public boolean exist() {
        return Files.isRegularFile(certificate) && Files.isRegularFile(key);
    }

    /// Reads both files and checks that they belong together.
    ///
    /// @throws IdentityException with a subclass for each reason why the pair cannot be used
    public ClientIdentity load() throws IdentityException {
        return pair(chain(), PrivateKeyFile.read(key, null));
    }

    /// Reads both files like [#load()], decrypting the key in memory if it is protected.
    public ClientIdentity load(char[] passphrase) throws IdentityException {
        return pair(chain(), PrivateKeyFile.read(key, passphrase));
    }

    private List<X509Certificate> chain() throws IdentityException {
        var chain = PemCertificates.read(certificate);
        var unusable = KeyTypes.unusable(chain.getFirst());
        if (unusable.isPresent()) {
            throw new IdentityException.UnusableKey(certificate, unusable.get());
        }
        return chain;
    }

    private ClientIdentity pair(List<X509Certificate> chain, PrivateKey privateKey)
            throws IdentityException {
        try {
            return new ClientIdentity(chain, privateKey);
        } catch (IllegalArgumentException e) {
            throw new IdentityException.Mismatched(key, e);
        }
    }

    /// Writes the pair, replacing each file atomically. Sets the directories to mode 0700; the key
    /// has mode 0600 from its creation.
    public void save(ClientIdentity identity) throws IOException {
        DurableFiles.closeDirectory(key);
        DurableFiles.closeDirectory(certificate);
        saveInSharedDirectory(identity);
    }

    /// Writes the pair like [#save], but into existing directories whose permissions stay
    /// unchanged.
    public void saveInSharedDirectory(ClientIdentity identity) throws IOException {
        DurableFiles.write(key, PrivateKeyFile.text(identity.key()), OWNER_ONLY);
        DurableFiles.write(certificate, PemCertificates.text(identity.chain()), OWNER_WRITES);
    }
}
