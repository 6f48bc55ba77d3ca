package dev.pileus.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.UnreadPart.Part;
import org.junit.jupiter.api.Test;

class ObservationsTest {
    private record Seen(int count) {}

    private final ClusterImage image = Observations.add(ClusterImage.nothing(), new Seen(1));

    @Test
    void surviveAChangeOfTheImage() {
        var draft = new ClusterImageDraft(image);
        draft.unread(Part.POOLS, new Trouble.NoAnswer("down"));
        assertThat(Observations.of(draft.image()).get(Seen.class)).contains(new Seen(1));
    }

    @Test
    void arePublishedOnlyWhenTheyChange() {
        assertThat(ClusterDelta.between(image, Observations.add(image, new Seen(1))).isEmpty())
                .isTrue();
        assertThat(ClusterDelta.between(image, Observations.add(image, new Seen(2))).unread())
                .isTrue();
    }
}
