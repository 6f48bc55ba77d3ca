package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.members.maintenance.MaintenanceProgress.Stage;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceProgressTest {
    private static final EvacuationForecast PLAN =
            EvacuationForecast.of(
                    scene().running("m1", "a", "b", "c").image(), "m1", EvacuationMode.AUTOMATIC);

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '\'',
            value = {
                "Stopping \"b\" in project \"default\", STARTING, STOPPING",
                "Migrating \"b\" in project \"default\" to \"m2\", STARTING, MOVING",
                "'Migrating \"b\" in project \"default\" to \"m2\": rootfs: 42%', STARTING, MOVING",
                "Starting \"b\" in project \"default\", STARTING, STARTING",
                "Stopping \"b\" in project \"other\", WAITING, WAITING",
                "Something else, WAITING, WAITING",
            })
    void readsWhatTheServerSays(String words, Stage first, Stage second) {
        var image =
                scene().stopped("m2", "a").running("m1", "b", "c").evacuating("m1", words).image();

        assertThat(MaintenanceProgress.of(PLAN, image).stages())
                .containsExactly(
                        Map.entry(key("a"), first),
                        Map.entry(key("b"), second),
                        Map.entry(key("c"), Stage.WAITING));
    }

    @Test
    void anEarlierInstanceIsDoneOnceItRunsEvenOnAnotherTarget() {
        var image =
                scene().running("m3", "a")
                        .running("m1", "b", "c")
                        .evacuating("m1", "Stopping \"b\" in project \"default\"")
                        .image();

        assertThat(MaintenanceProgress.of(PLAN, image).stages())
                .containsEntry(key("a"), Stage.DONE);
    }

    /// Large members handle several instances at once.
    @Test
    void anEarlierInstanceIsNotDoneBeforeItHasLeft() {
        var image =
                scene().running("m1", "a", "b", "c")
                        .evacuating("m1", "Stopping \"b\" in project \"default\"")
                        .image();

        assertThat(MaintenanceProgress.of(PLAN, image).stages())
                .containsEntry(key("a"), Stage.MOVING);
    }

    @Test
    void anInstanceThatRunsElsewhereIsDone() {
        var image = scene().running("m2", "a").running("m1", "b").stopped("m3", "c").image();

        assertThat(MaintenanceProgress.of(PLAN, image).stages())
                .containsExactly(
                        Map.entry(key("a"), Stage.DONE),
                        Map.entry(key("b"), Stage.WAITING),
                        Map.entry(key("c"), Stage.WAITING));
        assertThat(MaintenanceProgress.of(PLAN, image).done()).isEqualTo(1);
    }

    private static Scene scene() {
        return Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3");
    }

    private static InstanceKey key(String name) {
        return new InstanceKey("default", name);
    }
}
