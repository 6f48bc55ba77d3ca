package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `plan certificate` checks its files before it connects.
class PlanCertificateTest {

    @TempDir private Path directory;

    @Test
    void namesTheFileThatCannotBeUsed() throws IOException {
        var files = pair("cluster");
        var mixed = plan(files.certificate(), pair("other").key(), "-");
        var swapped = plan(files.key(), files.certificate(), "-");

        assertThat(mixed.status()).isEqualTo(1);
        assertThat(mixed.err()).contains("do not belong together", "other.key");
        assertThat(swapped.err())
                .contains("cluster.key: holds no PEM certificate, but a private key");
    }

    @Test
    void namesAnUnusableKeyTypeAndTheUsableOnes() throws IOException {
        var certificate = directory.resolve("secp256k1.crt");
        try (var content = getClass().getResourceAsStream("secp256k1.crt")) {
            Files.copy(Objects.requireNonNull(content), certificate);
        }

        var result = plan(certificate, pair("cluster").key(), "-");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err())
                .contains("cannot use a key of the type EC secp256k1", "P-384", "Ed25519")
                .doesNotContain("belong together");
    }

    @Test
    void neverSavesThePlanOverTheKey() throws IOException {
        var files = pair("cluster");

        var result = plan(files.certificate(), files.key(), directory + "/./cluster.key");

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).contains("would overwrite");
    }

    private IdentityFiles pair(String name) throws IOException {
        var files = IdentityFiles.named(directory, name);
        files.save(
                new ServerCertificates(Clock.systemUTC(), new SecureRandom())
                        .create(List.of("m1"), Set.of()));
        return files;
    }

    private InProcessCommand.Result plan(Path certificate, Path key, String output) {
        return InProcessCommand.in(directory)
                .run(
                        "plan",
                        "certificate",
                        "--cert=" + certificate,
                        "--key=" + key,
                        "--connect=unix:" + directory.resolve("none"),
                        "-o",
                        output);
    }
}
