package dev.pileus.model.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.DurableFiles;
import dev.pileus.model.backup.store.OwnerFiles;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResticAccessTest {
    @TempDir private Path directory;

    private ResticStore store(String location, Map<String, String> environment) {
        return ResticStore.of(location, directory, environment);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sftp:me@nas:/srv/a@b",
                "sftp://me@nas:22//srv",
                "rest:https://me@nas:8000/",
                "rest:https://nas:8000/r",
                "s3:nas:9000/bucket",
                "/srv/r"
            })
    void keepsARepositoryAsItWasTyped(String repository) {
        assertThat(store("restic:" + repository, Map.of()).location())
                .isEqualTo("restic:" + repository);
    }

    @Test
    void makesALocalPathAbsolute() {
        assertThat(store("restic:local:a/../r/", Map.of()))
                .isEqualTo(store("restic:" + Path.of("r").toAbsolutePath(), Map.of()));
        assertThat(store("restic:C:\\r", Map.of()).location()).endsWith("C:\\r");
    }

    @ParameterizedTest
    @CsvSource({
        "rest:https://me:sesame@nas/, embedded",
        "rest:https://me:se/sa@me@nas/, embedded",
        "sftp:me:sesame@nas:/srv, embedded",
        "sftp://me:sesame@nas//srv, embedded",
        "'rclone::sftp,pass=sesame:r', embedded",
        "https://me:sesame@nas/, embedded",
        "nas:/srv, malformed",
        "~/r, malformed",
        "'', unnamed"
    })
    void refusesWithoutRepeatingTheText(String repository, String reason) {
        assertThatThrownBy(() -> store("restic:" + repository, Map.of()))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        e -> assertThat(e.words()).isEqualTo(Phrase.of("restic." + reason)));
    }

    @Test
    void givesALaterRunTheSourcesOfSecretsButSavesNone() throws IOException {
        var address =
                Files.writeString(directory.resolve("address"), "rest:http://me:sesame@nas/\n");
        var first =
                store(
                        "restic:",
                        Map.of(
                                "RESTIC_REPOSITORY_FILE",
                                address.toString(),
                                "RESTIC_PASSWORD_FILE",
                                "key",
                                "RESTIC_PASSWORD",
                                "sesame",
                                "AWS_SECRET_ACCESS_KEY",
                                "sesame"));

        first.access().save();

        assertThat(first.location()).isEqualTo("restic:rest:http://me@nas/");
        assertThat(first.workspace().resolve("access.json")).content().doesNotContain("sesame");
        assertThat(store(first.location(), Map.of()).access().variables())
                .containsEntry("RESTIC_REPOSITORY", "rest:http://me:sesame@nas/")
                .containsEntry("RESTIC_PASSWORD_FILE", Path.of("key").toAbsolutePath().toString())
                .doesNotContainKey("RESTIC_REPOSITORY_FILE");
    }

    @Test
    void passesOnlyTheLastSourceOfThePassword() throws IOException {
        store("restic:/r", Map.of("RESTIC_PASSWORD_FILE", "/key")).access().save();
        var access = store("restic:/r", Map.of("RESTIC_PASSWORD_COMMAND", "pass r")).access();
        assertThat(access.variables())
                .containsKey("RESTIC_PASSWORD_COMMAND")
                .doesNotContainKey("RESTIC_PASSWORD_FILE");

        store("restic:/r", Map.of()).access().remember("typed");

        assertThat(access.variables())
                .containsEntry("RESTIC_PASSWORD", "typed")
                .doesNotContainKey("RESTIC_PASSWORD_COMMAND");
        assertThat(store("restic:/other", Map.of()).access().hasPassword()).isFalse();
    }

    @Test
    void refusesSavedVariablesOfALaterVersion() throws IOException {
        var store = store("restic:/r", Map.of());
        OwnerFiles.write(
                store.workspace().resolve("access.json"), "{\"version\":2,\"variables\":{}}");

        assertThatThrownBy(store.access()::save).hasMessageContaining("restic.access");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RESTIC_HOST",
                "Restic_Host",
                "RESTIC_FROM_REPOSITORY",
                "RESTIC_FROM_REPOSITORY_FILE",
                "RESTIC_REPOSITORY2",
                "RESTIC_REPOSITORY_FILE2"
            })
    void withholdsTheVariablesOfOtherJobs(String name) {
        var environment = Map.of(name, "other", "RESTIC_COMPRESSION", "max");

        assertThat(store("restic:/r", environment).access().variables())
                .doesNotContainKey(name)
                .containsEntry("RESTIC_COMPRESSION", "max");
    }

    @ParameterizedTest
    @CsvSource({"'', missing", "0.13.1, old", "0.14.0, noPassword"})
    void namesWhatIsMissingBeforeAnyAccess(String version, String reason) throws IOException {
        var bin = Files.createDirectory(directory.resolve("bin"));
        if (!version.isEmpty()) {
            DurableFiles.write(
                    bin.resolve("restic"),
                    "#!/bin/sh\necho restic "
                            + version
                            + " compiled with go1.19.8 on linux/amd64\n",
                    "rwx------");
        }

        assertThatThrownBy(store("restic:/r", Map.of("PATH", bin.toString()))::names)
                .hasMessageContaining("restic." + reason);
    }
}
