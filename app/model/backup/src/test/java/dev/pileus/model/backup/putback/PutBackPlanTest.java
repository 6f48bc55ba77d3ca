package dev.pileus.model.backup.putback;

import static dev.pileus.client.sftp.FileAttributes.FILE;
import static dev.pileus.client.sftp.FileAttributes.FOLDER;
import static dev.pileus.client.sftp.FileAttributes.LINK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.sftp.FileAttributes;
import dev.pileus.model.backup.files.ArchivedTree;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a plan to put files back writes, leaves out and says.
class PutBackPlanTest {
    private static final Messages ENGLISH =
            new Messages(Language.ENGLISH, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

    @TempDir Path folder;

    private final ArchivedTree tree =
            ArchivedTree.instance(
                            Map.of(
                                    "project",
                                    "default",
                                    "name",
                                    "web",
                                    "config",
                                    Map.of("volatile.uuid", "one")))
                    .folder("srv")
                    .folder("srv/site");
    private final Map<String, FileAttributes> present = new HashMap<>();
    private List<String> disks = List.of();
    private Guest web = Guest.stopped("web").on("m1").with("volatile.uuid", "one");

    @Test
    void namesWhatIsCreatedAndOverwrittenWithBothVersions() throws IOException {
        tree.with(0640, 33).file("srv/site/gone", "1").file("srv/site/index", "12345");
        has("/srv", FOLDER | 0700);
        has("/srv/site", FOLDER | 0700);
        has("/srv/site/index", FILE | 0644);

        var plan = plan("/srv/site");

        assertThat(rows(plan))
                .containsExactly(
                        "/srv/site/index Overwrite",
                        "/srv/site Set owner and mode",
                        "/srv/site/gone Create");
        assertThat(plan.rows(ENGLISH).getFirst().meanwhile())
                .matches("7 B, .*1970.*, 0:0 0644 → 5 B, .*2023.*, 33:33 0640");
        assertThat(plan.isDestructive()).isTrue();
        assertThat(Briefings.effects(plan, Scene.of(Software.INCUS_NEWEST, "m1").image()))
                .startsWith("DATA_LOST /srv/site/index is overwritten");
        assertThat(plan.result().tone()).isEqualTo(Tone.OK);
        assertThat(texts(plan.cautions()))
                .contains("running")
                .doesNotContain("web is running", "another instance");
    }

    @Test
    void createsMissingParents() throws IOException {
        tree.file("srv/site/index", "1").file("srv/site/other", "2");

        var plan = plan("/srv/site/index");

        assertThat(rows(plan))
                .containsExactly("/srv Create", "/srv/site Create", "/srv/site/index Create");
        assertThat(plan.isDestructive()).isFalse();
    }

    @Test
    void keepsAFileThatIsAlsoChosenThroughALink() throws IOException {
        tree.file("srv/site/index", "1").link("app", "srv/site");

        assertThat(rows(plan("/app/index", "/srv")))
                .containsExactly("/srv Create", "/srv/site Create", "/srv/site/index Create");
    }

    @Test
    void refusesToWriteThroughALinkAbove() throws IOException {
        tree.file("srv/site/index", "1");
        has("/srv", LINK | 0777);
        has("/srv/site", FOLDER | 0755);

        var plan = plan("/srv/site/index");

        assertThat(rows(plan)).containsExactly("/srv Leave out: another type now");
        assertThat(texts(plan.obstacles())).contains("nothing to put back");
    }

    @Test
    void leavesOutWhatItCannotRestoreAndNeverCallsThatComplete() throws IOException {
        tree.folder("srv/data").file("srv/data/hidden", "1").device("srv/null");
        tree.file("srv/caf\udce9", "1")
                .file("srv/linked", "1")
                .with(0777, 33)
                .link("srv/now", "site");
        has("/srv", FOLDER | 0755);
        has("/srv/site", FOLDER | 0755);
        has("/srv/linked", LINK | 0777);
        disks = List.of("/srv/data");

        var plan = plan("/srv");

        assertThat(rows(plan))
                .containsExactly(
                        "/srv/linked Leave out: another type now",
                        "/srv/data Leave out: another disk",
                        "/srv/null Leave out: special file",
                        "/srv/caf\udce9 Leave out: not UTF-8",
                        "/srv/now Create");
        assertThat(texts(plan.cautions())).contains("will belong to root: /srv/now");
        assertThat(plan.result().tone()).isEqualTo(Tone.CAUTION);
        assertThat(texts(List.of(plan.result()))).contains("a part of", "/srv/linked");
    }

    @Test
    void warnsOfARunningInstanceAndOfANamesake() throws IOException {
        web = Guest.running("web").on("m1").with("volatile.uuid", "two");

        assertThat(texts(plan("/srv").cautions())).contains("web is running", "another instance");
    }

    @Test
    void countsTheRowsThatItDoesNotList() throws IOException {
        for (int number = 0; number < 600; number++) {
            tree.file("srv/site/" + number, "");
        }

        var plan = plan("/srv");

        assertThat(rows(plan)).hasSize(500);
        assertThat(texts(plan.cautions())).contains("102 more");
    }

    @Test
    void findsCopiesByIdentityAndMarksNamesakes() throws IOException {
        var store = tree.write(folder).backup().store();

        assertThat(titles(store, "default/web", "one"))
                .singleElement()
                .asString()
                .isEqualTo("Backup of 2026-12-29 02:00");
        assertThat(titles(store, "shop/site", "one"))
                .singleElement()
                .asString()
                .endsWith("then named default/web");
        assertThat(titles(store, "default/web", "two"))
                .singleElement()
                .asString()
                .contains("another instance");
        assertThat(titles(store, "default/db", "two")).isEmpty();
    }

    private static List<String> titles(BackupStore store, String name, String origin) {
        var instance = new DataIdentity(DataIdentity.Kind.INSTANCE, name, origin);
        return InstanceCopy.find(store, instance).stream()
                .map(copy -> ENGLISH.text(copy.words(instance)))
                .toList();
    }

    private void has(String path, int mode) {
        present.put(path, new FileAttributes(7, 0, 0, mode, Instant.ofEpochSecond(1)));
    }

    private StepPlan plan(String... paths) throws IOException {
        var archive = tree.write(folder);
        var request = PutBackSamples.request(archive, paths);
        ClusterImage image = Scene.of(Software.INCUS_NEWEST, "m1").add(web).image();
        return (StepPlan)
                request.draft(PutBackSamples.facts(request, archive, image, present, disks));
    }

    private static List<String> rows(StepPlan plan) {
        return plan.rows(ENGLISH).stream().map(row -> row.subject() + " " + row.action()).toList();
    }

    private static String texts(List<Remark> remarks) {
        return remarks.stream().map(one -> ENGLISH.text(one.sentences())).toList().toString();
    }
}
