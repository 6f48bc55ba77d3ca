package dev.pileus.testkit;

import dev.pileus.base.PackagedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Runs npm's `oidc-provider` on loopback. It rotates refresh tokens, and ends a login if one is
/// used twice.
public final class RealProvider implements AutoCloseable {
    public static final String USER = "admin@example.test";
    private static final Path INSTALLATION = Path.of("/opt/oidc-provider");
    private final Path directory;
    private final String issuer;
    private final RunningCommand process;

    /// Skips a test if the provider is missing; with `CI=true` the test fails.
    public static final class Installed implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            var missing =
                    Optional.of("No OIDC provider: run .ci/install-oidc-provider")
                            .filter(_ -> !Files.isDirectory(INSTALLATION.resolve("node_modules")));
            return PeerExtension.verdict(missing, "true".equals(System.getenv("CI")));
        }
    }

    private RealProvider(Path directory, String issuer, RunningCommand process) {
        this.directory = directory;
        this.issuer = issuer;
        this.process = process;
    }

    /// Starts a provider whose access tokens have this lifetime.
    public static RealProvider start(Path directory, Duration lifetime) throws IOException {
        var script =
                Files.writeString(
                        directory.resolve("oidc-provider.cjs"),
                        PackagedText.read(RealProvider.class, "oidc-provider.cjs"));
        var port = Integer.toString(FreePorts.free());
        var process =
                RunningCommand.start(
                        Command.of(
                                "node",
                                script.toString(),
                                INSTALLATION.toString(),
                                port,
                                Long.toString(lifetime.toSeconds())));
        process.awaitOutput("^listening");
        return new RealProvider(directory, "http://127.0.0.1:" + port, process);
    }

    /// Returns the settings that make Incus use this provider.
    public Map<String, String> serverKeys() {
        return Map.of("oidc.issuer", issuer, "oidc.client.id", "incus", "oidc.audience", "incus");
    }

    /// Does the browser's part of a login, as [#USER].
    public void approve(String code) {
        var form = visit(code, issuer + "/device");
        var xsrf = form.replaceFirst("(?s).*name=\"xsrf\" value=\"([^\"]+).*", "$1");
        for (var fields :
                List.of(
                        "confirm=yes&user_code=" + code + "&xsrf=" + xsrf,
                        "prompt=login&password=any&login=" + USER,
                        "prompt=consent")) {
            form = visit(code, form.lines().toList().getLast(), "-d", fields);
        }
        if (!form.contains("Success")) {
            throw new AssertionError("The login was not confirmed: " + form);
        }
    }

    /// Revokes all refresh tokens. Access tokens work until they expire.
    public void revokeAll() {
        visit("admin", issuer + "/revoke-all");
    }

    /// Returns the HTTP status of each refresh so far.
    public List<String> refreshes() {
        return process.output()
                .lines()
                .filter(line -> line.startsWith("refresh "))
                .map(line -> line.substring("refresh ".length()))
                .toList();
    }

    /// Returns a page, with its final address as the last line.
    private String visit(String browser, String... request) {
        var jar = directory.resolve(browser + ".cookies").toString();
        var words = Stream.of("curl", "-sSfL", "-b", jar, "-c", jar, "-w", "\\n%{url_effective}");
        return Command.of(Stream.concat(words, Stream.of(request)).toList()).output();
    }

    @Override
    public void close() {
        process.close();
    }
}
