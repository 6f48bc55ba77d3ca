package dev.pileus.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.UnreadPart.Part;
import org.junit.jupiter.api.Test;

class ObservationsTest {
    private record Seen(int count) {}

    private final ClusterImage image = ClusterImage.nothing().withObservation(new Seen(1));

    @Test
    void surviveAChangeOfTheImage() {
        var draft = new ClusterImageDraft(image);
        draft.unread(Part.POOLS, new Trouble.NoAnswer("down"));
        assertThat(draft.image().observations().get(Seen.class)).contains(new Seen(1));
    }

    @Test
    void arePublishedOnlyWhenTheyChange() {
        assertThat(ClusterDelta.between(image, image.withObservation(new Seen(1))).isEmpty())
                .isTrue();
        assertThat(ClusterDelta.between(image, image.withObservation(new Seen(2))).observations())
                .isTrue();
    }

    @Test
    void takePartInTheEqualityOfImages() {
        assertThat(image.withObservation(new Seen(1))).isEqualTo(image);
        assertThat(image.withObservation(new Seen(2))).isNotEqualTo(image);
    }
}
