package dev.pileus.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoleLimitForecastTest {

    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @Test
    void promotesAllStandbysWhenThereIsNoChoice() {
        var forecast = RoleLimitForecast.of(incus7(5).image(), 5, 2);

        assertThat(roles(forecast)).containsOnly("voter");
        assertThat(forecast.afterwards()).isEqualTo(Quorum.counted(5, 5));
        assertThat(said(forecast))
                .singleElement()
                .asString()
                .contains("survive 2 failures", "m4, m5 will become voters.");
    }

    @Test
    void namesNoVoterWhereTheServerChooses() {
        var forecast = RoleLimitForecast.of(incus7(6).image(), 5, 2);

        assertThat(roles(forecast).subList(3, 6)).containsOnly("unknown: voter or stand-by");
        assertThat(said(forecast).getFirst()).contains("will choose 2 new voters among m4, m5, m6");
    }

    @Test
    void incusTakesFourVotersWhereOurEngineKeepsThree() {
        var incus = RoleLimitForecast.of(incus7(4).image(), 5, 2);
        var ours = RoleLimitForecast.of(scene(Software.PILEUS, 4).image(), 5, 2);

        assertThat(incus.afterwards()).isEqualTo(Quorum.counted(4, 4));
        assertThat(said(incus))
                .anyMatch(text -> text.startsWith("4 voters survive no more failures than 3"));
        assertThat(roles(ours)).containsExactly("voter", "voter", "voter", "stand-by");
    }

    @Test
    void promotesNoSilentMember() {
        var forecast = RoleLimitForecast.of(incus7(5).status("Offline", "m5").image(), 5, 2);

        assertThat(roles(forecast)).containsExactly("voter", "voter", "voter", "voter", "stand-by");
        assertThat(forecast.afterwards().survives()).isEqualTo(1);
        assertThat(said(forecast))
                .anyMatch(text -> text.startsWith("Not every member answers: m5."));
    }

    @Test
    void countsASilentVoterThatCannotBeReplaced() {
        for (var scene : List.of(incus7(3), scene(Software.PILEUS, 3))) {
            assertThat(
                            RoleLimitForecast.of(scene.status("Offline", "m3").image(), 5, 2)
                                    .afterwards())
                    .isEqualTo(Quorum.counted(2, 3));
        }
    }

    @Test
    void demotesAnyVoterButTheLeaderAndWarns() {
        var five =
                incus7(5)
                        .member("m4", "roles", List.of("database"))
                        .member("m5", "roles", List.of("database"));
        var forecast = RoleLimitForecast.of(five.image(), 3, 2);

        assertThat(roles(forecast).getFirst()).isEqualTo("voter");
        assertThat(roles(forecast).subList(1, 5)).containsOnly("unknown: voter or stand-by");
        assertThat(said(forecast))
                .anyMatch(text -> text.startsWith("The database will survive fewer failures."));
    }

    @Test
    void olderServersKeepSurplusRoles() {
        var forecast = RoleLimitForecast.of(scene(Software.INCUS_6_0_4, 5).image(), 3, 0);

        assertThat(forecast.keepsSurplus()).isTrue();
        assertThat(forecast.standbys()).isEqualTo(2);
        assertThat(RoleLimitForecast.of(incus7(5).image(), 3, 0).standbys()).isZero();
    }

    @Test
    void leavesOutDatabaseClients() {
        var scene = incus7(5).member("m5", "roles", List.of("database-client"));

        assertThat(roles(RoleLimitForecast.of(scene.image(), 5, 2)).getLast()).isEqualTo("spare");
    }

    @Test
    void forecastsNothingWithoutQuorumOrCertainty() {
        for (var scene :
                List.of(incus7(5).status("Offline", "m2", "m3"), incus7(5).justSilent("m5"))) {
            var forecast = RoleLimitForecast.of(scene.image(), 5, 2);

            assertThat(forecast.afterwards().holds()).isFalse();
            assertThat(said(forecast))
                    .singleElement()
                    .asString()
                    .startsWith("The roles cannot be forecast.");
        }
    }

    private static Scene incus7(int members) {
        return scene(Software.INCUS_NEWEST, members).extension("backup_override_config");
    }

    private static Scene scene(Software software, int members) {
        return Scene.of(
                software,
                IntStream.rangeClosed(1, members)
                        .mapToObj(one -> "m" + one)
                        .toArray(String[]::new));
    }

    private static List<String> roles(RoleLimitForecast forecast) {
        return forecast.members().stream().map(one -> ENGLISH.text(one.afterwards())).toList();
    }

    private static List<String> said(RoleLimitForecast forecast) {
        return forecast.remarks().stream().map(one -> ENGLISH.text(one.sentences())).toList();
    }
}
