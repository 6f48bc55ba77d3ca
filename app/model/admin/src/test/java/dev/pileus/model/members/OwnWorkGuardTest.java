package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.archives.ImportRequest;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.Sequel;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.cluster.state.RunProgress.Stage;
import dev.pileus.model.forecast.MarkedImages;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnWorkGuardTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final PlanRequest RESTORE =
            new MemberRequest.Restore("m2", RestoreMode.EVERYTHING, "");
    private static final PlanRequest REMOVE = new MemberRequest.Remove("m2");
    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4")
                    .administered()
                    .running("m1", "web");

    @ParameterizedTest
    @CsvSource({
        "REBOOT, false, true",
        "REBOOT, true, true",
        "RESTORE, false, true",
        "RESTORE, true, false",
        "UPDATE, true, true"
    })
    void refusesARestoreUnlessTheRunIsPausedWithTheHostUp(
            Stage stage, boolean paused, boolean refused) {
        scene.status("Evacuated", "m2");
        var plan = Planner.plan(RESTORE, PlanFacts.of(during(stage, paused), ""));

        assertThat(plan.obstacles()).hasSize(refused ? 1 : 0);
        assertThat(plan.sheet(ENGLISH).commands().isEmpty()).isEqualTo(refused);
    }

    @Test
    void keepsInstancesOffTheMemberInTurnOnly() {
        var image = during(Stage.COMMAND, false);
        var web = List.of(new InstanceKey("default", "web"));

        assertThat(obstacles(new InstanceRequest.Move(web, "m2"), image))
                .contains("m2 running the command, 1 of 3", "me@here");
        assertThat(obstacles(new InstanceRequest.Move(web, "m3"), image)).isEmpty();
    }

    @Test
    void refusesAnImportWithoutTargetIfTheConnectedMemberIsInTurn() {
        var request =
                new ImportRequest.OfInstance(
                        new Entity.Instance("default", "new"), Path.of("new.tar"), "", "");
        var image = scene.image();
        var turn = MarkedImages.turn(Stage.REBOOT, "m1", false, image.takenAt());

        assertThat(obstacles(request, MarkedImages.locked(image, turn.config())))
                .contains("m1 rebooting");
        assertThat(obstacles(request, during(Stage.REBOOT, false))).doesNotContain("rebooting");
    }

    @Test
    void refusesOnlyTheSettingsOfTheMemberInTurn() {
        var image = during(Stage.REBOOT, false);

        assertThat(obstacles(setting("m2"), image)).contains("m2 rebooting");
        assertThat(obstacles(setting("m3"), image)).doesNotContain("rebooting");
        assertThat(obstacles(setting(""), during(Stage.UPDATE, false))).isEmpty();
    }

    @Test
    void refusesTheUndoOfAMoveOnceItsSourceIsInTurn() {
        var move = new InstanceRequest.Move(List.of(new InstanceKey("default", "web")), "m3");
        var before = PlanFacts.of(scene.image(), "");
        var undo = ((StepPlan) move.draft(before)).followUp().orElseThrow();
        var moved =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4")
                        .administered()
                        .running("m3", "web")
                        .image();
        var turn = MarkedImages.turn(Stage.EVACUATE, "m1", false, moved.takenAt());
        var sequel = Sequel.of(move.subject(), move.touches(before), undo);

        assertThat(Planner.plan(sequel, before.at(moved)).obstacles()).isEmpty();
        assertThat(Planner.plan(sequel, before.at(MarkedImages.locked(moved, turn.config()))))
                .isInstanceOf(RefusedPlan.class);
    }

    @Test
    void removesNoOtherMemberWhileOneIsAboutToGoDown() {
        assertThat(obstacles(new MemberRequest.Remove("m3"), during(Stage.REBOOT, false)))
                .contains("m2 rebooting");
    }

    @Test
    void removesAMemberThatStaysDeadOnlyOnceTheRunHasPaused() {
        scene.status("Evacuated", "m2").silent("m2");

        assertThat(obstacles(REMOVE, during(Stage.REBOOT, false))).contains("rebooting");
        assertThat(obstacles(REMOVE, during(Stage.REBOOT, true))).isEmpty();
    }

    @Test
    void aLockWithoutProgressMayConcernAnyMember() {
        assertThat(obstacles(RESTORE, scene.profile(RunProgress.PROFILE).image()))
                .contains("under way");
    }

    @Test
    void aLeftOutMemberCanOnlyBeRemovedByForce() {
        scene.status("Evacuated", "m2").member("m2", "config", Map.of(OwnWork.LEFT_OUT, "m1"));
        assertThat(obstacles(REMOVE, scene.image())).contains("Stop its daemon");

        var image = scene.silent("m2").image();
        assertThat(obstacles(RESTORE, image))
                .contains("Never start")
                .doesNotContain("start it first");
        assertThat(obstacles(REMOVE, image)).isEmpty();
    }

    private static PlanRequest setting(String member) {
        return new SettingsRequest(List.of(new SettingChange(member, "user.note", "", "new")));
    }

    private ClusterImage during(Stage stage, boolean paused) {
        var image = scene.image();
        return MarkedImages.locked(
                image, MarkedImages.turn(stage, "m2", paused, image.takenAt()).config());
    }

    private static String obstacles(PlanRequest request, ClusterImage image) {
        return Planner.plan(request, PlanFacts.of(image, "")).obstacles().stream()
                .map(one -> one.sentences().in(ENGLISH))
                .collect(Collectors.joining());
    }
}
