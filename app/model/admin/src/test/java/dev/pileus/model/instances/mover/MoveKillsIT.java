package dev.pileus.model.instances.mover;

import dev.pileus.model.instances.mover.MoveDrill.Fault;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Kills the console, the source or the target at the steps of a move, and fills the target's pool.
/// `PILEUS_MOVE_FAULTS` sets how many steps are drawn for each fault and method, and
/// `PILEUS_MOVE_SEED` the seed; a number above that of the steps tries each.
@RealBtrfs
@RealContainers
class MoveKillsIT {
    private static final int DRAWN =
            Integer.parseInt(System.getenv().getOrDefault("PILEUS_MOVE_FAULTS", "2"));
    private static final long SEED =
            Long.parseLong(System.getenv().getOrDefault("PILEUS_MOVE_SEED", "1"));
    private static final String POOL = "fast";

    @ParameterizedTest
    @EnumSource
    @RealIncus
    void onIncus(Fault fault) throws IOException {
        drill(IncusCluster::start, fault);
    }

    @Test
    @RealIncus6
    void theConsoleDiesOnIncus6() throws IOException {
        drill(Incus6Cluster::start, Fault.CONSOLE_DIES);
    }

    @Test
    @RealLxd
    void theConsoleDiesOnLxd() throws IOException {
        drill(
                options -> LxdCluster.start(options.offlineThreshold(Duration.ofSeconds(20))),
                Fault.CONSOLE_DIES);
    }

    @ParameterizedTest
    @EnumSource
    @RealPileus
    void onPileus(Fault fault) throws IOException {
        drill(PileusCluster::start, fault);
    }

    private static void drill(Function<ClusterOptions, RealCluster> start, Fault fault)
            throws IOException {
        var random = new SplittableRandom(SEED + fault.name().hashCode());
        try (var cluster = start.apply(ClusterOptions.size(3));
                var trial = new MoveTrial(cluster)) {
            trial.createPool(POOL, "btrfs", "size=512MiB");
            drill(new MoveDrill(cluster, trial, POOL, true, true), fault, random);
            // The pool of `dir` is the host's own disk, which must not be filled.
            if (fault != Fault.TARGET_FILLS) {
                drill(new MoveDrill(cluster, trial, "default", true, true), fault, random);
                drill(new MoveDrill(cluster, trial, "default", false, false), fault, random);
            }
        }
    }

    private static void drill(MoveDrill drill, Fault fault, RandomGenerator random)
            throws IOException {
        try (drill) {
            var steps =
                    IntStream.rangeClosed(1, drill.rehearse().size())
                            .boxed()
                            .collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(steps, random);
            steps.stream().limit(DRAWN).forEach(step -> drill.suffer(fault, step));
            drill.rehearse();
            drill.remove();
        }
    }
}
