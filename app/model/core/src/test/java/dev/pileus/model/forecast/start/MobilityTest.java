package dev.pileus.model.forecast.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class MobilityTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").running("m1", "db");

    private String answer() {
        var image = scene.image();
        return ENGLISH.text(new Mobility(image).of(image.instances().getFirst()));
    }

    @Test
    void needsAnotherMemberInService() {
        scene.status("Evacuated", "m2");
        assertThat(answer()).isEqualTo("yes");
        scene.silent("m3");
        assertThat(answer()).isEqualTo("no: no other member would take it");
    }

    @Test
    void needsAMemberWhoseSchedulerAcceptsIt() {
        scene.scheduler("m2", "manual").scheduler("m3", "manual");
        assertThat(answer()).isEqualTo("no: no other member would take it");
    }
}
