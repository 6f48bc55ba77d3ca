package dev.pileus.testkit;

import dev.pileus.base.Subprocess;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Debian's OCI registry on the loopback interface, with TLS and a login.
public final class OciRegistry implements AutoCloseable {
    public static final String PASSWORD = "hunter2";
    private static final String LOGIN = "tester:" + PASSWORD;
    private static final String BCRYPT =
            "$2b$04$U9IWKObYJ0tULZZrSywV5uDSlJXpWqBINcWnFmJImmj/gXw0m.m9W";

    private final Path folder;
    private final IdentityFiles identity;
    private final String host = "127.0.0.1:" + FreePorts.free();
    private final RunningCommand registry;

    /// Skips a test with the reason if a program is missing; with `CI=true` the test fails.
    public static final class Installed implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(
                    Stream.of("docker-registry", "skopeo", "umoci")
                            .filter(name -> Subprocess.find(name, System.getenv("PATH")).isEmpty())
                            .findFirst()
                            .map(name -> "No " + name + ": apt-get install " + name),
                    "true".equals(System.getenv("CI")));
        }
    }

    public OciRegistry(Path folder) throws IOException {
        this.folder = folder;
        identity = IdentityFiles.in(folder);
        identity.save(
                new ServerCertificates(InstantSource.system(), new SecureRandom())
                        .create(List.of("registry"), Set.of("127.0.0.1")));
        Files.writeString(folder.resolve("logins"), "tester:" + BCRYPT);
        var config =
                Files.writeString(
                        folder.resolve("config.yml"),
                        """
                        version: 0.1
                        storage: {filesystem: {rootdirectory: "%1$s/blobs"}}
                        auth: {htpasswd: {realm: test, path: "%1$s/logins"}}
                        http: {addr: "%2$s", tls: {certificate: "%3$s", key: "%4$s"}}
                        """
                                .formatted(folder, host, identity.certificate(), identity.key()));
        registry = RunningCommand.start(Command.of("docker-registry", "serve", config.toString()));
    }

    /// Returns the address with the login.
    public String address() {
        return "https://" + LOGIN + "@" + host;
    }

    /// Returns the environment in which skopeo trusts this registry.
    public Map<String, String> trustingEnvironment() {
        return Map.of("SSL_CERT_FILE", identity.certificate().toString());
    }

    /// Builds and pushes an image in which busybox sleeps.
    public void pushBusybox(String reference) throws IOException {
        var image = folder.resolve("layout") + ":built";
        var tree = folder.resolve("tree");
        Files.copy(
                Path.of("/bin/busybox"),
                Files.createDirectories(tree.resolve("bin")).resolve("busybox"));
        Command.of("umoci", "init", "--layout", folder.resolve("layout").toString()).output();
        Command.of("umoci", "new", "--image", image).output();
        Command.of("umoci", "insert", "--image", image, tree.toString(), "/").output();
        Command.of(
                        "umoci",
                        "config",
                        "--image",
                        image,
                        "--config.entrypoint=/bin/busybox",
                        "--config.cmd=sleep",
                        "--config.cmd=3600")
                .output();
        registry.awaitOutput("listening on");
        Command.of(
                        "skopeo",
                        "--insecure-policy",
                        "copy",
                        "--dest-creds",
                        LOGIN,
                        "oci:" + image,
                        "docker://" + host + "/" + reference)
                .in(
                        Map.of(
                                "HOME",
                                folder.toString(),
                                "SSL_CERT_FILE",
                                identity.certificate().toString()))
                .output();
    }

    @Override
    public void close() {
        registry.close();
    }
}
