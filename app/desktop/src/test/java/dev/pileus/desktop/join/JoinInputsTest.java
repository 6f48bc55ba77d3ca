package dev.pileus.desktop.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Cluster;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Observations;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinInputsTest {
    /// LXD 6 sends the values of the member that answers.
    @Test
    void doesNotOfferTheDiskOfAnotherMember() {
        var source = new MemberConfigKey("storage-pool", "local", "source", "/dev/sdb", "");
        var empty = ClusterImage.nothing();
        var image =
                new ClusterImage(
                        empty.takenAt(),
                        empty.link(),
                        empty.server(),
                        new Cluster("m1", true, List.of(source)),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        empty.definitions(),
                        empty.pending(),
                        Observations.NONE);

        assertThat(new JoinInputs(image, "").memberConfig())
                .map(MemberConfigKey::value)
                .containsExactly("");
    }
}
