package dev.pileus.model.forecast.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveRulesTest {
    private static final InstanceKey DB = new InstanceKey("default", "db");

    @ParameterizedTest
    @CsvSource({
        "INCUS_NEWEST, btrfs, COPY_FIRST, NONE, KEPT",
        "INCUS_6_0_4, zfs, COPY_FIRST, NONE, KEPT",
        "LXD_5_0, btrfs, COPY_FIRST, NONE, KEPT",
        "INCUS_NEWEST, dir, STOP_FIRST, DRIVER, ARCHIVED",
        "LXD_5_0, lvm, STOP_FIRST, DRIVER, ARCHIVED",
        "INCUS_NEWEST, ceph, HANDOVER, NONE, KEPT"
    })
    void thePoolDecidesTheMethod(
            Software software,
            String driver,
            MoveMethod method,
            MoveMethod.Why why,
            MoveMethod.LinksAndAcls links) {
        assertThat(part(scene(software, driver).add(db())))
                .extracting(
                        PlannedMove.Part::method, PlannedMove.Part::why, PlannedMove.Part::links)
                .containsExactly(method, why, links);
    }

    @Test
    void ourEngineCopiesFirstByItself() {
        var part = part(scene(Software.PILEUS, "dir").extension("pileus_clean_move").add(db()));

        assertThat(part.method()).isEqualTo(MoveMethod.COPY_FIRST);
        assertThat(part.isReplaced()).isFalse();
    }

    @Test
    void stopsFirstWhereACopyWouldNotEqualItsOriginalOrTheUserSaysSo() {
        var restricted = btrfs().project("p", Map.of("restricted", "true")).add(db().in("p"));
        var onOvn =
                btrfs().network("ovn", "ovn").add(db().device("eth0", "type=nic", "network=ovn"));
        var told = btrfs().add(db().with(Instance.EVACUATE, "migrate"));

        assertThat(Stream.of(restricted, onOvn, told).map(MoveRulesTest::part))
                .allMatch(part -> part.method() == MoveMethod.STOP_FIRST)
                .extracting(PlannedMove.Part::why)
                .containsExactly(
                        MoveMethod.Why.PROJECT, MoveMethod.Why.OVN, MoveMethod.Why.SETTING);
    }

    @Test
    void instancesThatShareAVolumeMoveTogetherToAMemberWithoutItsName() {
        var url = "/1.0/storage-pools/local/volumes/custom/data?target=";
        var scene =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .poolWith("local", "btrfs", url + "m1", url + "m2")
                        .running("m3", "x", "y");
        scene.add(withData(db())).add(withData(Guest.stopped("reader")));

        var move = evacuation(scene).move(DB).orElseThrow();

        assertThat(move.instances())
                .extracting(InstanceKey::name)
                .containsExactlyInAnyOrder("db", "reader");
        assertThat(move.to()).isEqualTo("m3");
        assertThat(move.attached()).extracting(AttachedVolume::name).containsExactly("data");
        assertThat(move.parts())
                .as("the server's restore would leave the volume behind")
                .allSatisfy(part ->
                        assertThat(part.keys())
                                .containsEntry(Origins.OWN_KEY, "m1")
                                .containsEntry(Instance.EVACUATE_ORIGIN, ""));
    }

    @Test
    void theUserCanLeaveAnInstanceStoppedWithItsVolume() {
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .poolWith(
                                "local",
                                "btrfs",
                                "/1.0/storage-pools/local/volumes/custom/data?target=m1")
                        .add(withData(db()))
                        .image();

        var forecast =
                EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC, "", List.of(DB));

        assertThat(forecast.moves()).isEmpty();
        assertThat(forecast.instances())
                .extracting(InstanceForecast::meanwhile)
                .containsExactly(UserImpact.STOPPED_UNTIL_RESTORE);
    }

    private static Scene scene(Software software, String driver) {
        return Scene.of(software, "m1", "m2").pool("local", driver);
    }

    private static Scene btrfs() {
        return scene(Software.INCUS_NEWEST, "btrfs");
    }

    private static Guest db() {
        return Guest.running("db").device("root", "type=disk", "path=/", "pool=local");
    }

    private static Guest withData(Guest guest) {
        return guest.device("data", "type=disk", "path=/data", "pool=local", "source=data");
    }

    private static EvacuationForecast evacuation(Scene scene) {
        return EvacuationForecast.of(scene.image(), "m1", EvacuationMode.AUTOMATIC);
    }

    private static PlannedMove.Part part(Scene scene) {
        return evacuation(scene).moves().getFirst().parts().getFirst();
    }
}
