package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EarlierSilenceTest {
    private static final Reachability LONG_DEAD =
            Reachability.silent(
                    Reachability.Probe.REQUEST, Optional.of(Instant.EPOCH.minusSeconds(960)));

    private static Scene evacuated() {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").status("Evacuated", "m2");
    }

    private static MemberImage dated(Scene fresh, Reachability watched) {
        return EarlierSilence.addTo(fresh.image(), evacuated().reach(watched, "m2").image())
                .member("m2")
                .orElseThrow();
    }

    @Test
    void datesAnOutageByWhatWasWatched() {
        assertThat(dated(evacuated().justSilent("m2"), LONG_DEAD).reachability())
                .isEqualTo(LONG_DEAD);
    }

    @Test
    void believesTheFreshProbeWhereTheyDisagree() {
        var answers = Reachability.answers(Reachability.Probe.REQUEST);
        assertThat(dated(evacuated().reach(answers, "m2"), LONG_DEAD).answers()).isTrue();
        assertThat(dated(evacuated().justSilent("m2"), answers).answers()).isFalse();
    }
}
