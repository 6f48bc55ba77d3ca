package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.members.maintenance.MaintenanceProgress.Stage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ObservedStatesTest {
    private final ObservedStates observed = new ObservedStates();

    @Test
    void aRowNeverReturnsToAnEarlierStage() {
        observed.advance(rows(Stage.MOVING, Stage.WAITING));

        assertThat(observed.advance(rows(Stage.WAITING, Stage.STOPPING)))
                .isEqualTo(rows(Stage.MOVING, Stage.STOPPING));
        assertThat(observed.advance(rows(Stage.DONE, Stage.WAITING)))
                .isEqualTo(rows(Stage.DONE, Stage.STOPPING));
        assertThat(observed.advance(rows(Stage.STARTING, Stage.STARTING)))
                .isEqualTo(rows(Stage.DONE, Stage.STARTING));
    }

    private static Map<Object, State> rows(Stage first, Stage second) {
        return Map.of("a", MaintenancePlan.state(first), "b", MaintenancePlan.state(second));
    }
}
