package dev.pileus.model.join.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MicroCloudJoinTest {

    @ParameterizedTest
    @CsvSource({"LXD_6_9, 2.1.1, true", "LXD_6_9, '', false", "INCUS_NEWEST, 2.1.1, false"})
    void onlyAnLxdWithTheSettingGetsNoToken(Software software, String version, boolean refused) {
        var image = Scene.of(software, "m1").config("user.microcloud", version).image();
        var wanted = new JoinInvitation.Request("m2", "default", List.of("default"), List.of());

        assertThat(JoinPlan.invite(wanted, image, _ -> {}).obstacles())
                .map(Remark::headline)
                .isEqualTo(refused ? List.of(Phrase.of("microcloud.join")) : List.of());
    }
}
