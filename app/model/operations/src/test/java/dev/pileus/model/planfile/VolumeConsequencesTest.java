package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.planfile.SavedPlan.Consequence;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeConsequencesTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @Test
    void tellsAVolumeFromALaterOneOfItsName() {
        var saved = deletion("2026-01-01T00:00:00Z");

        assertThat(Consequences.missing(saved, deletion("2026-01-01T00:00:00Z"))).isEmpty();
        assertThat(Consequences.missing(saved, deletion("2026-01-01T00:00:07Z"))).hasSize(1);
    }

    private static List<Consequence> deletion(String created) {
        var volume =
                new StorageVolume(
                        Map.of(),
                        "",
                        "data",
                        "custom",
                        List.of(),
                        "m1",
                        "filesystem",
                        "default",
                        Instant.parse(created));
        return Consequences.of(
                new VolumeRequest.Delete(new Entity.Volume("fast", "default", "data", "m1")),
                VolumeListing.facts(
                        Scene.of(Software.INCUS_NEWEST, "m1").image(), "fast", List.of(volume)),
                ENGLISH);
    }
}
