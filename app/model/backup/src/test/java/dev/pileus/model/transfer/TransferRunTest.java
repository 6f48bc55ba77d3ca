package dev.pileus.model.transfer;

import static dev.pileus.model.transfer.SampleTransfer.WEB;
import static dev.pileus.model.transfer.SampleTransfer.cluster;
import static dev.pileus.model.transfer.SampleTransfer.survey;
import static dev.pileus.model.transfer.SampleTransfer.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ServerClient;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.change.readback.FakeTimer;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferRun.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Covers the failures of a move that real servers cannot be made to have at the right moment.
class TransferRunTest {
    private static final String PATH = "/1.0/instances/web";
    private static final String WAIT = "/1.0/operations/op/wait";
    private static final Guest RUNNING = WEB.with("user.role", "shop");
    private static final Guest STOPPED = RUNNING.status(StatusCode.STOPPED);
    private static final Guest HELD =
            STOPPED.with("boot.autostart", "false").with(AutostartHold.KEY, "1:");
    private static final String EXPORT = PATH + "/backups/export-ID/export";

    private static final List<Stage> STAGES =
            List.of(Stage.STOP, Stage.SEND, Stage.VERIFY, Stage.START, Stage.DELETE);

    private String member = "";
    private final Script source = server(PATH);
    private final Script target = server("/1.0/instances").refuses("GET " + PATH, 404, "Not found");
    private final ServerClient sourceClient = source.client();
    private final ServerClient targetClient = target.client();

    /// What the servers begin to answer before each stage.
    private final Map<Stage, Runnable> before =
            new EnumMap<>(
                    Map.<Stage, Runnable>of(
                            Stage.STOP, () -> shows(source, RUNNING),
                            Stage.SEND, () -> shows(source, STOPPED),
                            Stage.VERIFY, () -> shows(target, HELD),
                            Stage.DELETE, () -> shows(target, RUNNING)));

    TransferRunTest() throws Exception {}

    @BeforeEach
    void exportEqualFiles(@TempDir Path scratch) throws IOException {
        var archive = SampleArchive.of(scratch, "echo one > a", "");
        source.sends(EXPORT, archive);
        target.sends(EXPORT, archive);
    }

    @AfterEach
    void close() {
        sourceClient.close();
        targetClient.close();
        source.close();
        target.close();
    }

    @Test
    void keepsTheOriginalIfOnlyTheTargetReportsSuccess() {
        source.forgets(WAIT).refuses(WAIT, 404, "Operation not found");
        assertKept("started again", "b:web does not exist");
    }

    @Test
    void keepsTheOriginalIfAKeyOrSnapshotIsMissing() {
        source.forgets(PATH + "/snapshots").answers(PATH + "/snapshots", "[{\"name\":\"s1\"}]");
        before.put(Stage.VERIFY, () -> shows(target, WEB.status(StatusCode.STOPPED)));
        assertKept("user.role", "snapshots/s1", "started again", "may be incomplete");
    }

    @Test
    void keepsTheOriginalIfTheCopyStopsAfterItsStart() {
        before.remove(Stage.DELETE);
        assertKept("not in the expected state", "started again");
    }

    @Test
    void keepsTheOriginalIfTheCopyRunsOnAnotherMember() {
        member = "m1";
        target.begins("POST /1.0/instances@m1", "{\"id\":\"op\",\"status_code\":103}");
        before.put(Stage.DELETE, () -> shows(target, RUNNING.on("m9")));

        assertKept("not in the expected state", "started again");
    }

    @Test
    void leavesTheOriginalStoppedWhileTheCopyMayRun() {
        before.put(
                Stage.DELETE,
                () -> target.forgets("GET " + PATH).refuses("GET " + PATH, 500, "no leader"));
        assertKept("may be running");
        assertThat(source.requests()).noneMatch(one -> one.contains("\"start\""));
    }

    @Test
    void leavesTheCopyRunningIfTheDeletionFails() {
        source.refuses("DELETE " + PATH, 500, "busy");
        assertThat(move()).contains("has taken over");
        assertThat(source.requests()).last().asString().startsWith("DELETE " + PATH);
        assertThat(target.requests()).noneMatch(one -> one.contains("\"stop\""));
    }

    @Test
    void startsNeitherIfTheCopyCannotBeExported() {
        target.forgets(EXPORT).refuses(EXPORT, 500, "no space left");
        assertKept("could not be compared", "no space left", "stopped, without autostart");
        assertThat(source.requests()).anyMatch(one -> one.contains("\"boot.autostart\":\"false\""));
        assertThat(source.requests()).noneMatch(one -> one.contains("\"start\""));
        assertThat(target.requests()).noneMatch(one -> one.startsWith("PUT "));
    }

    @Test
    void leavesTheCopyRunningIfTheOriginalWasWrittenTo(@TempDir Path scratch) throws IOException {
        source.sends(EXPORT, SampleArchive.of(scratch, "echo two > a", ""));
        assertKept("was written to", "rootfs/a (content)", "has taken over");
        assertThat(source.requests()).noneMatch(one -> one.contains("\"start\""));
        assertThat(target.requests()).noneMatch(one -> one.contains("\"stop\""));
    }

    @Test
    void marksTheOriginalBeforeItsStopAndTheCopyBeforeItsStart() {
        source.refuses("DELETE " + PATH, 500, "busy");
        move();
        for (var server : List.of(source, target)) {
            assertThat(
                            server.requests().stream()
                                    .takeWhile(request ->
                                            !request.startsWith("PUT " + PATH + "/state")))
                    .anyMatch(request -> request.contains(PauseMark.KEY));
        }
    }

    @Test
    void importsNoDamagedExport(@TempDir Path folder) {
        source.forgets(EXPORT).answers(EXPORT, "{}");
        var archives = new ArchiveCopy(targetClient, folder);
        var original = Exportable.of(SampleTransfer.reading(STOPPED.instance()));
        var place = new ImportTarget("default", "web", "local", "");
        assertThat(
                        catchRuntimeException(() ->
                                archives.run(
                                        original,
                                        file ->
                                                ArchiveImport.ofVolume(
                                                        new ArchiveSource.Local(file), place),
                                        StepContext.detached(sourceClient))))
                .hasMessageContaining("backup.truncated");
        assertThat(target.requests()).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    private void assertKept(String... said) {
        assertThat(move()).contains(said);
        assertThat(source.requests()).doesNotContain("DELETE " + PATH);
    }

    private String move() {
        var silent =
                new PlannedChange.Progress() {
                    @Override
                    public void tell(Phrase what, double share) {}

                    @Override
                    public void tell(Object row, PlanSheet.State state) {}
                };
        var readBack = new FakeTimer().readBack(sourceClient);
        var context = new StepContext(sourceClient, () -> false, _ -> {}, readBack);
        var run =
                new TransferRun(
                        survey(
                                Kind.MOVE,
                                RUNNING,
                                cluster(),
                                SampleTransfer.source("btrfs", Map.of()),
                                member),
                        context,
                        targetClient,
                        new SendProgress(silent, ""));
        return text(
                run.supervise(
                                () -> {
                                    var failure =
                                            catchRuntimeException(() -> {
                                                for (var stage : STAGES) {
                                                    before.getOrDefault(stage, () -> {}).run();
                                                    run.run(stage, context);
                                                }
                                            });
                                    return Outcome.failed(
                                            List.of(
                                                    new Remark(
                                                            Tone.DANGER, ErrorTexts.of(failure))));
                                })
                        .remarks());
    }

    private static Script server(String migration) throws Exception {
        return Script.start()
                .answers("/1.0", "{\"auth\":\"trusted\"}")
                .answers(PATH + "/snapshots", "[]")
                .answers(PATH + "/backups", "[]")
                .answers(PATH + "/state", "{}")
                .begins("POST " + migration, "{\"id\":\"op\",\"status_code\":103}")
                .begins("POST " + PATH + "/backups", "{\"id\":\"op\",\"status_code\":103}")
                .answers("PUT " + PATH, "{}")
                .answers(WAIT, "{\"id\":\"op\",\"status_code\":200}");
    }

    private static void shows(Script server, Guest guest) {
        server.forgets("GET " + PATH)
                .answers("GET " + PATH, Json.mapper().writeValueAsString(guest.instance()));
    }
}
