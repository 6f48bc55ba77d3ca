package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Kills the source or the target while a running and a stopped container move on btrfs. The
/// property `pileus.move.kills` or the variable `PILEUS_MOVE_KILLS` sets how often; 14 kills cover
/// every phase with either victim.
@RealPileus
@RealContainers
@RealBtrfs
class KilledMovesIT {
    private static final Logger LOG = LoggerFactory.getLogger(KilledMovesIT.class);
    private static final int KILLS =
            Integer.getInteger(
                    "pileus.move.kills",
                    Integer.parseInt(System.getenv().getOrDefault("PILEUS_MOVE_KILLS", "3")));
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> INSTANCES = List.of("runs", "rests");

    /// Notes each start and end in its root disk and on the host, which shows a lost write.
    private static final String INIT =
            """
            #!/bin/sh
            note() { echo "$1" >>/journal; echo "$1" >>/mnt/journal; }
            trap 'note end; exit 0' PWR TERM INT
            note start
            while :; do sleep 0.1; done
            """;

    /// The phases of the running container's move, in their order.
    private enum Phase {
        RECEIVING,
        SNAPSHOT_TAKEN,
        FIRST_PASS_ENDS,
        STOPPING,
        SET_ASIDE,
        ARRIVED,
        STARTED
    }

    @TempDir private Path witness;
    private PileusCluster cluster;
    private Guests guests;
    private BtrfsPool pool;
    private final Map<String, String> contents = new HashMap<>();

    @BeforeEach
    void start() {
        cluster = PileusCluster.start(ClusterOptions.size(3));
        guests = new Guests(cluster);
        pool = new BtrfsPool(cluster);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void leavesEachInstanceWholeOnOneMember() throws IOException {
        prepare();
        var phases = Phase.values();
        for (var kill = 0; kill < KILLS; kill++) {
            killDuringMoves(phases[(4 + 4 * kill) % phases.length], kill % 2 == 0);
        }
    }

    private void prepare() throws IOException {
        pool.create();
        for (var instance : INSTANCES) {
            guests.create(instance, "m1", "-s", BtrfsPool.NAME);
            var root = volume("m1", instance).resolve("rootfs");
            Files.writeString(root.resolve("sbin/init"), INIT);
            sh(
                    root,
                    "chmod 755 sbin/init; mkdir srv; head -c 3M /dev/urandom >srv/early; ln srv/early srv/link");
            cluster.client("snapshot", "create", instance, "s");
            sh(root, "head -c 3M /dev/urandom >srv/late");
            contents.put(instance, content("m1", instance));
        }
        cluster.client(
                "config",
                "device",
                "add",
                "runs",
                "witness",
                "disk",
                "path=/mnt",
                "source=" + witness);
        Files.createFile(witness.resolve("journal"));
        cluster.client("start", "runs");
        awaitSettled();
    }

    private void killDuringMoves(Phase phase, boolean killSource) {
        var source = guests.location("runs");
        var target = other(source);
        var move = new Move(source, target, moving("runs"), journal().size());
        var victim = killSource ? source : target;
        var rests = other(guests.location("rests"));
        begin("rests", rests);
        begin("runs", target);

        await(phase.name())
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(1))
                .until(() ->
                        Stream.of(Phase.values())
                                .filter(later -> later.compareTo(phase) >= 0)
                                .anyMatch(later -> shows(move, later)));
        cluster.killDaemon(victim);
        cluster.startDaemon(victim);

        awaitSettled();
        LOG.info("Killed the {} at {}: {}", killSource ? "source" : "target", phase, guests.list());
        for (var instance : INSTANCES) {
            assertThat(content(guests.location(instance), instance))
                    .isEqualTo(contents.get(instance));
        }
        assertThat(volume(guests.location("runs"), "runs").resolve("rootfs/journal"))
                .hasSameTextualContentAs(witness.resolve("journal"));
        assertThat(String.join(" ", journal()))
                .as("it never ran twice at once")
                .matches("start( end start)*");
    }

    /// @param aside the temporary name of the running container's volume
    /// @param notes the length of its journal before the move
    private record Move(String source, String target, String aside, int notes) {}

    private boolean shows(Move move, Phase phase) {
        var arriving = volume(move.target, move.aside);
        return switch (phase) {
            case RECEIVING -> Files.exists(arriving);
            case SNAPSHOT_TAKEN -> Files.exists(snapshot(move.target, move.aside));
            case FIRST_PASS_ENDS -> Files.exists(arriving.resolve("rootfs/srv/late"));
            case STOPPING -> journal().size() > move.notes;
            case SET_ASIDE -> Files.exists(volume(move.source, move.aside));
            case ARRIVED -> Files.exists(volume(move.target, "runs"));
            case STARTED -> journal().size() > move.notes + 1;
        };
    }

    /// Asks the member that is never killed, as soon as it has heard from the others again.
    private void begin(String instance, String target) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(() ->
                        cluster.clientAt(
                                "m3",
                                "query",
                                "-X",
                                "POST",
                                "-d",
                                "{\"migration\":true,\"refresh\":true}",
                                "/1.0/instances/%s?target=%s".formatted(instance, target)));
    }

    /// Waits until no move is under way, and each pool holds exactly the instances of its member.
    private void awaitSettled() {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    for (var member : List.of("m1", "m2")) {
                        assertThat(cluster.clientAt(member, "operation", "list", "-f", "csv"))
                                .doesNotContain("RUNNING", "PENDING");
                    }
                    var listed = guests.list();
                    assertThat(String.join(" ", listed))
                            .matches("rests,STOPPED,m[12] runs,RUNNING,m[12]");
                    assertThat(journal()).endsWith("start");
                    for (var member : List.of("m1", "m2", "m3")) {
                        var own =
                                listed.stream()
                                        .filter(line -> line.endsWith(member))
                                        .map(line -> line.substring(0, line.indexOf(',')))
                                        .toList();
                        assertThat(entries(member, "containers")).isEqualTo(own);
                        assertThat(entries(member, "containers-snapshots")).isEqualTo(own);
                    }
                });
    }

    private List<String> entries(String member, String folder) {
        var names = pool.path(member).resolve(folder).toFile().list();
        return names == null ? List.of() : Arrays.stream(names).sorted().toList();
    }

    /// Returns the temporary name of an instance's volume; rows are numbered as they are created.
    private static String moving(String instance) {
        return ".moving." + (INSTANCES.indexOf(instance) + 1);
    }

    private String content(String member, String instance) {
        return Guests.census(volume(member, instance).resolve("rootfs/srv"))
                + Guests.census(snapshot(member, instance));
    }

    private List<String> journal() {
        try {
            return Files.readAllLines(witness.resolve("journal"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path volume(String member, String name) {
        return pool.path(member).resolve("containers").resolve(name);
    }

    private Path snapshot(String member, String name) {
        return pool.path(member).resolve("containers-snapshots").resolve(name).resolve("s");
    }

    private static String other(String member) {
        return member.equals("m1") ? "m2" : "m1";
    }

    private static void sh(Path folder, String script) {
        Command.of("sh", "-ec", "cd \"$0\"; " + script, folder.toString()).output();
    }
}
