package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MemberConfigs;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovalConditionsTest {
    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").pool("p", "dir");

    private static StorageVolume volume(String project, String... usedBy) {
        return new StorageVolume(
                Map.of("size", "10MiB"),
                "",
                "v",
                "custom",
                List.of(usedBy),
                "m3",
                "filesystem",
                project,
                Instant.EPOCH);
    }

    private static RemovalPlan plan(ClusterImage image, StorageVolume... volumes) {
        return RemovalPlan.of(
                image,
                "m3",
                Optional.of(Map.of("p", List.of(volumes))),
                new StockCommands(Product.INCUS, ""),
                new CephRemovalPlan.None());
    }

    private static List<String> obstacles(ClusterImage image, StorageVolume... volumes) {
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        return plan(image, volumes).obstacles().stream()
                .map(one -> messages.text(one.sentences()))
                .toList();
    }

    private ClusterImage withImagesIn(String volume) {
        var settings = Map.of("cluster.https_address", "m3:8443", "storage.images_volume", volume);
        return scene.image().withObservation(new MemberConfigs(Map.of("m3", settings)));
    }

    private ClusterImage withoutPoolOn(String member) {
        var item = new Availability.Item(member, Availability.Kind.POOL, "", "p");
        return scene.image()
                .withObservation(new Availability(Map.of(item, Availability.State.UNAVAILABLE)));
    }

    @Test
    void onlyTheSettingsOfItsOwnMemberTieAVolumeToTheDaemon() {
        assertThat(obstacles(withImagesIn("p/v"), volume("default")))
                .singleElement()
                .asString()
                .contains("p/v", "Unset storage.images_volume on m3");
        assertThat(obstacles(withImagesIn("p/v"), volume("blue"))).isEmpty();
        assertThat(obstacles(withImagesIn("p/other"), volume("default", "/1.0"))).isEmpty();
    }

    @Test
    void aVolumeNeedsItsPoolAtBothEnds() {
        assertThat(obstacles(withoutPoolOn("m3"), volume("default")))
                .singleElement()
                .asString()
                .contains("Repair the pool p");
        assertThat(
                        plan(withoutPoolOn("m1"), volume("default"))
                                .forecast()
                                .data()
                                .volumes()
                                .getFirst()
                                .target())
                .contains("m2");
    }

    @ParameterizedTest
    @CsvSource({
        "limits.disk,24MiB,1",
        "limits.disk,25MiB,0",
        "limits.disk.pool.p,24MiB,1",
        "limits.disk.pool.q,1MiB,0"
    })
    void theCopyOfAVolumeCountsAgainstItsProject(String key, String limit, int expected) {
        scene.project("blue", Map.of(key, limit))
                .add(
                        Guest.stopped("c")
                                .in("blue")
                                .on("m1")
                                .device("root", "type=disk", "path=/", "pool=p", "size=5MiB"));

        assertThat(obstacles(scene.image(), volume("blue")))
                .hasSize(expected)
                .allMatch(text -> text.contains(key));
    }

    @ParameterizedTest
    @CsvSource({"LXD_6_9,true,1", "LXD_6_9,false,0", "INCUS_NEWEST,true,0"})
    void aRestrictedProjectKeepsItsVolumesOnLxd(
            Software software, String restricted, int expected) {
        var image =
                Scene.of(software, "m1", "m2", "m3")
                        .extension("cluster_internal_custom_volume_copy")
                        .pool("p", "dir")
                        .project("blue", Map.of("restricted", restricted))
                        .image();

        assertThat(obstacles(image, volume("blue")))
                .hasSize(expected)
                .allMatch(text -> text.contains("restricted=false on the project blue"));
    }

    @Test
    void aSingleReplicaOfAnImageBlocksIncusOnly() {
        assertThat(obstacles(scene.image("abcdef0123456789", "m3").image())).isEmpty();
        assertThat(obstacles(scene.config("cluster.images_minimal_replica", "1").image()))
                .singleElement()
                .asString()
                .contains("abcdef012345", "2 or more");
        var engine =
                Scene.of(Software.PILEUS, "m1", "m2", "m3")
                        .image("abcdef0123456789", "m3")
                        .config("cluster.images_minimal_replica", "1");
        assertThat(obstacles(engine.image())).isEmpty();
    }

    @Test
    void aSingleReplicaBlocksIfTheServerDoesNotLocateImages() {
        var image =
                scene.unlocatedImage("abcdef")
                        .config("cluster.images_minimal_replica", "1")
                        .image();
        assertThat(obstacles(image)).singleElement().asString().contains("does not report");
    }

    @Test
    void aRestrictedProjectKeepsAMemberUnlessThatIsDead() {
        scene.groups("m3", "gpu").projectOn("blue", "fast, gpu");
        assertThat(obstacles(scene.image())).singleElement().asString().contains("project blue");
        assertThat(obstacles(scene.status("Offline", "m3").image())).isEmpty();
        assertThat(obstacles(scene.status("Online", "m3").groups("m2", "fast").image())).isEmpty();
    }

    @Test
    void aFailureOfTheEvacuationThatIsCertainBlocksTheRemoval() {
        scene.add(Guest.running("c").on("m3").device("root", "type=disk", "path=/", "pool=p"));
        var lost = Availability.State.UNAVAILABLE;
        var image =
                scene.image()
                        .withObservation(
                                new Availability(
                                        Map.of(
                                                new Availability.Item(
                                                                "m1",
                                                                Availability.Kind.POOL,
                                                                "",
                                                                "p"),
                                                        lost,
                                                new Availability.Item(
                                                                "m2",
                                                                Availability.Kind.POOL,
                                                                "",
                                                                "p"),
                                                        lost)));

        assertThat(obstacles(scene.image())).isEmpty();
        assertThat(obstacles(image)).isNotEmpty();
        assertThat(plan(image).cautions()).noneMatch(plan(image).obstacles()::contains);
    }
}
