package dev.pileus.model.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineEvacuationTest {
    @ParameterizedTest
    @CsvSource({"cold, m1, RESTARTS", "live, m1, STAYS_UP", "late, m2, LEFT_RUNNING"})
    void forecastsWhatIncusDid(String recording, String member, UserImpact impact) {
        var plan =
                EvacuationForecast.of(
                        RecordedMachines.image(recording + "-before"),
                        member,
                        EvacuationMode.AUTOMATIC);
        var forecast = plan.instances().getFirst();
        var after = RecordedMachines.image(recording + "-after").instances().getFirst();
        boolean stayed = after.location().equals(member);

        assertThat(after.isUp()).isTrue();
        assertThat(forecast.meanwhile()).isEqualTo(impact);
        assertThat(forecast.destination() instanceof Destination.StaysHere).isEqualTo(stayed);
        assertThat(plan.cautions().stream().anyMatch(Caution.Refused.class::isInstance))
                .isEqualTo(stayed);
    }

    @ParameterizedTest
    @CsvSource({"live-after, false", "late-before, true"})
    void warnsOfARefusedReturn(String recording, boolean refused) {
        var plan =
                RestoreForecast.of(RecordedMachines.image(recording), "m1", RestoreMode.EVERYTHING);

        assertThat(plan.returning()).hasSize(1);
        assertThat(plan.cautions().stream().anyMatch(Caution.Refused.class::isInstance))
                .isEqualTo(refused);
    }

    @Test
    void asksForNoRestartAfterALiveMigration() {
        var image = RecordedMachines.image("live-after");

        assertThat(image.instances())
                .hasSize(1)
                .noneMatch(image.capabilities().instances()::needsRestartToMigrateLive);
    }
}
