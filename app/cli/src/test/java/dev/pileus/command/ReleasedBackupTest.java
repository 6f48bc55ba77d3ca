package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Opens the backup and the schedule of a release, without a cluster.
class ReleasedBackupTest {
    private ReleasedBackup released;

    @BeforeEach
    void copy(@TempDir Path home) throws IOException {
        released = ReleasedBackup.copyTo(home, home.resolve("absent"), "0".repeat(64));
    }

    @Test
    void listsTheBackupAsTheReleaseDid() throws IOException {
        var then = Json.mapper().readTree(released.home().resolve("list.json"));

        var now =
                released.backup("list", "--format=json")
                        .replace(released.home().toString(), "@HOME@");

        assertKept("list", then, Json.mapper().readTree(now));
    }

    @Test
    void verifiesTheBackupAndNoticesDamage() throws IOException {
        assertThat(released.backup("verify", ReleasedBackup.ID)).contains("All files match");

        var backup = released.folder().resolve(ReleasedBackup.ID);
        Files.writeString(backup.resolve("instances/shop/db.tar.gz"), "damaged");

        var result =
                released.run("backup", "verify", "--from=" + released.folder(), ReleasedBackup.ID);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).contains("db.tar.gz");
    }

    @Test
    void recordsAFailedJobAndKeepsEveryValueOfTheJournal() throws IOException {
        var then = released.journal();

        var result = released.run("backup", "job", released.job()[2]);

        assertThat(result.status()).as(result.toString()).isNotZero();
        var now = released.journal();
        assertThat(now.withArrayProperty("runs").remove(0).path("result").asString())
                .isEqualTo("FAILED");
        assertKept("journal", then.without("version"), now);
    }

    /// Asserts that every value is still there; objects may have gained fields.
    private static void assertKept(String path, JsonNode then, JsonNode now) {
        if (then.isObject()) {
            then.forEachEntry((key, value) -> assertKept(path + "." + key, value, now.path(key)));
        } else if (then.isArray()) {
            assertThat(now.size()).as(path).isEqualTo(then.size());
            for (var i = 0; i < then.size(); i++) {
                assertKept(path + "." + i, then.get(i), now.path(i));
            }
        } else if (!then.isNull()) {
            assertThat(now.toString()).as(path).isEqualTo(then.toString());
        }
    }
}
