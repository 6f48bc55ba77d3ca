package dev.pileus.desktop;

import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;

/// A real ACME authority on the private subnet of a test cluster. It takes every challenge as
/// passed, and issues certificates for 90 days.
final class Pebble implements AutoCloseable {
    private final String host;
    private final Path folder;
    private final ServerTrust trust;
    private final Process process;

    Pebble(String host, Path folder) throws IOException {
        this.host = host;
        this.folder = folder;
        var pair =
                new ServerCertificates(InstantSource.system(), new SecureRandom())
                        .create(List.of("pebble"), Set.of(host));
        files(folder).save(pair);
        trust = ServerTrust.pinned(pair.fingerprint());
        var settings =
                """
                {"pebble": {"listenAddress": "HOST:14000", "managementListenAddress": "HOST:15000",
                "certificate": "pebble.crt", "privateKey": "pebble.key",
                "certificateValidityPeriod": 7776000}}
                """;
        Files.writeString(folder.resolve("pebble.json"), settings.replace("HOST", host));
        var builder =
                new ProcessBuilder("pebble", "-config", "pebble.json")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("pebble.log").toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "PEBBLE_VA_ALWAYS_VALID", "1",
                                "PEBBLE_VA_NOSLEEP", "1",
                                "PEBBLE_WFE_NONCEREJECT", "0"));
        process = builder.start();
    }

    /// Returns the variables with which a daemon trusts the authority that will run in a folder.
    static Map<String, String> environment(Path folder) {
        return Map.of("LEGO_CA_CERTIFICATES", files(folder).certificate().toString());
    }

    private static IdentityFiles files(Path folder) {
        return IdentityFiles.named(folder, "pebble");
    }

    String directory() {
        return "https://" + host + ":14000/dir";
    }

    Path root() {
        return folder.resolve("root.crt");
    }

    /// Fetches [#root], and returns false while the authority does not answer yet.
    boolean fetchRoot() {
        try {
            var url = URI.create("https://" + host + ":15000/roots/0").toURL();
            var connection = (HttpsURLConnection) url.openConnection(Proxy.NO_PROXY);
            connection.setSSLSocketFactory(trust.socketFactory());
            try (var content = connection.getInputStream()) {
                Files.write(root(), content.readAllBytes());
            }
            return true;
        } catch (IOException starting) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
