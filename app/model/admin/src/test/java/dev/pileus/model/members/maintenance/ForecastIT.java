package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the forecasts with what real servers do, in seeded random sequences of maintenance and
/// failures. `PILEUS_FORECAST_STEPS` sets the steps for each server, `PILEUS_FORECAST_SEED` the
/// first seed.
@RealBtrfs
class ForecastIT {
    private static final Logger LOG = LoggerFactory.getLogger(ForecastIT.class);
    private static final int STEPS =
            Integer.parseInt(System.getenv().getOrDefault("PILEUS_FORECAST_STEPS", "6"));
    private static final long SEED =
            Long.parseLong(System.getenv().getOrDefault("PILEUS_FORECAST_SEED", "1"));

    /// After this many steps a new cluster is formed, with the next seed.
    private static final int STEPS_PER_CLUSTER = 24;

    @Test
    @RealIncus
    void onIncus() {
        compare(IncusCluster::start, true);
    }

    @Test
    @RealIncus
    void foreseesEachStartFault() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces())) {
            var faults = new StartFaults(cluster);
            var tally = new AlarmTally();
            try (var trial = new ForecastTrial(cluster, tally)) {
                var operator = new FaultOperator(faults, trial, new SplittableRandom(SEED));
                // InstanceTiesIT meets a taken address.
                for (var fault :
                        EnumSet.complementOf(EnumSet.of(StartFaults.Fault.TAKEN_ADDRESS))) {
                    var action =
                            fault == StartFaults.Fault.STORED_BACKUP
                                    ? FaultOperator.Action.RESTORE
                                    : FaultOperator.Action.EVACUATE;
                    LOG.info("{} {}", operator.step(fault, action, true), tally);
                }
                assertThat(trial.takeMismatches()).isEmpty();
                assertThat(tally.toString())
                        .contains(
                                "fault/may fail/failed=1, fault/no alarm/succeeded=1, fault/will fail/failed=5");
            }
        }
    }

    @Test
    @RealIncus6
    void onIncus6() {
        compare(Incus6Cluster::start, false);
    }

    @Test
    @RealLxd
    void onLxd() {
        // With a shorter threshold, a busy LXD takes running members for offline.
        compare(
                options -> LxdCluster.start(options.offlineThreshold(Duration.ofSeconds(20))),
                false);
    }

    @Test
    @RealPileus
    @RealContainers
    void onPileus() {
        compare(PileusCluster::start, false);
    }

    @Test
    @RealIncus6
    void foreseesThatAVolumeGoesAlongOnIncus6() {
        localVolume(Incus6Cluster::start);
    }

    @Test
    @RealPileus
    @RealContainers
    void foreseesThatAVolumeGoesAlongOnPileus() {
        localVolume(PileusCluster::start);
    }

    /// The server's own evacuation would leave the volume behind.
    private static void localVolume(Function<ClusterOptions, RealCluster> start) {
        var tally = new AlarmTally();
        try (var cluster = start.apply(ClusterOptions.size(2));
                var trial = new ForecastTrial(cluster, tally)) {
            cluster.launch(StartFaults.PROBE, "m1", "-c", "cluster.evacuate=migrate");
            cluster.launch("next", "m1");
            cluster.client("storage", "volume", "create", "default", "v", "--target", "m1");
            cluster.client(
                    "config",
                    "device",
                    "add",
                    StartFaults.PROBE,
                    "v",
                    "disk",
                    "pool=default",
                    "source=v",
                    "path=/v");
            trial.settledImage();
            assertThat(trial.evacuate("m1")).isTrue();
            assertThat(trial.takeMismatches()).isEmpty();
            assertThat(cluster.client("list", "-f", "csv", "-c", "sL").lines())
                    .containsOnly("RUNNING,m2");
        }
    }

    private static void compare(Function<ClusterOptions, RealCluster> start, boolean withFaults) {
        var tally = new AlarmTally();
        var mismatches = new ArrayList<String>();
        for (int done = 0; done < STEPS; done += STEPS_PER_CLUSTER) {
            long seed = SEED + done / STEPS_PER_CLUSTER;
            var random = new SplittableRandom(seed);
            try (var cluster = start.apply(RandomOperator.options(random));
                    var trial = new ForecastTrial(cluster, tally)) {
                var faulting =
                        withFaults
                                ? Optional.of(
                                        new FaultOperator(new StartFaults(cluster), trial, random))
                                : Optional.<FaultOperator>empty();
                var operator = new RandomOperator(cluster, trial, random);
                for (int step = done; step < Math.min(STEPS, done + STEPS_PER_CLUSTER); step++) {
                    var taken =
                            faulting.filter(_ -> random.nextInt(3) == 0)
                                    .flatMap(FaultOperator::step)
                                    .orElseGet(operator::step);
                    var what = "seed %d, step %d: %s".formatted(seed, step + 1, taken);
                    var found = trial.takeMismatches();
                    LOG.info(
                            "{} {} {}",
                            cluster.getClass().getSimpleName(),
                            what,
                            found.isEmpty() ? "as foreseen" : found);
                    found.forEach(mismatch -> mismatches.add(what + ": " + mismatch));
                }
            } finally {
                LOG.info("Plans so far: {}; read-backs: {}", tally, tally.verdicts());
            }
        }
        assertThat(mismatches).as("mismatches in %d steps", STEPS).isEmpty();
    }
}
