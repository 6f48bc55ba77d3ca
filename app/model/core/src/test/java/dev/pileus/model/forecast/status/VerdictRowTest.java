package dev.pileus.model.forecast.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class VerdictRowTest {
    private final Messages messages = new Messages(Language.ENGLISH, Clock.systemUTC());

    @Test
    void anOfflineMemberHasOneRowWhichIsAboutItsInstances() {
        var scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4").status("Offline", "m4");

        assertThat(VerdictRow.of(MemberVerdict.of(scene.image(), "m4")))
                .map(row -> messages.text(row.title()) + ": " + messages.text(row.ground()))
                .containsExactly(
                        "Instances: The member does not answer, so it is not known whether any"
                                + " instance still runs there.");
    }
}
