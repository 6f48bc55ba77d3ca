package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestartWatchTest {
    private final List<Set<String>> reports = new ArrayList<>();
    private final RestartWatch watch = new RestartWatch(seen -> reports.add(seen.members()));

    private void list(String status) {
        watch.listed(
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .status(status, "m2")
                        .image()
                        .members()
                        .stream()
                        .map(MemberImage::member)
                        .toList());
    }

    private void answer(long process, int uptime) {
        watch.process("m2", process);
        watch.uptime("m2", Duration.ofSeconds(uptime));
    }

    @Test
    void anOutageAloneIsNoRestart() {
        list("Evacuated");
        answer(7, 100);
        list("Offline");
        list("Evacuated");
        answer(7, 200);
        answer(0, 0);

        assertThat(reports).isEmpty();
    }

    @Test
    void reportsANewProcessOrUptimeUntilTheRestore() {
        list("Evacuated");
        answer(7, 100);
        list("Offline");
        list("Evacuated");
        answer(8, 200);
        list("Online");
        answer(9, 300);
        list("Evacuated");
        answer(10, 400);
        assertThat(reports).containsExactly(Set.of("m2"), Set.of());

        answer(10, 20);
        assertThat(reports.getLast()).containsExactly("m2");
    }
}
