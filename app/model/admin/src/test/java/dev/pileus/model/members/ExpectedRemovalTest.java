package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedRemovalTest {
    @ParameterizedTest
    @CsvSource({
        "true, m1 m2 m3, HOLDS",
        "true, m1 m2 m3 m4, DIFFERS",
        "true, m1 m2, DIFFERS",
        "false, m4, NOTED"
    })
    void expectsTheMemberGoneAndTheVotesAsForecast(
            boolean clustered, String listed, ResultFinding.Kind expected) throws Exception {
        var image = Scene.of(Software.INCUS_NEWEST, listed.split(" ")).image();
        var members = image.members().stream().map(MemberImage::member).toList();
        try (var server = Script.start();
                var client = server.client()) {
            server.answers("GET /1.0/cluster", "{\"enabled\":" + clustered + "}")
                    .answers("GET /1.0/cluster/members", Json.mapper().writeValueAsString(members));

            var found = new ExpectedRemoval("m4", Quorum.counted(3, 3)).check(new Reading(client));

            assertThat(found.kind()).isEqualTo(expected);
        }
    }
}
