package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.command.InProcessCommand.Result;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs pairs of jobs from two consoles, a random moment apart. `PILEUS_PAIR_SEED` sets the seed.
@RealContainers
class TwoConsolesIT {
    private static final long SEED =
            Long.parseLong(System.getenv().getOrDefault("PILEUS_PAIR_SEED", "1"));
    private static final int LONGEST_OFFSET_MILLIS = 400;
    private static final String BACKUP = "backup";

    /// `web-1` runs on `m1`, its replica `web-2` on `m2`, and `app` on `m3`.
    private static final List<List<String>> PAIRS =
            List.of(
                    List.of("evacuate m1", "evacuate m2"),
                    List.of("evacuate m1", "evacuate m1"),
                    List.of("evacuate m1", BACKUP),
                    List.of(BACKUP, "evacuate m1"),
                    List.of("evacuate m1", "move web-2 --to m3"),
                    List.of("move web-1 --to m4", "move web-2 --to m3"),
                    List.of("move app --to m4", "evacuate m4"),
                    List.of("evacuate m3", "remove m4"));

    @TempDir private Path directory;
    private int files;

    @Test
    @RealIncus
    void onIncus() {
        race(IncusCluster::start);
    }

    @Test
    @RealPileus
    void onPileus() {
        race(PileusCluster::start);
    }

    private void race(Function<ClusterOptions, RealCluster> start) {
        var random = new SplittableRandom(SEED);
        try (var cluster = start.apply(ClusterOptions.size(4));
                var watcher = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            cluster.launch("web-1", "m1", "-c", "user.pileus.apart=web");
            cluster.launch("web-2", "m2", "-c", "user.pileus.apart=web");
            cluster.launch("app", "m3");
            for (var pair : PAIRS) {
                reset(cluster, watcher);
                var offset = Duration.ofMillis(random.nextInt(LONGEST_OFFSET_MILLIS));
                var first = prepare(cluster, "m1", pair.getFirst());
                var second = prepare(cluster, "m2", pair.getLast());
                var runs = List.of(begin(first, Duration.ZERO), begin(second, offset));

                Retry.every(Duration.ofMillis(100))
                        .until(() -> {
                            assertThat(replicas(watcher)).as("%s", pair).anyMatch(Instance::isUp);
                            return runs.stream().allMatch(CompletableFuture::isDone);
                        });

                var results = runs.stream().map(CompletableFuture::join).toList();
                assertPromisesKept(
                        pair + " after " + offset + ": " + results, pair, results, watcher);
            }
        }
    }

    private static void assertPromisesKept(
            String story, List<String> pair, List<Result> results, ServerClient watcher) {
        assertThat(results)
                .as(story)
                .map(Result::status)
                .contains(0)
                .isSubsetOf(0, ApplyCommand.OUTDATED, ApplyCommand.REFUSED);
        if (pair.contains(BACKUP)) {
            assertThat(results.get(pair.indexOf(BACKUP)).status()).as(story).isZero();
        }
        assertThat(watcher.instances().list()).as(story).hasSize(3).allMatch(Instance::isRunning);
        assertThat(replicas(watcher)).as(story).map(Instance::location).doesNotHaveDuplicates();
        assertThat(watcher.profiles().list("default")).as(story).hasSize(1);
    }

    private static List<Instance> replicas(ServerClient watcher) {
        return watcher.instances().list().stream()
                .filter(instance -> instance.name().startsWith("web-"))
                .toList();
    }

    /// Saves a job's plan, and returns what runs it from the console of a member.
    private Supplier<Result> prepare(RealCluster cluster, String member, String job) {
        var console = InProcessCommand.in(directory.resolve(member));
        var connect = "--connect=unix:" + cluster.socket(member);
        var file = directory.resolve("file-" + ++files).toString();
        if (job.equals(BACKUP)) {
            return () -> console.run("backup", "run", connect, "--to", file);
        }
        var words = new ArrayList<>(List.of(("plan " + job).split(" ", -1)));
        words.addAll(List.of(connect, "-o", file));
        var planned = console.run(words.toArray(String[]::new));
        assertThat(planned.status()).as(planned.toString()).isZero();
        return () -> console.run("apply", file, "--yes", "--acknowledge");
    }

    private static CompletableFuture<Result> begin(Supplier<Result> job, Duration offset) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Retry.pause(offset);
                    return job.get();
                },
                Thread::startVirtualThread);
    }

    private void reset(RealCluster cluster, ServerClient watcher) {
        watcher.members().list().stream()
                .filter(member -> member.condition().inMaintenance())
                .forEach(member -> succeed(cluster, "restore " + member.serverName()));
        Stream.of("web-1 m1", "web-2 m2", "app m3")
                .map(place -> place.split(" ", -1))
                .filter(place ->
                        !watcher.instances()
                                .get("default", place[0])
                                .value()
                                .location()
                                .equals(place[1]))
                .forEach(place -> succeed(cluster, "move " + place[0] + " --to " + place[1]));
    }

    private void succeed(RealCluster cluster, String job) {
        var result = prepare(cluster, "m1", job).get();
        assertThat(result.status()).as(result.toString()).isZero();
    }
}
