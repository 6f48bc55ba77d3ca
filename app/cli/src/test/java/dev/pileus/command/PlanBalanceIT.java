package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `plan balance` and `apply` part three replicas that share a member.
@RealIncus
class PlanBalanceIT {
    @TempDir private Path directory;

    @Test
    void mendsABrokenRuleAndThenProposesNothing(IncusCluster cluster) {
        cluster.tidy();
        try {
            for (var name : List.of("db-1", "db-2", "db-3")) {
                cluster.launch(name, "m1");
                cluster.client(
                        "config", "set", name, "user.pileus.apart=db", "limits.memory=64MiB");
            }
            var file = directory.resolve("plan.yaml").toString();
            var socket = "--connect=unix:" + cluster.socket("m1");

            var live = run("plan", "balance", "--live-only", socket);
            var planned = run("plan", "balance", "--max-moves", "2", socket, "-o", file);
            var applied = run("apply", file, "--yes");
            var again = run("plan", "balance", socket);

            assertThat(live.status()).as(live.toString()).isEqualTo(ApplyCommand.REFUSED);
            assertThat(live.err()).contains("a move would restart one");
            assertThat(planned.out())
                    .as(planned.toString())
                    .contains("2 moves spread the replicas of db");
            assertThat(applied.status()).as(applied.toString()).isZero();
            assertThat(cluster.client("list", "-c", "Ls", "-f", "csv").lines())
                    .containsExactlyInAnyOrder("m1,RUNNING", "m2,RUNNING", "m3,RUNNING");
            assertThat(again.status()).as(again.toString()).isEqualTo(ApplyCommand.REFUSED);
            assertThat(again.err()).doesNotContain("stay together");
        } finally {
            cluster.tidy();
        }
    }

    private InProcessCommand.Result run(String... arguments) {
        return InProcessCommand.in(directory).run(arguments);
    }
}
