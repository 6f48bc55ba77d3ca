package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Running containers that are moved in two passes.
@RealPileus
@RealContainers
class RunningMovesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// Changes files when it is asked to end, which is after the first pass, and ends once `/hold`
    /// is gone.
    private static final String INIT =
            """
            #!/bin/sh
            end() {
                echo new >/same-size; busybox rm /doomed; busybox mv /before /after; echo >/ending
                while [ -e /hold ]; do sleep 0.1; done
                exit 0
            }
            trap end PWR TERM INT
            echo old >/same-size; echo >/doomed; echo moved >/before; echo >/ready
            while :; do sleep 0.1; done
            """;

    private final PileusCluster cluster;
    private final Guests guests;

    RunningMovesIT(PileusCluster cluster) {
        this.cluster = cluster;
        this.guests = new Guests(cluster);
    }

    @AfterEach
    void tidy() {
        cluster.tidy();
    }

    @Test
    void arrivesWithWhatItWroteWhileItShutDown() throws IOException {
        launch(INIT.replace("echo old", "[ -e /ready ] && while :; do sleep 1; done\necho old"));
        cluster.client("snapshot", "create", "c1", "s");
        var snapshot = Guests.census(guests.snapshots("m1", "c1").resolve("s"));
        assertThatThrownBy(() ->
                        cluster.client(
                                "move", "c1", "c2", "--target", "m2", "--stateless", "--refresh"))
                .hasMessageContaining("must be stopped to change its name");

        move("m2");

        assertThat(guests.list()).containsExactly("c1,RUNNING,m2");
        assertThat(guests.holders("c1")).containsExactly("m2");
        var root = guests.rootfs("m2", "c1");
        assertThat(root.resolve("same-size")).hasContent("new");
        assertThat(root.resolve("after")).hasContent("moved");
        assertThat(root.resolve("before")).doesNotExist();
        assertThat(root.resolve("doomed")).doesNotExist();
        assertThat(Guests.census(guests.snapshots("m2", "c1").resolve("s"))).isEqualTo(snapshot);
    }

    @Test
    void goesOnRunningIfTheFirstPassFailsAndStartsAgainIfTheLastOneDoes() throws IOException {
        launch(INIT);
        var root = guests.rootfs("m1", "c1");
        var pid = pid();
        // a chain of directories that is too deep for a transfer
        var deepen =
                "cd \"$0\"; p=$(printf 'd/%.0s' $(seq 700)); mkdir -p $p; for i in 1 2; do mkdir -p t/$p; mv d t/$p; mv t d; done";
        Command.of("sh", "-ec", deepen, root.toString()).output();

        assertThatThrownBy(() -> move("m2")).hasMessageContaining("nested more than");

        assertThat(pid()).isEqualTo(pid);
        assertThat(root.resolve("ending")).doesNotExist();
        Command.of("rm", "-r", root.resolve("d").toString()).output();
        Files.createFile(root.resolve("hold"));

        var move = CompletableFuture.runAsync(() -> move("m2"), Thread::startVirtualThread);
        await().atMost(TIMEOUT).until(() -> Files.exists(root.resolve("ending")));
        cluster.killDaemon("m2");
        Files.delete(root.resolve("hold"));

        assertThat(move)
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(CommandFailedException.class);
        assertThat(pid()).isNotEmpty().isNotEqualTo(pid);
        assertThat(guests.list()).containsExactly("c1,RUNNING,m1");
        cluster.startDaemon("m2");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(guests.holders("c1")).containsExactly("m1"));
    }

    private void launch(String script) throws IOException {
        guests.create("c1", "m1", "-c", "boot.host_shutdown_timeout=300");
        var root = guests.rootfs("m1", "c1");
        var init = Files.writeString(root.resolve("sbin/init"), script);
        Files.setPosixFilePermissions(init, PosixFilePermissions.fromString("rwxr-xr-x"));
        cluster.client("start", "c1");
        await().atMost(TIMEOUT).until(() -> Files.exists(root.resolve("ready")));
    }

    private void move(String target) {
        cluster.client("move", "c1", "--target", target, "--stateless", "--refresh");
    }

    private String pid() {
        return cluster.client("list", "c1", "-f", "csv", "-c", "p");
    }
}
