package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.state.RunProgress.Stage;
import dev.pileus.model.forecast.MarkedImages;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.members.MemberRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnWorkFindingsTest {
    private final HealthScene cluster =
            HealthScene.ofThree().with(scene -> scene.status("Evacuated", "m2"));

    @Test
    void offersNoRestoreOfTheMemberInTurn() {
        assertThat(findings(during(Stage.REBOOT, "m2", false, 0)))
                .filteredOn(one -> one.subject().equals("m2"))
                .singleElement()
                .satisfies(one -> {
                    assertThat(HealthScene.said(one.evidence())).contains("m2 rebooting, 1 of 3");
                    assertThat(one.remedy().step())
                            .isEqualTo(new Remedy.Step.Open(Remedy.Page.ROLLING));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "REBOOT, m2, false, 60, WARNING",
        "REBOOT, m2, false, 601, ERROR",
        "REBOOT, m2, true, 60, ERROR",
        "RESTORE, m2, false, 5, WARNING",
        "RESTORE, m2, false, 60, ERROR",
        "REBOOT, m3, false, 60, ERROR"
    })
    void excusesOnlyTheOutageThatTheRunExpects(
            Stage stage, String turn, boolean paused, int seconds, Severity severity) {
        cluster.scene.silent("m2");

        assertThat(findings(during(stage, turn, paused, seconds)))
                .filteredOn(one -> one.severity() == severity)
                .map(Finding::code)
                .contains(CheckCode.MEMBER_SILENT, CheckCode.NO_SPARE_VOTE);
    }

    @Test
    void offersNoRestartOfAVoterDuringARun() {
        cluster.scene.member("m3", "failure_domain", "rack");

        assertThat(findings(during(Stage.SETTLE, "m2", false, 0)))
                .filteredOn(one -> one.code() == CheckCode.VOTERS_TOGETHER)
                .map(one -> one.remedy().step())
                .containsExactly(new Remedy.Step.Open(Remedy.Page.ROLLING));
    }

    @Test
    void excusesNothingForTheGatesOfTheRun() {
        cluster.scene.silent("m2");

        assertThat(findings(OwnWork.withoutRun(during(Stage.REBOOT, "m2", false, 0))))
                .isEqualTo(findings(cluster.image()));
    }

    @ParameterizedTest
    @CsvSource({"Offline, true", "Evacuated, true", "Evacuated, false", "Online, false"})
    void offersOnlyTheRemovalOfALeftOutMember(String status, boolean silent) {
        cluster.scene.status(status, "m2").member("m2", "config", Map.of(OwnWork.LEFT_OUT, "m1"));
        if (silent) {
            cluster.scene.silent("m2");
        }

        assertThat(findings(cluster.image()))
                .filteredOn(one -> one.subject().equals("m2"))
                .map(one -> one.remedy().step())
                .containsExactly(new Remedy.Step.Propose(new MemberRequest.Remove("m2")));
    }

    private ClusterImage during(Stage stage, String member, boolean paused, int seconds) {
        return MarkedImages.locked(
                cluster.image(),
                MarkedImages.turn(stage, member, paused, HealthScene.NOW.minusSeconds(seconds))
                        .config());
    }

    private static List<Finding> findings(ClusterImage image) {
        return HealthChecks.evaluate(image, HealthSurvey.NONE, HealthScene.NOW).findings();
    }
}
