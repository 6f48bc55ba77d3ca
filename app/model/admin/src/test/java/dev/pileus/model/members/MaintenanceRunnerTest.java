package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.members.maintenance.MaintenanceRunner;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class MaintenanceRunnerTest {
    @Test
    void translatesWhyAnOwnMoveHasFailed() throws Exception {
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .add(Guest.running("db1").with(ApartRules.KEY, "db"))
                        .add(Guest.running("db2").with(ApartRules.KEY, "db"))
                        .image();
        try (var server = Script.start();
                var client = server.client()) {
            server.answers("/1.0", "{\"api_version\":\"1.0\"}")
                    .answers("/1.0/instances", "[]")
                    .answers("/1.0/instances/db2", "{\"status_code\":102,\"location\":\"m3\"}")
                    .answers("/1.0/instances/db1", "{\"status_code\":102,\"location\":\"m2\"}");

            var result =
                    new MaintenanceRunner(
                                    StepContext.detached(client),
                                    EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC),
                                    Progress.NONE)
                            .run();

            var japanese = new Messages(Language.JAPANESE, Clock.systemUTC());
            assertThat(japanese.text(OutcomeTexts.headline(result).detail()))
                    .startsWith("移動後の db1 の準備");
        }
    }
}
