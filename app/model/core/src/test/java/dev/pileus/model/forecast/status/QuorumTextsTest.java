package dev.pileus.model.forecast.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTextsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "m1 m2 m3    | m2 | ▲ m2 will lose its vote, and no other member can take it: the quorum will be 2 of 2.",
                "m1 m2 m3 m4 | m2 | ◆ Quorum will stay 3 of 3; m2 will pass its vote to another member (probably m4).",
                "m1 m2 m3 m4 | m4 | ◆ Quorum will stay 3 of 3; m4 is not a voter."
            })
    void saysWhatBecomesOfAVoteOnLxd6(String members, String member, String expected) {
        var image = Scene.of(Software.LXD_6_9, members.split(" ")).image();
        var plan = EvacuationForecast.of(image, member, EvacuationMode.AUTOMATIC);

        assertThat(ENGLISH.text(QuorumTexts.of(member, plan.quorum()).headline()))
                .isEqualTo(expected);
    }
}
