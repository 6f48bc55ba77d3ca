package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How the backup commands answer a `--from` or `--to` that is mistyped.
class BackupLocationOptionsTest {
    @TempDir Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "init --yes --to",
                "run --to",
                "schedule --to",
                "schedule --test",
                "list --from",
                "verify --from",
                "prune --keep-last=1 --from",
                "restore --from",
                "test --from",
                "extract --instance=web --list / --from"
            })
    void aTextThatNamesNoStoreIsWrongUsage(String command) {
        assertThat(refusal(command, "no\0path", 2)).doesNotContain("Exception", "--help");
        assertThat(refusal(command, "restic:~/backups", 2)).contains("a path without ~");
        assertThat(refusal(command, "restic:rest:http://me:hunter2@127.0.0.1:1/", 2))
                .contains("contains a password")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "list",
                "verify",
                "prune --keep-last=1",
                "restore",
                "test",
                "extract --instance=web --list /"
            })
    void namesTheForgottenPrefixOfARepository(String command) throws IOException {
        var repository = Files.createDirectory(home.resolve("repository"));
        Files.createFile(repository.resolve("config"));
        Files.createDirectory(repository.resolve("keys"));
        Files.createDirectory(repository.resolve("snapshots"));

        assertThat(refusal(command + " --from", repository.toString(), 1))
                .contains("Write restic:" + repository);
    }

    private String refusal(String command, String location, int status) {
        var words = ("backup " + command).split(" ", -1);
        words[words.length - 1] += "=" + location;
        var result = InProcessCommand.in(home.resolve("config")).run(words);
        assertThat(result.status()).as(result.err()).isEqualTo(status);
        return result.err();
    }
}
