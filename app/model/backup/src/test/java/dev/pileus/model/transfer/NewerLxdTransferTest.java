package dev.pileus.model.transfer;

import static dev.pileus.model.transfer.SampleTransfer.WEB;
import static dev.pileus.model.transfer.SampleTransfer.cluster;
import static dev.pileus.model.transfer.SampleTransfer.survey;
import static dev.pileus.model.transfer.SampleTransfer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.restore.ConfigRewrite;
import dev.pileus.model.backup.restore.FirmwareKeys;
import dev.pileus.model.backup.restore.KeyTranslation;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NewerLxdTransferTest {
    private static final String MARKER = "1 u1 default/web 0 0";

    @Test
    void aRefreshThatUpdatesTheCopyKeepsItsIdentityAndMarker() {
        var target = withCopy().extension("instance_refresh_config");

        assertThat(new WantedCopy(survey(Kind.INCREMENTAL, WEB, target)).definition().config())
                .containsEntry("volatile.uuid", "own")
                .containsEntry("volatile.idmap.next", "[]")
                .containsEntry(CopyMarker.KEY, MARKER)
                .doesNotContainKey("user.stale");
        assertThat(new WantedCopy(survey(Kind.INCREMENTAL, WEB, withCopy())).definition().config())
                .doesNotContainKeys("volatile.uuid", CopyMarker.KEY);
    }

    @Test
    void aMoveKeepsTheSlotsOfTheDevices() {
        var slotted = WEB.with("volatile.bus.mode", "persistent").with("volatile.eth0.bus", "7");

        assertThat(new WantedCopy(survey(Kind.MOVE, slotted, cluster())).definition().config())
                .containsEntry("volatile.bus.mode", "persistent")
                .containsEntry("volatile.eth0.bus", "7");
    }

    @Test
    void onlyAnArchiveTranslatesSnapshots() {
        assertThat(withSnapshot(Kind.COPY, "limits.cpu").mode()).isEqualTo(Mode.AUTO);
        assertThat(withSnapshot(Kind.COPY, "security.secureboot").mode()).isEqualTo(Mode.ARCHIVE);
        assertThat(obstacles(withSnapshot(Kind.INCREMENTAL, "security.secureboot")))
                .contains("keys of these snapshots: s1.");
    }

    @Test
    void anOlderLxdRefusesTheNewerVolatileKeysOfSnapshots() {
        var key = "volatile.uuid.generation";
        var target = Scene.of(Software.LXD_5_0, "m1");

        assertThat(withSnapshot(Kind.COPY, key, target).foreignSnapshots()).containsExactly("s1");
        assertThat(
                        withSnapshot(Kind.COPY, key, target.extension("instance_generation_id"))
                                .foreignSnapshots())
                .isEmpty();
    }

    @Test
    void refusesARefreshWhoseKeysAProjectWithLimitsWouldDrop() {
        var key = "restricted.containers.lowlevel";
        var limits = Map.of("limits.instances", "5");

        assertThat(refreshObstacles(limits, "instance_refresh_config")).contains(key + "=allow");
        assertThat(refreshObstacles(limits)).doesNotContain(key);
        assertThat(
                        refreshObstacles(
                                Map.of("limits.instances", "5", key, "allow"),
                                "instance_refresh_config"))
                .doesNotContain(key);
    }

    @Test
    void aMoveKeepsAVolumeWhoseExportMayLackFiles() {
        var fields = Map.of("name", "data", "project", "default", "content_type", "filesystem");
        var volume =
                new VolumeReading(
                        "local",
                        Json.mapper().convertValue(fields, StorageVolume.class),
                        List.of());
        var image = cluster().extension("backup_metadata_version").image();
        var source =
                new TransferSource(
                        "a",
                        image.server(),
                        new ProjectRules(Map.of()),
                        "btrfs",
                        0,
                        List.of(volume),
                        Map.of());
        var survey = survey(Kind.MOVE, WEB, cluster(), source);

        assertThat(survey.deletes()).isTrue();
        assertThat(survey.deletedVolumes()).isEmpty();
        assertThat(text(new TransferChecks(survey, image).plan().cautions()))
                .contains("backup.yaml*", "kept here too");
    }

    private static String refreshObstacles(Map<String, String> project, String... extensions) {
        return obstacles(
                survey(
                        Kind.INCREMENTAL,
                        WEB,
                        withCopy().extension(extensions).project("default", project)));
    }

    private static Scene withCopy() {
        return cluster()
                .add(
                        WEB.status(StatusCode.STOPPED)
                                .with(CopyMarker.KEY, MARKER)
                                .with("volatile.uuid", "own")
                                .with("volatile.idmap.next", "[]")
                                .with("user.stale", "yes"));
    }

    private static TransferSurvey withSnapshot(Kind kind, String key) {
        return withSnapshot(kind, key, cluster());
    }

    private static TransferSurvey withSnapshot(Kind kind, String key, Scene target) {
        var fields = Map.of("name", "s1", "config", Map.of(key, "0"));
        var snapshot = Json.mapper().convertValue(fields, InstanceSnapshot.class);
        var plain = survey(kind, WEB, target);
        return new TransferSurvey(
                plain.source(),
                new InstanceReading(plain.instance(), List.of(snapshot), List.of()),
                plain.target(),
                plain.earlier(),
                ConfigRewrite.NONE.withKeys(
                        new KeyTranslation(Map.of(), "devlxd", FirmwareKeys.BOOT_MODE)),
                plain.networkRules(),
                plain.upload(),
                plain.options(),
                plain.copying());
    }

    private static String obstacles(TransferSurvey survey) {
        return text(new TransferChecks(survey, cluster().image()).plan().obstacles());
    }
}
