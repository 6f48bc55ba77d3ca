package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StatusCode;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The seconds in which a member's daemon is dead and the server still lists it as Online.
@ExtendWith(Desktop.class)
class UnreachedInstancesIT {
    private final Guest unreached = Guest.running("web").status(StatusCode.ERROR);

    @Test
    void theTableAndTheInspectorTellAnUnreachedInstanceFromAFaultyOne(@TempDir Path settings) {
        try (var console = SampleConsole.usual(settings)) {
            console.show(Scene.of(Software.INCUS_NEWEST, "m1").add(unreached).image());
            Desktop.act(() -> {
                console.shell().views().show(View.Place.INSTANCES);
                console.shell().selection().select(new Entity.Instance("default", "web"));
            });

            console.awaitSaid("Unknown · Container · on m1");
            assertThat(console.saidIn(".table-view")).contains("Unknown").doesNotContain("Error");

            var faulty = unreached.with("volatile.uuid", "1");
            console.show(Scene.of(Software.INCUS_NEWEST, "m1").add(faulty).image());

            console.awaitSaid("Error · Container · on m1");
            assertThat(console.saidIn(".table-view")).contains("Error").doesNotContain("Unknown");
        }
    }
}
