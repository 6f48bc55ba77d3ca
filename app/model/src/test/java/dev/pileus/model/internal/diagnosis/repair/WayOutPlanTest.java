package dev.pileus.model.internal.diagnosis.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WayOutPlanTest {
    @Test
    void aRetryChecksTheCauseAgain() {
        var ran = new ArrayList<String>();
        var recheck = HostRepairSteps.step("m1", "recheck", _ -> ran.add("recheck"));
        var plan =
                new Sample(
                        "diagnosis.start.",
                        List.of(),
                        List.of(
                                recheck,
                                HostRepairSteps.step("m1", "start", _ -> ran.add("start"))));

        try (var unused = ServerClient.open(ClientSettings.unix(Path.of("/nonexistent")))) {
            new PlanRunner(unused, () -> SavedConnection.ConnectionMark.NONE)
                    .run(plan, Consent.to(plan), new After(recheck));
        }

        assertThat(ran).containsExactly("recheck", "start");
    }

    private record Sample(String key, List<Object> arguments, List<Step> steps)
            implements WayOutPlan {}

    private record After(Step done) implements PlannedChange.Progress {
        @Override
        public void tell(Phrase what, double share) {}

        @Override
        public void tell(Object row, PlanSheet.State state) {}

        @Override
        public boolean isDone(Object row) {
            return row.equals(done);
        }
    }
}
