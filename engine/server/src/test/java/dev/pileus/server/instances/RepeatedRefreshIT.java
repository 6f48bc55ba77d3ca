package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Retry;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the daemons read for a refresh that follows a copy or another refresh, and that it misses
/// no change on either side.
@RealPileus
@RealContainers
@RealBtrfs
class RepeatedRefreshIT {
    private static final String FILL =
            """
            head -c 64M /dev/urandom >big; head -c 4096 /dev/urandom >mapped
            echo one >note; ln note link; touch doomed\
            """;

    private static final String CHANGE = "echo two >note; rm doomed; mkdir new";

    /// Changes `note`, and keeps its size and modification time.
    private static final String FORGE =
            "time=$(stat -c %y note); echo $$ | md5sum | head -c 4 >note; touch -d \"$time\" note";

    /// A quarter of the large file.
    private static final long LITTLE = 16 << 20;

    private final PileusCluster cluster;

    RepeatedRefreshIT(PileusCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeEach
    void prepare() {
        new BtrfsPool(cluster).create();
    }

    @AfterEach
    void tidy() {
        cluster.tidy();
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", BtrfsPool.NAME})
    void readsOnlyTheChangedFilesOfAVolume(String pool) throws IOException {
        var source = folder("m1", pool, "custom/default_v1");
        var copy = folder("m2", pool, "custom/default_v1");
        var refresh =
                "storage volume copy %s/v1 %s/v1 --target m1 --destination-target m2 --refresh"
                        .formatted(pool, pool);
        run("storage volume create %s v1 --target m1".formatted(pool));
        run("create busybox c1 --target m1");
        run("storage volume attach %s v1 c1 data /data".formatted(pool));
        run("start c1");
        change(source, FILL);
        try (var arena = Arena.ofConfined();
                var file =
                        FileChannel.open(
                                source.resolve("mapped"),
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE)) {
            var page = file.map(FileChannel.MapMode.READ_WRITE, 0, 4096, arena);
            page.set(ValueLayout.JAVA_LONG, 0, 1);
            awaitQuietFiles();
            run(refresh);
            page.set(ValueLayout.JAVA_LONG, 0, 2);
        }

        for (var script : List.of(CHANGE, FORGE, "echo mine >backup.yaml", "rm backup.yaml")) {
            change(source, script);
            assertThat(bytesRead(refresh)).as(script).isLessThan(LITTLE);
            assertThat(Guests.census(copy)).isEqualTo(Guests.census(source));
        }
        for (var script : List.of(FORGE, "chmod 700 .; touch backup.yaml", "rmdir new")) {
            change(copy, script);
            run(refresh);
            assertThat(Guests.census(copy)).as(script).isEqualTo(Guests.census(source));
        }
        assertThat(bytesRead(refresh)).isLessThan(LITTLE);

        run("delete c1 --force");
        run("storage volume delete %s v1 --target m1".formatted(pool));
        run("storage volume delete %s v1 --target m2".formatted(pool));
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", BtrfsPool.NAME})
    void readsOnlyTheChangedFilesOfARootDisk(String pool) throws IOException {
        var source = folder("m1", pool, "containers/c1");
        var copy = folder("m2", pool, "containers/c2");
        var refresh = "copy c1 c2 --target m2 --refresh --instance-only";
        run("create busybox c1 --target m1 -s " + pool);
        change(source.resolve("rootfs"), FILL);
        run("snapshot create c1 first");
        awaitQuietFiles();
        run(refresh);
        run(refresh);
        change(source.resolve("rootfs"), CHANGE);

        assertThat(bytesRead(refresh)).isLessThan(LITTLE);
        assertThat(Guests.census(copy)).isEqualTo(Guests.census(source));

        run("snapshot restore c1 first");
        run(refresh);
        assertThat(Guests.census(copy)).isEqualTo(Guests.census(source));

        cluster.stopDaemon("m1");
        cluster.startDaemon("m1");
        cluster.awaitOnline();
        change(source.resolve("rootfs"), CHANGE);
        run(refresh);
        assertThat(Guests.census(copy)).isEqualTo(Guests.census(source));
    }

    /// Waits until the present files are too old to be read again as a precaution.
    private static void awaitQuietFiles() {
        var quiet = Instant.now().plusSeconds(3);
        Retry.every(Duration.ofMillis(100))
                .uninterruptibly()
                .until(() -> Instant.now().isAfter(quiet));
    }

    /// Runs a command, and returns the bytes that the daemons and their child processes have read.
    private long bytesRead(String command) throws IOException {
        var before = bytesRead();
        run(command);
        return bytesRead() - before;
    }

    private long bytesRead() throws IOException {
        var sum = 0L;
        for (var member : cluster.members()) {
            var rchar = Files.readAllLines(Path.of("/proc/" + member.pid(), "io")).getFirst();
            sum += Long.parseLong(rchar.substring("rchar: ".length()));
        }
        return sum;
    }

    private Path folder(String member, String pool, String volume) {
        return cluster.member(member).stateDir().resolve("storage-pools", pool, volume);
    }

    private static void change(Path folder, String script) {
        Command.of("sh", "-ec", "cd \"$0\"; " + script, folder.toString()).output();
    }

    private void run(String command) {
        cluster.client(command.split(" ", -1));
    }
}
