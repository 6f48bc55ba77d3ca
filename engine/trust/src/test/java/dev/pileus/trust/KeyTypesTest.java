package dev.pileus.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The certificates were made by `openssl req -x509`.
class KeyTypesTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "brainpoolP384r1, EC brainpoolP384r1",
        "secp256k1, EC secp256k1",
        "secp224r1, EC secp224r1",
        "explicit, EC (explicit parameters)",
        "ed448, Ed448",
        "rsapss, RSA-PSS",
        "big, RSA 8200"
    })
    void namesAnUnusableType(String name, String type) throws Exception {
        var files = new IdentityFiles(certificate(name), directory.resolve("unread.key"));

        assertThatThrownBy(files::load)
                .isInstanceOfSatisfying(
                        IdentityException.UnusableKey.class,
                        refusal -> assertThat(refusal.type()).isEqualTo(type));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "prime256v1", "secp521r1", "ed25519"})
    void acceptsAUsableType(String name) throws Exception {
        assertThat(KeyTypes.unusable(PemCertificates.read(certificate(name)).getFirst())).isEmpty();
    }

    private Path certificate(String name) throws Exception {
        var file = directory.resolve(name + ".crt");
        try (var content = getClass().getResourceAsStream("types/" + name + ".crt")) {
            Files.copy(Objects.requireNonNull(content), file);
        }
        return file;
    }
}
