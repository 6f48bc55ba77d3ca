package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkClaim.Kind;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Plans and verdicts while another console has recorded work.
class RecordedWorkTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final PlanRequest EVACUATION =
            new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC);

    private final ClusterImage idle =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4")
                    .add(Guest.running("web1").with(ApartRules.KEY, "web"))
                    .running("m1", "app1", "app2")
                    .running("m2", "other")
                    .image();

    @Test
    void anEvacuationSendsNothingToAMemberThatAnotherConsoleEmpties() {
        assertThat(targets(idle)).contains("m3");

        assertThat(targets(during(WorkClaim.of(Kind.EVACUATION, "m3"), 60)))
                .isNotEmpty()
                .doesNotContain("m3");
    }

    @Test
    void replicasOfOneServiceAreNotEvacuatedByTwoConsoles() {
        var claim = WorkClaim.of(Kind.EVACUATION, "m3").withInstances(List.of(), List.of("web"));

        assertThat(refusal(EVACUATION, during(claim, 60)))
                .contains("Not during the evacuation of m3", "admin@elsewhere", "“new memory”");
    }

    @Test
    void aBackupHoldsBackOnlyTheMovesOfItsInstances() {
        var backup = WorkClaim.of(Kind.BACKUP).withInstances(List.of(key("app1")), List.of());
        var image = during(backup, 60);

        assertThat(refusal(EVACUATION, image)).contains("Not during a backup");
        assertThat(refusal(new InstanceRequest.Move(List.of(key("app1")), "m2"), image))
                .contains("Not during a backup");
        assertThat(refusal(new InstanceRequest.Move(List.of(key("app2")), "m2"), image)).isEmpty();
    }

    @Test
    void overdueWorkHoldsPlansBackUntilItIsReleased() {
        var image = during(WorkClaim.of(Kind.EVACUATION, "m1"), -1);

        assertThat(refusal(EVACUATION, image))
                .contains("has not been heard from", "pileus plan release 0000000a");
        assertThat(plan(new ReleaseWorkRequest("0000000a"), image).acknowledgement()).isPresent();
    }

    @Test
    void theRecordOfARemovalEndsWithItsMember() {
        assertThat(WorkRecords.in(during(WorkClaim.of(Kind.REMOVAL, "m4"), 60))).hasSize(1);
        assertThat(WorkRecords.in(during(WorkClaim.of(Kind.REMOVAL, "gone"), 60))).isEmpty();
    }

    @Test
    void aMemberIsNotSafeToRebootWhileInstancesMayArrive() {
        assertThat(MemberVerdict.of(idle, "m3").answer()).isEqualTo(MemberVerdict.Answer.NOW);

        assertThat(MemberVerdict.of(during(WorkClaim.of(Kind.RESTORE, "m3"), 60), "m3").answer())
                .isEqualTo(MemberVerdict.Answer.WAIT);
    }

    private ClusterImage during(WorkClaim claim, int secondsLeft) {
        var work =
                new WorkRecord(
                        "0000000a",
                        claim,
                        new ConsoleProcess("admin@elsewhere", 7),
                        "new memory",
                        idle.takenAt(),
                        idle.takenAt().plusSeconds(secondsLeft));
        return idle.withObservation(new WorkRecords(List.of(work)));
    }

    private static List<String> targets(ClusterImage image) {
        var plan = (MaintenancePlan) plan(EVACUATION, image);
        return plan.forecast().moves().stream().map(PlannedMove::to).toList();
    }

    private static String refusal(PlanRequest request, ClusterImage image) {
        return plan(request, image).obstacles().stream()
                .map(obstacle -> ENGLISH.text(obstacle.sentences()))
                .collect(Collectors.joining("\n"));
    }

    private static PlannedChange plan(PlanRequest request, ClusterImage image) {
        return Planner.plan(request, PlanFacts.of(image, ""));
    }

    private static InstanceKey key(String name) {
        return new InstanceKey("default", name);
    }
}
