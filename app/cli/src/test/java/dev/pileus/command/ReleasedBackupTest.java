package dev.pileus.command;

import static dev.pileus.testkit.ReleasedJson.assertKept;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.testkit.RealRestic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.node.ObjectNode;

/// Opens the backups and the schedules of releases, without a cluster.
class ReleasedBackupTest {
    static final List<String> IN_FOLDERS =
            List.of(ReleasedBackup.PLAIN, ReleasedBackup.WHOLE, ReleasedBackup.TAGGED);

    @TempDir Path folder;

    @ParameterizedTest
    @FieldSource("IN_FOLDERS")
    void listsTheBackupAsTheReleaseDid(String fixture) throws IOException {
        var released = copy(fixture);
        var then = Json.mapper().readTree(released.home().resolve("list.json"));

        var now =
                released.backup("list", "--format=json")
                        .replace(released.home().toString(), "@HOME@");

        assertKept("list", then, Json.mapper().readTree(now));
    }

    @ParameterizedTest
    @FieldSource("IN_FOLDERS")
    void keepsEveryValueOfTheManifest(String fixture) throws IOException {
        var backup = copy(fixture).read(ReleasedBackup.ID);

        assertRead(backup, "manifest.json", backup.requireManifest());
    }

    @Test
    void keepsEveryValueOfTheSettings() throws IOException {
        var backup = copy(ReleasedBackup.WHOLE).read(ReleasedBackup.ID);

        var settings = SavedSettings.read(backup);

        assertRead(backup, "settings.json", settings);
        assertThat(settings.config()).containsEntry("user.site", "tokyo");
    }

    @ParameterizedTest
    @FieldSource("IN_FOLDERS")
    void verifiesTheBackupAndNoticesDamage(String fixture) throws IOException {
        var released = copy(fixture);
        assertThat(released.backup("verify", ReleasedBackup.ID)).contains("All files match");

        var backup = released.folder().resolve(ReleasedBackup.ID);
        Files.writeString(backup.resolve("instances/shop/db.tar.gz"), "damaged");

        var result =
                released.run("backup", "verify", "--from=" + released.folder(), ReleasedBackup.ID);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).contains("db.tar.gz");
    }

    @ParameterizedTest
    @FieldSource("IN_FOLDERS")
    void knowsFromTheJournalWhatIsBackedUp(String fixture) throws IOException {
        var released = copy(fixture);
        var journals = new BackupJournals(released.configuration());

        var status = journals.withId(released.job()[2]).orElseThrow().status();

        assertThat(status.lastBackup()).map(RecordedRun::backup).contains(ReleasedBackup.ID);
        assertThat(status.inventory().copies().keySet())
                .map(DataIdentity::name)
                .contains("shop/db", "shop/default/rows@m1");
    }

    @ParameterizedTest
    @FieldSource("IN_FOLDERS")
    void recordsAFailedJobAndKeepsEveryValueOfTheJournal(String fixture) throws IOException {
        var released = copy(fixture);
        var then = released.journal();

        var result = released.run("backup", "job", released.job()[2]);

        assertThat(result.status()).as(result.toString()).isNotZero();
        var now = released.journal();
        assertThat(now.withArrayProperty("runs").remove(0).path("result").asString())
                .isEqualTo("FAILED");
        // The release stored its default mode, which gives way to the present one.
        for (var setup : then.findParents("consistency")) {
            if (setup.at("/consistency/mode").asString().equals("snapshot")) {
                ((ObjectNode) setup).remove("consistency");
            }
        }
        assertKept("journal", then.without("version"), now);
        assertThat(now.toString()).doesNotContain("\"snapshot\"");
    }

    /// Only the release's `access.json` names the password file.
    @Test
    @RealRestic
    void readsAResticRepositoryAndItsJournal() throws IOException {
        listsTheBackupAsTheReleaseDid(ReleasedBackup.RESTIC);
        keepsEveryValueOfTheManifest(ReleasedBackup.RESTIC);
        knowsFromTheJournalWhatIsBackedUp(ReleasedBackup.RESTIC);
        recordsAFailedJobAndKeepsEveryValueOfTheJournal(ReleasedBackup.RESTIC);
        assertThat(copy(ReleasedBackup.RESTIC).backup("verify", ReleasedBackup.ID))
                .contains("All files match");
    }

    private ReleasedBackup copy(String fixture) throws IOException {
        var home = Files.createTempDirectory(folder, "home");
        return ReleasedBackup.copyTo(fixture, home, home.resolve("absent"), "0".repeat(64));
    }

    private static void assertRead(StoredBackup backup, String file, Object read)
            throws IOException {
        var then = Json.mapper().readTree(backup.files().readAll(file));
        assertKept(file, then, Json.mapper().valueToTree(read));
    }
}
