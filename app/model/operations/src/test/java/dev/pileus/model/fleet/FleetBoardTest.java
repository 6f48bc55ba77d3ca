package dev.pileus.model.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.client.Endpoint;
import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshProblem;
import dev.pileus.model.backup.job.BackupCoverage;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.fleet.ClusterSummary.Condition;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class FleetBoardTest {
    private static final Messages ENGLISH =
            new Messages(Language.ENGLISH, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    private static final CheckCode CODE = CheckCode.POOL_FULL;
    private static final List<HealthReport.Skipped> GAP =
            List.of(new HealthReport.Skipped(CODE, Phrase.verbatim("m2 is silent.")));

    private final FleetEntry.Usable tokyo = entry("tokyo");
    private final FleetEntry.Usable osaka = entry("osaka");
    private Instant now = Instant.EPOCH;
    private final FleetBoard board = new FleetBoard(List.of(tokyo, osaka), () -> now);

    @Test
    void checksAClusterAgainWhileAnotherHangs() {
        assertThat(board.takeDue()).containsExactly(tokyo, osaka);
        board.record(checked(osaka, "b", List.of()));
        assertThat(headlines()).containsExactly("Checking…", "Healthy");
        assertThat(board.takeDue()).isEmpty();

        now = now.plus(FleetBoard.INTERVAL);

        assertThat(board.takeDue()).containsExactly(osaka);
    }

    @Test
    void anOutdatedResultIsUnknown() {
        board.record(checked(tokyo, "a", List.of()));

        now = now.plus(FleetBoard.MAX_AGE);

        assertThat(headlines().getFirst()).startsWith("Unknown since 00:00:");
    }

    @Test
    void aPartialViewSaysSo() {
        board.record(checked(tokyo, "a", GAP, Severity.NOTE));
        board.record(checked(osaka, "b", GAP, Severity.ERROR, Severity.WARNING));

        assertThat(headlines())
                .containsExactly(
                        "Not fully known: m2 is silent.", "error (not everything was checked)");
    }

    @Test
    void showsAClusterOnceAndHidesNoFinding() {
        board.record(checked(tokyo, "a", List.of()));
        board.record(checked(osaka, "a", List.of(), Severity.WARNING));

        assertThat(headlines()).containsExactly("warning");
    }

    @Test
    void aSharedRowOpensTheMarkedConnection() {
        var mark = new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, false);
        var marked = new FleetEntry.Usable("prod", osaka.connection().marked(mark), Route.DIRECT);
        var rows = List.of(checked(tokyo, "a", List.of()), checked(marked, "a", List.of()));

        assertThat(ClusterSummary.distinct(rows, row -> row)).containsExactly(rows.getLast());
    }

    @Test
    void aRememberedIdentityHidesNoUnknownCluster() {
        board.record(checked(tokyo, "a", List.of()));
        board.record(failed(osaka, new Trouble.NoAnswer("timeout")));

        assertThat(board.rows())
                .extracting(ClusterSummary::condition)
                .containsExactly(Condition.HEALTHY, Condition.UNKNOWN);
    }

    @Test
    void repeatsARefusedSshLoginOnlyOnRequest() {
        board.takeDue();
        var denied = new SshProblem(SshProblem.Kind.LOGIN_DENIED, SshHost.parse("gate"), "denied");
        board.record(failed(tokyo, new Trouble.SshFailed(denied, denied.toString())));
        now = now.plus(Duration.ofDays(1));
        assertThat(board.takeDue()).isEmpty();

        board.reset();

        assertThat(board.takeDue()).containsExactly(tokyo);
    }

    @Test
    void countsOnlyWhatIsKnown() {
        var whole = facts(scene("m1", "m2", "m3").running("m1", "web").silent("m3"));

        assertThat(whole.members()).contains(new FleetFacts.MemberCount(2, 3));
        assertThat(whole.instances()).hasValue(1);
        assertThat(facts(scene("m1").running("m1", "web").restricted()).instances()).isEmpty();
        assertThat(facts(scene("m1").unread(Part.INSTANCES, "timeout")).instances()).isEmpty();
        assertThat(facts(scene("m1").interrupted(new Trouble.NoAnswer(""))).members()).isEmpty();
    }

    @Test
    void aNarrowedBackupSaysSoAndAHangingFolderIsUnknown() {
        var run =
                new RecordedRun(
                        1,
                        now,
                        "/mnt",
                        new BackupScope(List.of("shop"), List.of()),
                        false,
                        "",
                        RecordedRun.Result.COMPLETE,
                        "id",
                        Map.of(),
                        0);

        assertThat(backup(Optional.of(run))).contains("9 days ago (a selection)");
        assertThat(backup(Optional.empty())).contains("none");
        assertThat(backup(Optional.empty(), "/mnt")).isEmpty();
    }

    @Test
    void clustersThatShareACertificateDiffer() {
        assertThat(facts(scene("m1", "m2")).identity())
                .isEqualTo(facts(scene("m1", "m2").silent("m2")).identity())
                .isNotEqualTo(facts(scene("n1", "n2")).identity());
    }

    private Optional<String> backup(Optional<RecordedRun> last, String... hanging) {
        var inventory = new BackupCoverage(last, Map.of(), List.of(hanging), List.of());
        return LastBackup.of(
                        new BackupStatus(
                                Optional.empty(),
                                now,
                                List.of(),
                                inventory,
                                false,
                                Optional.empty(),
                                List.of()))
                .map(one -> ENGLISH.text(one.words(now.plus(Duration.ofDays(9)))));
    }

    private static Scene scene(String... members) {
        return Scene.of(Software.INCUS_NEWEST, members);
    }

    private static FleetFacts facts(Scene scene) {
        var image = scene.image();
        var server = Json.mapper().<ObjectNode>valueToTree(image.server());
        server.withObjectProperty("environment").put("certificate_fingerprint", "wildcard");
        return FleetFacts.of(Json.mapper().treeToValue(server, Server.class), image);
    }

    private List<String> headlines() {
        return board.rows().stream().map(row -> ENGLISH.text(row.finding().headline())).toList();
    }

    private ClusterSummary failed(FleetEntry.Usable entry, Trouble trouble) {
        return ClusterSummary.unknown(
                entry,
                now,
                now,
                UnknownReason.of(new Opening.Failed(entry.connection(), trouble)),
                FleetFacts.remembered("", "a", ""));
    }

    private ClusterSummary checked(
            FleetEntry entry,
            String identity,
            List<HealthReport.Skipped> gaps,
            Severity... severities) {
        var findings = Stream.of(severities).map(FleetBoardTest::finding).toList();
        return ClusterSummary.of(
                entry,
                now,
                new HealthReport(
                        now, findings, gaps, List.of(), List.of(), List.of(), List.of(), List.of()),
                FleetFacts.remembered("", identity, ""));
    }

    private static Finding finding(Severity severity) {
        var text = Phrase.verbatim(severity.word());
        return new Finding(
                CODE,
                severity,
                "",
                0,
                text,
                text,
                new Remedy(text, text, new Remedy.Step.Open(Remedy.Page.MAP)),
                List.of());
    }

    private static FleetEntry.Usable entry(String name) {
        return new FleetEntry.Usable(
                name,
                new SavedConnection(
                        name,
                        List.of(Endpoint.parse(name + ".invalid:8443")),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        ""),
                Route.DIRECT);
    }
}
