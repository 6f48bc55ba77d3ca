package dev.pileus.model.forecast.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.VolumeMove;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

class RemovalForecastTest {
    private static final String POOL = "default";

    @Test
    void whatLivesThereLeavesFirst() {
        var image = scene().running("m2", "web", "db").image();

        var removal = RemovalForecast.of(image, "m2", Optional.of(Map.of()), "");

        assertThat(removal.evacuation().orElseThrow().instances()).hasSize(2);
        assertThat(removal.staying()).isEmpty();
        assertThat(removal.votes().after()).isEqualTo(new Quorum(Quorum.State.SAFE, 3, 3, 1));
    }

    @Test
    void aDeadMemberTakesItsInstancesWithIt() {
        var image = scene().running("m2", "web").status("Offline", "m2").image();

        var removal = RemovalForecast.of(image, "m2", Optional.of(Map.of()), "");

        assertThat(removal.answers()).isFalse();
        assertThat(removal.evacuation()).isEmpty();
        assertThat(removal.lost()).containsExactly(new InstanceKey("default", "web"));
    }

    @Test
    void nobodyRemovesTheLastMember() {
        var image = Scene.of(Software.INCUS_6_0_4, "m1").image();

        assertThat(RemovalForecast.of(image, "m1", Optional.of(Map.of()), "").obstacles())
                .containsExactly(new Obstacle.LastMember("m1"));
    }

    @Test
    void withoutQuorumNothingIsRemoved() {
        var image = scene().status("Offline", "m2", "m3").image();

        assertThat(RemovalForecast.of(image, "m2", Optional.of(Map.of()), "").obstacles())
                .hasOnlyElementsOfType(Obstacle.QuorumLost.class);
    }

    @Test
    void volumesGoWhereNoOtherHasTheirName() {
        var image = scene().status("Evacuated", "m4").running("m1", "web").image();
        var volumes = List.of(volume("data", "m2"), volume("data", "m3"), volume("logs", "m2"));

        var moves = VolumeMove.of(image, "m2", Map.of(POOL, volumes));

        assertThat(moves)
                .extracting(VolumeMove::title, VolumeMove::target)
                .containsExactly(tuple("default/data", "m1"), tuple("default/logs", "m3"));
    }

    @Test
    void volumesInUseStay() {
        var used = volume("data", "m2", "/1.0/instances/web");

        assertThat(VolumeMove.of(scene().image(), "m2", Map.of(POOL, List.of(used))))
                .extracting(VolumeMove::target)
                .containsExactly(Optional.empty());
    }

    @Test
    void volumesStayWhereTheServerCannotCopyThem() {
        var image = Scene.of(Software.LXD_5_0, "m1", "m2").image();

        assertThat(VolumeMove.of(image, "m2", Map.of(POOL, List.of(volume("data", "m2")))))
                .extracting(VolumeMove::target)
                .containsExactly(Optional.empty());
    }

    private static Tuple tuple(String title, String target) {
        return Assertions.tuple(title, Optional.of(target));
    }

    private static Scene scene() {
        return Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3", "m4");
    }

    private static StorageVolume volume(String name, String location, String... users) {
        return new StorageVolume(
                Map.of(),
                "",
                name,
                StorageVolume.CUSTOM,
                List.of(users),
                location,
                StorageVolume.FILESYSTEM,
                "default",
                Instant.EPOCH);
    }
}
