package dev.pileus.model.balance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.MemberRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The plans that move instances describe that in the same words.
class MoveSheetsTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final PlanRequest MOVE = new InstanceRequest.Move(List.of(WEB), "m2");
    private static final PlanRequest EVACUATION =
            new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC);
    private static final PlanRequest REMOVAL = new MemberRequest.Remove("m1");
    private static final PlanRequest BALANCE =
            new BalanceRequest(
                    List.of(
                            new BalanceRequest.Move(
                                    WEB, "m1", "m2", false, BalanceRequest.Reason.MEMORY)));

    private final ClusterImage image =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                    .running("m1", "web")
                    .uses("m1", 20, 1)
                    .uses("m2", 4, 1)
                    .add(Guest.running("away").on("m2").with(Instance.EVACUATE_ORIGIN, "m3"))
                    .status("Evacuated", "m3")
                    .image();

    static List<PlanRequest> moving() {
        return List.of(
                MOVE,
                EVACUATION,
                REMOVAL,
                BALANCE,
                new MemberRequest.Restore("m3", RestoreMode.EVERYTHING, ""));
    }

    @ParameterizedTest
    @MethodSource("moving")
    void callsTheStockCommandsOnlyTheNearest(PlanRequest request) {
        assertThat(PlanCase.ENGLISH.text(sheet(request).commandsHead()))
                .startsWith("Nearest stock commands");
    }

    @Test
    void callsTheCommandEquivalentIfNothingMoves() {
        var sheet = sheet(new MemberRequest.Evacuate("m1", EvacuationMode.STOP));

        assertThat(PlanCase.ENGLISH.text(sheet.commandsHead())).isEqualTo("Equivalent command");
    }

    @Test
    void aMoveHasTheTableOfAnEvacuation() {
        assertThat(sheet(MOVE).heads()).isEqualTo(sheet(EVACUATION).heads());
        assertThat(cells(MOVE)).isEqualTo(cells(EVACUATION));
    }

    @Test
    void aRemovalAddsItsOwnStepsToThatTable() {
        assertThat(sheet(REMOVAL).heads())
                .containsExactly("What", "", "Goes to", "Down for", "How");
        assertThat(cells(REMOVAL))
                .containsExactly(
                        cells(EVACUATION).getFirst(),
                        List.of("m1", "", "", "leave: its storage will be deleted"));
    }

    @Test
    void balanceGivesTheSameDowntime() {
        assertThat(sheet(BALANCE).heads())
                .containsExactly("Instance", "Action", "", "Down for", "Why");
        assertThat(sheet(BALANCE).rows().getFirst().meanwhile())
                .isEqualTo(sheet(EVACUATION).rows().getFirst().meanwhile());
    }

    private List<List<String>> cells(PlanRequest request) {
        return sheet(request).rows().stream()
                .map(row -> List.of(row.subject(), row.place(), row.meanwhile(), row.why()))
                .toList();
    }

    private PlanSheet sheet(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(image, "")).sheet(PlanCase.ENGLISH);
    }
}
