package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What lives on one member is reached into through any.
@RealPileus
@RealContainers
class ReachingElsewhereIT {
    private static final int OUTPUT_BYTES = 200_000;

    @TempDir Path folder;

    @Test
    void servesEveryContainerFromEveryMember(@OwnCluster({"m1", "m2"}) PileusCluster cluster)
            throws IOException {
        cluster.clientAt("m1", "launch", PileusCluster.IMAGE, "c1", "-q", "--target", "m2");
        var file = Files.writeString(folder.resolve("motd"), "hello");
        for (var member : List.of("m1", "m2")) {
            assertThat(cluster.clientAt(member, "exec", "c1", "--", "echo", "spoken"))
                    .isEqualTo("spoken");
            assertThatThrownBy(() -> cluster.clientAt(member, "exec", "c1", "--", "nope"))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("Command not found");
            cluster.clientAt(member, "file", "push", file.toString(), "c1/tmp/" + member);
            assertThat(cluster.clientAt(member, "file", "pull", "c1/tmp/" + member, "-"))
                    .isEqualTo("hello");
            assertThat(cluster.clientAt(member, "query", "/1.0/instances/c1/logs"))
                    .contains("lxc.log");
        }
        assertThat(cluster.clientAt("m1", "exec", "c1", "--", "ls", "/tmp")).isEqualTo("m1\nm2");
        cluster.clientAt("m1", "delete", "c1", "--force");
    }

    /// The output fits into the buffers between the members, but not into the client's pipe.
    @Test
    void execFailsIfTheEndOfItsOutputIsLost(@OwnCluster({"m1", "m2"}) PileusCluster cluster)
            throws Exception {
        cluster.launch("c1", "m2");
        for (var member : List.of("m2", "m1")) {
            var exec = startUnreadExec(cluster, member, "waited-" + member);
            try {
                assertThat(exec.getInputStream().readAllBytes()).hasSize(OUTPUT_BYTES);
                assertThat(exec.waitFor()).isZero();
            } finally {
                exec.destroyForcibly();
            }
        }

        var exec = startUnreadExec(cluster, "m1", "lost");
        try {
            cluster.killDaemon("m1");
            exec.getInputStream().readAllBytes();
            assertThat(exec.waitFor()).isNotZero();
        } finally {
            exec.destroyForcibly();
        }
    }

    /// Starts a client whose output nothing reads, and returns when its command has exited.
    private Process startUnreadExec(PileusCluster cluster, String member, String mark)
            throws IOException {
        var script = "yes | head -c %d; echo $$ > /%s".formatted(OUTPUT_BYTES, mark);
        var builder =
                new ProcessBuilder(
                        cluster.clientProgram().toString(),
                        "exec",
                        "c1",
                        "-n",
                        "--",
                        "sh",
                        "-c",
                        script);
        builder.environment().put("INCUS_DIR", cluster.member(member).stateDir().toString());
        builder.environment().put("INCUS_CONF", folder.resolve("client").toString());
        var exec = builder.start();
        var exited = "test -s /%1$s && test ! -d /proc/$(cat /%1$s)".formatted(mark);
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() ->
                        cluster.clientAt("m2", "exec", "c1", "--", "sh", "-c", exited).isEmpty());
        return exec;
    }
}
