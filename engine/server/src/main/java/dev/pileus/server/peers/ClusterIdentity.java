package dev.pileus.server.peers;

import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Stores the certificate and key that all cluster members present, as `cluster.crt` and
/// `cluster.key` in each member's state directory. A standalone server has none.
public final class ClusterIdentity {
    private final IdentityFiles files;

    /// The identity in the files, kept because checking that its key fits takes a signature.
    private Optional<ClientIdentity> loaded = Optional.empty();

    ClusterIdentity(Path stateDirectory) {
        this.files = IdentityFiles.named(stateDirectory, "cluster");
    }

    synchronized Optional<ClientIdentity> load() {
        try {
            if (loaded.isEmpty() && files.exist()) {
                loaded = Optional.of(files.load());
            }
            return loaded;
        } catch (IdentityException e) {
            throw new UncheckedIOException(
                    new IOException("the cluster's certificate cannot be used: " + e.getMessage()));
        }
    }

    public synchronized void save(ClientIdentity identity) {
        loaded = Optional.empty();
        try {
            files.saveInSharedDirectory(identity);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the cluster's certificate", e);
        }
    }

    public synchronized void delete() {
        loaded = Optional.empty();
        try {
            Files.deleteIfExists(files.certificate());
            Files.deleteIfExists(files.key());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the cluster's certificate", e);
        }
    }

    /// Generates a cluster certificate and key for the host name, its addresses and loopback.
    ///
    /// @param addresses the IP addresses of this host
    public static ClientIdentity create(
            String host, List<InetAddress> addresses, InstantSource time, SecureRandom random) {
        var texts = new TreeSet<String>();
        texts.add("127.0.0.1");
        texts.add("::1");
        addresses.forEach(address -> texts.add(plain(address)));
        return new ServerCertificates(time, random).create(List.of(host), texts);
    }

    /// Formats an address without its IPv6 zone suffix.
    private static String plain(InetAddress address) {
        var text = address.getHostAddress();
        var zone = text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }
}
