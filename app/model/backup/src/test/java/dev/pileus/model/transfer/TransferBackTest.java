package dev.pileus.model.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.restore.RestoreNamesakes;
import dev.pileus.model.backup.restore.TargetCheck;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferRun.Stage;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends a copy onto the instance from which it was copied, as after a failover.
class TransferBackTest {
    private static final Guest ORIGINAL = SampleTransfer.WEB.status(StatusCode.STOPPED);
    private static final Guest COPY =
            SampleTransfer.WEB
                    .with("volatile.uuid", "u2")
                    .with(CopyMarker.KEY, "1 u1 default/web 0 0");
    private static final String HOME = "/1.0/instances/web";
    private static final String ASIDE = HOME + "-replaced";

    private final ReplacedInstance replaced =
            new ReplacedInstance("b", SampleTransfer.reading(ORIGINAL.instance()));

    @ParameterizedTest
    @EnumSource(names = {"REFRESH", "INCREMENTAL", "MOVE"})
    void needsConsentToTheLossOfTheOriginal(Kind kind) {
        var plan = plan(kind, COPY, holding(ORIGINAL));

        assertThat(SampleTransfer.text(plan.obstacles()))
                .doesNotContain("not marked", "already in use");
        assertThat(plan.losses()).contains(Phrase.of("transfer.back.consent", "b:web"));
        assertThat(Briefings.effects(plan, SampleTransfer.cluster().image()))
                .startsWith("DATA_LOST b:web is overwritten");
        assertThat(plan.identities()).anyMatch(identity -> identity.startsWith("b:web "));
    }

    @ParameterizedTest
    @EnumSource(names = {"REFRESH", "INCREMENTAL", "MOVE"})
    void refusesANamesakeACopyOfTheCopyAndARunningOriginal(Kind kind) {
        var unrelated = "not marked|already in use";
        var second = COPY.with(CopyMarker.KEY, "1 u1 default/spare 0 0");

        assertThat(obstacles(kind, COPY, holding(ORIGINAL.with("volatile.uuid", "u3"))))
                .containsPattern(unrelated);
        assertThat(obstacles(kind, second, holding(ORIGINAL))).containsPattern(unrelated);
        assertThat(obstacles(kind, COPY, holding(SampleTransfer.WEB))).contains("must be stopped");
    }

    @Test
    void givesAutostartBackOnlyToTheOriginalOfAStoppedCopy() {
        var held = COPY.with("boot.autostart", "false").with("user.pileus.autostart", "1:true");
        var stopped = held.status(StatusCode.STOPPED);
        var markedBack = ORIGINAL.with(CopyMarker.KEY, "1 u2 default/web 0 0");

        assertThat(autostart(stopped, ORIGINAL)).isEqualTo("true");
        assertThat(autostart(held, ORIGINAL)).isEqualTo("false");
        assertThat(autostart(stopped, recorded(markedBack, false))).isEqualTo("true");
        assertThat(autostart(stopped, recorded(markedBack, true))).isEqualTo("false");
    }

    private static Guest recorded(Guest guest, boolean standby) {
        return guest.with(CopyRecord.KEY, CopyRecord.of(standby, Map.of(), Map.of()).text());
    }

    private static String autostart(Guest sent, Guest there) {
        var survey = SampleTransfer.survey(Kind.REFRESH, sent, holding(there));
        return new WantedCopy(survey).definition().config().getOrDefault("boot.autostart", "");
    }

    @Test
    void aMoveRefusesAProtectedOriginalAndATakenName() {
        assertThat(
                        obstacles(
                                Kind.MOVE,
                                COPY,
                                holding(ORIGINAL.with("security.protection.delete", "true"))))
                .contains("b:web is protected");
        assertThat(obstacles(Kind.MOVE, COPY, holding(ORIGINAL).stopped("m1", "web-replaced")))
                .contains("b:web-replaced exists");
    }

    @Test
    void aMoveDeletesTheOriginalOnlyAfterAComparison() {
        var blind = SampleTransfer.source("btrfs", Map.of("restricted", "true"));

        assertThat(plan(Kind.MOVE, COPY, holding(ORIGINAL)).steps())
                .map(Step::task)
                .containsSubsequence(Stage.SET_ASIDE, Stage.VERIFY, Stage.DISCARD);
        assertThat(plan(SampleTransfer.survey(Kind.MOVE, COPY, holding(ORIGINAL), blind)).steps())
                .map(Step::task)
                .contains(Stage.SET_ASIDE)
                .doesNotContain(Stage.DISCARD);
    }

    @Test
    void warnsOfTheOriginalsVolumeOnAnotherMember() {
        var image = Scene.of(Software.INCUS_NEWEST, "m1", "m2").pool("local", "btrfs").image();
        var volumes =
                Set.of(
                        new Entity.Volume("local", "default", "data", "m1"),
                        new Entity.Volume("local", "default", "logs", "m2"),
                        new Entity.Volume("local", "shop", "data", "m2"));
        var check = new TargetCheck(image, image.definitions(), volumes, Map.of());

        var caution = check.namesakeCaution(new ImportTarget("default", "data", "local", "m2"));

        assertThat(SampleTransfer.text(caution.stream().toList()))
                .contains("another volume local/data on m1.");
        assertThat(caution.filter(RestoreNamesakes::isAdvice)).as("not saved").isPresent();
        assertThat(check.namesakeCaution(new ImportTarget("default", "data", "local", "m1")))
                .isEmpty();
    }

    @Test
    void keepsAnOriginalThatHasChangedWhileItWasAside() throws Exception {
        try (var server = withAside(ORIGINAL.with("user.note", "new"));
                var client = server.client()) {
            assertThatThrownBy(() -> replaced.delete(StepContext.detached(client)))
                    .hasMessageContaining("transfer.touched");
            assertThat(server.requests()).allMatch(request -> request.startsWith("GET "));
        }
    }

    @Test
    void givesTheNameBackAfterAFailure() throws Exception {
        try (var server = withAside(ORIGINAL);
                var client = server.client()) {
            server.refuses(HOME + "/snapshots", 404, "Instance not found");

            assertThat(
                            SampleTransfer.text(
                                    replaced.putBack(StepContext.detached(client)).stream()
                                            .toList()))
                    .contains("has its name again");
            assertThat(server.requests().getLast()).contains("POST " + ASIDE, "\"name\":\"web\"");
        }
    }

    private static Script withAside(Guest guest) throws Exception {
        return Script.start()
                .answers(ASIDE, Json.mapper().writeValueAsString(guest.instance()))
                .answers(ASIDE + "/snapshots", "[]")
                .answers(ASIDE + "/backups", "[]");
    }

    private static Scene holding(Guest guest) {
        return SampleTransfer.cluster().add(guest);
    }

    private static String obstacles(Kind kind, Guest sent, Scene target) {
        return SampleTransfer.text(plan(kind, sent, target).obstacles());
    }

    private static TransferPlan plan(Kind kind, Guest sent, Scene target) {
        return plan(SampleTransfer.survey(kind, sent, target));
    }

    private static TransferPlan plan(TransferSurvey survey) {
        return new TransferChecks(survey, SampleTransfer.cluster().image()).plan();
    }
}
