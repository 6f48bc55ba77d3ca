package dev.pileus.model.instances.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TiedMovesTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private static Scene scene(Guest guest) {
        return scene(Software.INCUS_6_0_4, guest);
    }

    private static Scene scene(Software software, Guest guest) {
        return Scene.of(software, "m1", "m2", "m3")
                .pool("local", "zfs")
                .pool("shared", "ceph")
                .add(guest);
    }

    private static Guest withVolumeOn(String pool) {
        return Guest.stopped("web")
                .device("data", "type=disk", "pool=" + pool, "source=data", "path=/data");
    }

    private static InstanceMove move(Scene scene) {
        return InstanceMove.of(
                scene.image(),
                List.of(new InstanceKey("default", "web")),
                "m2",
                new StockCommands(Product.INCUS, ""));
    }

    private static List<String> cautions(InstanceMove move) {
        return move.cautions().stream().map(one -> ENGLISH.text(one.headline())).toList();
    }

    @Test
    void saysNothingOfALocalVolumeThatGoesAlong() {
        var move =
                move(
                        scene(withVolumeOn("local"))
                                .poolWith(
                                        "local",
                                        "zfs",
                                        "/1.0/storage-pools/local/volumes/custom/data?target=m1"));

        assertThat(cautions(move)).isEmpty();
        assertThat(move.obstacles()).isEmpty();
    }

    @Test
    void asksBeforeLeavingALocalVolumeBehind() {
        var move = move(scene(withVolumeOn("local")).volumeInProfile("local", "data"));

        assertThat(cautions(move))
                .containsExactly("The device data (web) will not move with the instance.");
        assertThat(move.isNoticed()).isTrue();
        assertThat(move.obstacles()).isEmpty();
    }

    @Test
    void namesDisksBeforeOtherDevices() {
        var guest =
                Guest.running("web")
                        .device("card", "type=gpu")
                        .device("logs", "type=disk", "source=/srv/logs", "path=/logs");

        assertThat(cautions(move(scene(guest))))
                .containsExactly(
                        "The devices logs (web), card (web) will not move with their instances.");
    }

    @Test
    void doubtsAVolumeOnAnUnknownPool() {
        assertThat(cautions(move(scene(withVolumeOn("other")))))
                .containsExactly("The device data (web) may not move with the instance.");
    }

    @Test
    void saysNothingOfASharedVolume() {
        assertThat(move(scene(withVolumeOn("shared"))).cautions()).isEmpty();
    }

    @Test
    void saysNothingOfADependentVolume() {
        var guest =
                Guest.stopped("web")
                        .device("data", "type=disk", "pool=local", "source=data", "dependent=true");

        assertThat(move(scene(guest)).cautions()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"INCUS_6_0_4", "PILEUS"})
    void saysNothingInARescue(Software software) {
        var guest = withVolumeOn("local").device("root", "type=disk", "pool=shared", "path=/");
        var rescue = move(scene(software, guest).status("Offline", "m1"));

        assertThat(rescue.isDestructive()).isTrue();
        assertThat(rescue.cautions()).isEmpty();
    }

    @Test
    void saysNothingInAnUndo() {
        var guest = withVolumeOn("local");
        var undo =
                move(scene(guest))
                        .followUp()
                        .orElseThrow()
                        .change()
                        .apply(scene(guest.on("m2")).image());

        assertThat(undo.isEmpty()).isFalse();
        assertThat(undo.cautions()).isEmpty();
    }
}
