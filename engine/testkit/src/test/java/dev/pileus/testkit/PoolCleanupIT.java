package dev.pileus.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@RealBtrfs
class PoolCleanupIT {
    @Test
    void releasesMountsAndLoopDevicesThatNoDaemonHoldsAnyMore() throws IOException {
        var traces = HostTraces.inNewDirectory();
        var root = traces.root();
        try {
            var file = root.resolve("pool.img").toString();
            Command.of("truncate", "--size=128M", file).output();
            Command.of("mkfs.btrfs", "--quiet", file).output();
            var device = Command.of("losetup", "--find", "--show", file).output();
            Command.of("mount", device, Files.createDirectory(root.resolve("a pool")).toString())
                    .output();
            Command.of("truncate", "--size=1M", root + "/idle.img").output();
            Command.of("losetup", "--find", root + "/idle.img").output();
        } finally {
            traces.erase();
        }

        assertThat(root).doesNotExist();
        assertThat(Files.readString(Path.of("/proc/mounts"))).doesNotContain(root.toString());
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(Command.of("losetup", "--list").output())
                                .doesNotContain(root.toString()));
    }
}
