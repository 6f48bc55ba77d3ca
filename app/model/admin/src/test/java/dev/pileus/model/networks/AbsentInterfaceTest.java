package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsentInterfaceTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @ParameterizedTest
    @CsvSource({
        "bridge, m1, DANGER The bridge is missing here. This cuts off web.",
        "bridge, m2, NEUTRAL no instance uses it here",
        "macvlan, m1, NEUTRAL the server reports no state here"
    })
    void isAFaultOnlyUnderARunningInstanceOnABridge(String type, String member, String said) {
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .network("lan", type)
                        .add(
                                Guest.running("web")
                                        .on("m1")
                                        .device("eth0", "type=nic", "network=lan"))
                        .add(Guest.stopped("db").on("m2").device("eth0", "type=nic", "network=lan"))
                        .image();
        var network = image.definitions().network("default", "lan").orElseThrow();

        var remark = AbsentInterface.of(network, member, image);

        assertThat(remark.tone() + " " + ENGLISH.text(remark.headline())).isEqualTo(said);
    }
}
