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
            slow.rewriteAnswers(SlowServerIT::delayListing);

            var plan = inBackground(() -> site.pileus(0, "plan evacuate m2" + connect));
            var whole = inBackground(() -> check(home, connect));
            var limited = check(home, connect + " --timeout 20");
            var diagnosis = site.pileus(0, "diagnose" + connect);

            assertThat(diagnosis).contains("All 3 members answer");
            assertThat(plan).isNotDone();
            assertThat(limited)
                    .contains("STRANDED", "instances could not be read")
                    .doesNotContain("MEMBER_OFFLINE", "cannot be reached");
            assertThat(whole.join()).doesNotContain("could not be read");
            assertThat(plan.join()).contains("Still reading the cluster", "web");

            slow.admit(request -> !request.startsWith("GET /1.0/instances?"));
            assertThat(site.plan(4, "evacuate m2" + connect))
                    .contains("instances could not be read")
                    .doesNotContain("No instances");
        }
    }

    private static String delayListing(String answer) {
        if (answer.contains("\"metadata\":[{") && answer.contains("volatile.base_image")) {
            Retry.pause(LISTING);
        }
        return answer;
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
