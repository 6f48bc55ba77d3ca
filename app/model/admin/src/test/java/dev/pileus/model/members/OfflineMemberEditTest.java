package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfflineMemberEditTest {
    @ParameterizedTest
    @CsvSource({"LXD_6_9, m3, 1", "LXD_6_9, m2, 0", "INCUS_NEWEST, m3, 0"})
    void isRefusedWhereTheServerForwardsIt(Software software, String member, int obstacles) {
        var image = Scene.of(software, "m1", "m2", "m3").status("Offline", "m3").image();
        var commands = new StockCommands(image.server().product(), "");

        assertThat(MemberEdit.toDomain(image, List.of(member), "rack", commands).obstacles())
                .hasSize(obstacles);
    }
}
