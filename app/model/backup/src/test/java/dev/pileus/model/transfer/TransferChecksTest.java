package dev.pileus.model.transfer;

import static dev.pileus.model.transfer.SampleTransfer.WEB;
import static dev.pileus.model.transfer.SampleTransfer.cluster;
import static dev.pileus.model.transfer.SampleTransfer.source;
import static dev.pileus.model.transfer.SampleTransfer.survey;
import static dev.pileus.model.transfer.SampleTransfer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.restore.ConfigRewrite;
import dev.pileus.model.backup.restore.FirmwareKeys;
import dev.pileus.model.backup.restore.KeyTranslation;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.LxdStandIn;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import dev.pileus.model.transfer.TransferRun.Stage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TransferChecksTest {
    static Stream<Arguments> obstacles() {
        return Stream.of(
                Arguments.of(Kind.MOVE, WEB.passing(), cluster(), "ephemeral"),
                Arguments.of(
                        Kind.MOVE,
                        WEB.with("security.protection.delete", "true"),
                        cluster(),
                        "protected"),
                Arguments.of(
                        Kind.MOVE,
                        WEB.with("security.protection.start", "true"),
                        cluster(),
                        "protected"),
                Arguments.of(
                        Kind.MOVE, WEB.status(StatusCode.FROZEN), cluster(), "running or stopped"),
                Arguments.of(
                        Kind.MOVE,
                        WEB.device("data", "type=disk", "dependent=true"),
                        cluster(),
                        "dependent"),
                Arguments.of(Kind.MOVE, WEB, cluster().add(WEB), "already in use"),
                Arguments.of(
                        Kind.COPY,
                        WEB,
                        cluster().unread(Part.INSTANCES, "timeout"),
                        "b cannot be checked"),
                Arguments.of(Kind.REFRESH, WEB, cluster().stopped("m1", "web"), "not marked"),
                Arguments.of(Kind.REFRESH, WEB, marked("1 u2 default/web 0 0"), "not marked"),
                Arguments.of(Kind.REFRESH, WEB, marked("1 u1 default/web2 0 0"), "not marked"),
                Arguments.of(Kind.REFRESH, WEB, marked("2 u1 default/web 0 0"), "not marked"));
    }

    @ParameterizedTest
    @MethodSource("obstacles")
    void refuses(Kind kind, Guest original, Scene target, String reason) {
        var harmless = kind == Kind.REFRESH ? marked("1 u1 default/web 0 0") : cluster();
        assertThat(text(plan(kind, WEB, harmless).obstacles())).doesNotContain(reason);
        assertThat(text(plan(kind, original, target).obstacles())).contains(reason);
    }

    @Test
    void aMoveNamesTheShutdownLimit() {
        var plan = plan(Kind.MOVE, WEB.with("boot.host_shutdown_timeout", "900"), cluster());
        assertThat(text(plan.cautions())).contains("web may take up to 900 s", "not be forced");
    }

    @Test
    void asksBeforeAMoveLeavesADiskBehind() {
        var plan = plan(Kind.MOVE, WEB.device("data", "type=disk", "source=/srv"), cluster());
        assertThat(plan.losses()).contains(Phrase.of("transfer.disks.consent", "data"));
    }

    @Test
    void namesTheStoredBackupsOfAVolumeThatAMoveDeletes() throws Exception {
        var path = "/1.0/storage-pools/local/volumes/custom/data/backups";
        try (var lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9);
                var client = lxd.client()) {
            lxd.answer(path, List.of(Map.of("name", "monday")));
            assertThat(cautionsWithVolume(client)).contains("local/data will be lost: monday");
            assertThat(cautionsWithVolume(client, "/1.0/instances/other")).doesNotContain("lost");
            lxd.answer(path, List.of());
            assertThat(cautionsWithVolume(client)).doesNotContain("lost");
            lxd.fail(path, 500, "database is locked");
            assertThat(cautionsWithVolume(client)).contains("local/data could not be listed");
        }
    }

    private static String cautionsWithVolume(ServerApi server, String... users) {
        var fields = Map.of("name", "data", "project", "default", "used_by", List.of(users));
        var volume =
                new VolumeReading(
                        "local",
                        Json.mapper().convertValue(fields, StorageVolume.class),
                        List.of());
        var backups = volume.storedBackups(server).map(names -> Map.of(volume.title(), names));
        var source =
                new TransferSource(
                        "a",
                        cluster().image().server(),
                        new ProjectRules(Map.of()),
                        "btrfs",
                        0,
                        List.of(volume),
                        backups.orElse(Map.of()));
        return text(new TransferChecks(move(source), cluster().image()).plan().cautions());
    }

    @Test
    void asksBeforeOverwritingACopyThatWasRecreated() {
        assertThat(plan(Kind.REFRESH, WEB, marked("1 u1 default/web 0 0")).losses()).isEmpty();
        assertThat(plan(Kind.REFRESH, WEB, marked("1 u1 default/web 0 5")).losses()).hasSize(1);
    }

    @Test
    void keepsACopyWithoutARecordOfItsFiles() {
        var unrecorded = plan(Kind.REFRESH, WEB, marked("1 u1 default/web 0 0"));
        assertThat(unrecorded.steps())
                .map(StepPlan.Step::task)
                .doesNotContain(CopyRun.Stage.DISCARD);
        assertThat(text(unrecorded.cautions())).contains("kept under another name");
        assertThat(plan(Kind.REFRESH, WEB, marked("1 u1 default/web 0 5")).steps())
                .map(StepPlan.Step::task)
                .containsExactly(
                        CopyRun.Stage.SEND,
                        CopyRun.Stage.VERIFY,
                        CopyRun.Stage.SWAP,
                        CopyRun.Stage.DISCARD);
    }

    @Test
    void copiesByArchiveOrAsksWhereTheServersWouldUseRsync() {
        var restricted = source("dir", Map.of("restricted", "true"));
        for (var kind : List.of(Kind.COPY, Kind.REFRESH)) {
            assertThat(survey(kind, WEB, cluster()).mode()).isEqualTo(Mode.AUTO);
            assertThat(survey(kind, WEB, cluster(), source("dir", Map.of())).mode())
                    .isEqualTo(Mode.ARCHIVE);
            assertThat(
                            new TransferChecks(
                                            survey(kind, WEB, cluster(), restricted),
                                            cluster().image())
                                    .plan()
                                    .losses())
                    .containsExactly(Phrase.of("transfer.copy.metadata.consent"));
        }
    }

    @Test
    void namesWhatOnlySnapshotsWouldLose() {
        var snapshot =
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "name",
                                        "s1",
                                        "config",
                                        Map.of("limits.cpu", "1", "ubuntu_pro.guest_attach", "on")),
                                InstanceSnapshot.class);
        var keys =
                new KeyTranslation(
                        Map.of("instance", Set.of("limits.cpu")),
                        "guestapi",
                        FirmwareKeys.SWITCHES);
        var plain = survey(Kind.MOVE, WEB, cluster());
        var survey =
                new TransferSurvey(
                        plain.source(),
                        new InstanceReading(plain.instance(), List.of(snapshot), List.of()),
                        plain.target(),
                        plain.earlier(),
                        ConfigRewrite.NONE.withKeys(keys),
                        plain.networkRules(),
                        plain.upload(),
                        plain.options(),
                        plain.copying());

        assertThat(text(new TransferChecks(survey, cluster().image()).plan().cautions()))
                .contains("does not know: ubuntu_pro.guest_attach.");
    }

    @Test
    void doesNotStartWhatWasStopped() {
        assertThat(plan(Kind.MOVE, WEB.status(StatusCode.STOPPED), cluster()).steps())
                .map(StepPlan.Step::task)
                .containsExactly(Stage.SEND, Stage.VERIFY, Stage.DELETE);
    }

    @Test
    void movesByArchiveWhereTheServersWouldUseRsync() {
        var restricted = Map.of("restricted", "true");
        assertThat(move(source("btrfs", Map.of())).mode()).isEqualTo(Mode.AUTO);
        assertThat(move(source("dir", Map.of())).mode()).isEqualTo(Mode.ARCHIVE);
        assertThat(move(source("dir", restricted)).mode()).isEqualTo(Mode.AUTO);
    }

    @Test
    void plansNoDeletionOfWhatCannotBeExported() {
        var survey = move(source("dir", Map.of("restricted", "true")));
        var plan = new TransferChecks(survey, cluster().image()).plan();
        assertThat(plan.steps()).map(StepPlan.Step::task).doesNotContain(Stage.DELETE);
        assertThat(text(plan.verdicts())).contains("will be kept", "restricted.backups");
        assertThat(
                        move(source(
                                        "dir",
                                        Map.of(
                                                "restricted",
                                                "true",
                                                "restricted.backups",
                                                "allow")))
                                .deletes())
                .isTrue();
    }

    private static TransferSurvey move(TransferSource source) {
        return survey(Kind.MOVE, WEB, cluster(), source);
    }

    private static Scene marked(String marker) {
        return cluster().add(WEB.status(StatusCode.STOPPED).with(CopyMarker.KEY, marker));
    }

    private static TransferPlan plan(Kind kind, Guest original, Scene target) {
        return new TransferChecks(survey(kind, original, target), cluster().image()).plan();
    }
}
