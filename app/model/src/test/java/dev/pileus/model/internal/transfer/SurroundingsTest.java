package dev.pileus.model.internal.transfer;

import static dev.pileus.model.internal.transfer.SampleTransfer.WEB;
import static dev.pileus.model.internal.transfer.SampleTransfer.cluster;
import static dev.pileus.model.internal.transfer.SampleTransfer.survey;
import static dev.pileus.model.internal.transfer.SampleTransfer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.internal.transfer.TransferOptions.Kind;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.plan.Software;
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
