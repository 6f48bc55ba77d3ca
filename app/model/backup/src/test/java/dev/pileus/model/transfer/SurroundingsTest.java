package dev.pileus.model.transfer;

import static dev.pileus.model.transfer.SampleTransfer.WEB;
import static dev.pileus.model.transfer.SampleTransfer.cluster;
import static dev.pileus.model.transfer.SampleTransfer.survey;
import static dev.pileus.model.transfer.SampleTransfer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.transfer.TransferOptions.Kind;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SurroundingsTest {
    @Test
    void saysNothingOfEqualClusters() {
        var both = cluster();
        assertThat(cautions(both, both)).isEmpty();
    }

    @Test
    void namesHowAPoolOfTheSameNameDiffers() {
        var source =
                Scene.of(Software.INCUS_NEWEST, "m1")
                        .pool(
                                "local",
                                "zfs",
                                Map.of("volume.snapshots.schedule", "@daily", "source", "tank"));
        assertThat(cautions(source, cluster()))
                .contains(
                        "Pool local on b is not like the present one: lacks volume.snapshots.schedule; has other values for driver.");
    }

    private static String cautions(Scene source, Scene target) {
        var survey = survey(Kind.MOVE, WEB, target);
        return text(Surroundings.of(survey, source.image().definitions()));
    }
}
