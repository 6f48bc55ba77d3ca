package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Retry;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands against a server that takes 30 s to list its instances.
@RealIncus
class SlowServerIT {
    private static final Duration LISTING = Duration.ofSeconds(30);

    @Test
    void commandsShowWhatTheyCanAndPlansWait(@TempDir Path home) throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3));
                var slow = new GateProxy(home.resolve("slow"), cluster.socket("m1"))) {
            cluster.launch("web", "m2");
            var site = new JoinSite(cluster, home);
            var connect = " --connect unix:" + home.resolve("slow");
            slow.admit(
                    request -> !request.startsWith("GET /1.0/instances?") || Retry.pause(LISTING));

            var plan = inBackground(() -> site.pileus(0, "plan evacuate m2" + connect));
            var whole = inBackground(() -> check(home, connect));
            var limited = check(home, connect + " --timeout 20");
            var diagnosis = site.pileus(0, "diagnose" + connect);

            assertThat(diagnosis).contains("All 3 members answer");
            assertThat(plan).isNotDone();
            assertThat(limited)
                    .contains("MEMBER_OFFLINE", "instances could not be read")
                    .doesNotContain("cannot be reached", "within 20");
            assertThat(whole.join()).doesNotContain("could not be read");
            assertThat(plan.join()).contains("Still reading the cluster", "web");
        }
    }

    private static String check(Path home, String options) {
        return InProcessCommand.in(home.resolve("pileus"))
                .run(("check --format json" + options).split(" ", -1))
                .out();
    }

    private static CompletableFuture<String> inBackground(Supplier<String> command) {
        return CompletableFuture.supplyAsync(command, Thread::startVirtualThread);
    }
}
