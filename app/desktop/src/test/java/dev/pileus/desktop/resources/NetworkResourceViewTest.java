package dev.pileus.desktop.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Network;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.HiddenOutages;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NetworkResourceViewTest {
    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").network("lan", "bridge");

    @Test
    void aBridgeIsRedWhereItIsMissingForARunningInstance() {
        assertThat(tone(withoutBridgeOnM2(scene.image()))).isEqualTo(Tone.OK);

        scene.add(Guest.running("web").on("m2").device("eth0", "type=nic", "network=lan"));

        assertThat(tone(scene.image())).isEqualTo(Tone.OK);
        assertThat(tone(withoutBridgeOnM2(scene.image()))).isEqualTo(Tone.DANGER);
        var outdated =
                HiddenOutages.withMembers(
                        scene.image(), member -> member.with(Reachability.UNPROBED));
        assertThat(tone(withoutBridgeOnM2(outdated))).isEqualTo(Tone.DANGER);
    }

    @Test
    void aBridgeIsNotGreenWhileAMemberIsSilent() {
        scene.silent("m2");

        assertThat(tone(withoutBridgeOnM2(scene.image()))).isEqualTo(Tone.NEUTRAL);
    }

    private static ClusterImage withoutBridgeOnM2(ClusterImage image) {
        var item = new Availability.Item("m2", Availability.Kind.INTERFACE, "", "lan");
        return image.withObservation(new Availability(Map.of(item, Availability.State.MISSING)));
    }

    private static Tone tone(ClusterImage image) {
        var network =
                new Network(
                        Map.of(), "", "lan", "bridge", List.of(), true, "Created", List.of(),
                        "default");
        return NetworkResourceView.Row.of(network, image).tone();
    }
}
