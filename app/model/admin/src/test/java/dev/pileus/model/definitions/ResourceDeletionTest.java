package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class ResourceDeletionTest {
    @Test
    void saysThatAPoolTakesItsSourceAlong() {
        var image = Scene.of(Software.INCUS_NEWEST, "m1").pool("tank", "zfs").image();

        var plan =
                Planner.plan(
                        DefinitionChange.deletion(new Entity.StoragePool("tank")),
                        PlanFacts.of(image, ""));

        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        assertThat(english.text(plan.sheet(english).subtitle()))
                .contains("cannot be undone", "a zpool or a volume group that you made yourself");
    }
}
